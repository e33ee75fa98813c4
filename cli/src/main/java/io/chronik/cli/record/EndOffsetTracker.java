package io.chronik.cli.record;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/// Knows when a reader has come to the ends that the partitions had at the start.
final class EndOffsetTracker {
    private final Map<TopicPartition, Long> remaining;
    private final boolean never;

    private EndOffsetTracker(Map<TopicPartition, Long> ends, boolean never) {
        this.remaining = new HashMap<>(ends);
        this.never = never;
    }

    static EndOffsetTracker never() {
        return new EndOffsetTracker(Map.of(), true);
    }

    /// `ends` are exclusive.
    static EndOffsetTracker at(Map<TopicPartition, Long> ends) {
        return new EndOffsetTracker(ends, false);
    }

    /// Who starts at a partition's end need not ask for more. Who starts behind it is told so by the node.
    void onStart(TopicPartition partition, long offset) {
        remaining.remove(partition, offset);
    }

    /// The reader's next offset in a partition. It may jump over control records, so it and not the last record counts.
    void onPosition(TopicPartition partition, long position) {
        Long end = remaining.get(partition);
        if (end != null && position >= end) {
            remaining.remove(partition);
        }
    }

    /// Whether every partition's end has been reached.
    boolean isReached() {
        return !never && remaining.isEmpty();
    }
}
