package io.chronik.partitions;

import java.util.LinkedHashMap;
import java.util.SequencedMap;
import org.apache.kafka.common.Uuid;

/// The names of the topics that were most recently deleted while this process was running. A new topic with such a
/// name accepts the old topic's producers at any sequence number. Thread-safe.
final class DeletedTopicNames {
    private static final int MOST = 10_000;

    private static final Uuid SEVERAL = Uuid.ZERO_UUID;

    private final SequencedMap<String, Uuid> names = new LinkedHashMap<>();

    synchronized void add(String name, Uuid id) {
        names.putLast(name, isReplacedBy(name, id) ? SEVERAL : id);
        if (names.size() > MOST) names.pollFirstEntry();
    }

    /// A restored topic does not replace itself: it knows its producers, and must keep their batches in order.
    synchronized boolean isReplacedBy(String name, Uuid id) {
        return !names.getOrDefault(name, id).equals(id);
    }
}
