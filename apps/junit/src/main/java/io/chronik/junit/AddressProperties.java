package io.chronik.junit;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Keeps the system properties at the address of the cluster that was entered last, and restores them afterwards.
final class AddressProperties {
    private static final Deque<EmbeddedCluster> ENTERED = new ArrayDeque<>();
    private static final Map<String, Optional<String>> ORIGINAL = new HashMap<>();

    private AddressProperties() {}

    static synchronized void enter(EmbeddedCluster cluster) {
        ENTERED.push(cluster);
        for (String name : cluster.spec().properties()) {
            String before = System.setProperty(name, cluster.addresses().bootstrapServers());
            ORIGINAL.putIfAbsent(name, Optional.ofNullable(before));
        }
    }

    static synchronized void leave(EmbeddedCluster cluster) {
        ENTERED.remove(cluster);
        for (String name : cluster.spec().properties()) {
            ENTERED.stream()
                    .filter(other -> other.spec().properties().contains(name))
                    .findFirst()
                    .map(other -> other.addresses().bootstrapServers())
                    .or(() -> Objects.requireNonNull(ORIGINAL.remove(name)))
                    .ifPresentOrElse(value -> System.setProperty(name, value), () -> System.clearProperty(name));
        }
    }
}
