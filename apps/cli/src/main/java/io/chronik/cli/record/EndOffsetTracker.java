package io.chronik.cli.record;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/// Tracks whether a consumer has reached the end offsets that its partitions had when the command started.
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

    /// A partition that starts exactly at its end is finished. An offset past the end is left for the broker to
    /// reject.
    void onStart(TopicPartition partition, long offset) {
        remaining.remove(partition, offset);
    }

    /// Reports the consumer's position. Unlike the last record's offset, the position also moves past control
    /// records.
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
