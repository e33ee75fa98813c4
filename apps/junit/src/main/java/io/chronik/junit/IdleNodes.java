package io.chronik.junit;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;

/// The pool of nodes that no test class is using. A later class with the same settings gets the same node at the
/// same address, so that an application context that Spring has cached stays connected to it.
final class IdleNodes {
    private static final Map<Map<String, String>, ArrayDeque<TestNode>> BY_SETTINGS = new HashMap<>();

    private IdleNodes() {}

    static synchronized TestNode take(Map<String, String> settings) {
        TestNode idle = with(settings).poll();
        if (idle != null) return idle;
        TestNode made = new TestNode(settings);
        Runtime.getRuntime().addShutdownHook(new Thread(made::close));
        return made;
    }

    static synchronized void giveBack(Map<String, String> settings, TestNode node) {
        with(settings).push(node);
    }

    private static ArrayDeque<TestNode> with(Map<String, String> settings) {
        return BY_SETTINGS.computeIfAbsent(settings, _ -> new ArrayDeque<>());
    }
}
