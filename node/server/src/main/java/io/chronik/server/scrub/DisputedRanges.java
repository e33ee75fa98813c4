package io.chronik.server.scrub;

import io.chronik.protocol.scrub.ScrubStatus.Damage;
import java.util.ArrayList;
import java.util.List;

/// The ranges in which a [ScrubPass] has found that replicas differ. When they are many, those of a partition are
/// joined, so that one bad partition neither fills the heap nor hides another. Thread-safe.
final class DisputedRanges {
    private static final int MAX_SEPARATE = 100;

    private final List<Damage> ranges = new ArrayList<>();

    /// Returns false if it has only widened the last range. Those of one partition must follow each other.
    synchronized boolean add(int nodeId, String topic, int partition, long firstOffset, long lastOffset) {
        boolean joins = ranges.size() >= MAX_SEPARATE
                && ranges.getLast().topic().equals(topic)
                && ranges.getLast().partition() == partition;
        long first = joins ? Math.min(firstOffset, ranges.getLast().firstOffset()) : firstOffset;
        long last = joins ? Math.max(lastOffset, ranges.getLast().lastOffset()) : lastOffset;
        if (joins) ranges.removeLast();
        ranges.add(new Damage(nodeId, topic, partition, first, last, Damage.DISPUTED));
        return !joins;
    }

    synchronized List<Damage> all() {
        return List.copyOf(ranges);
    }
}
