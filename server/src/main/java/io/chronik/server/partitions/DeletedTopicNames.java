package io.chronik.server.partitions;

import java.util.LinkedHashSet;
import java.util.SequencedSet;

/// The names of the topics that were most recently deleted while this process was running. A new topic with such a
/// name accepts the old topic's producers at any sequence number. Thread-safe.
final class DeletedTopicNames {
    private static final int MOST = 10_000;

    private final SequencedSet<String> names = new LinkedHashSet<>();

    synchronized void add(String name) {
        names.addLast(name);
        if (names.size() > MOST) names.removeFirst();
    }

    synchronized boolean contains(String name) {
        return names.contains(name);
    }
}
