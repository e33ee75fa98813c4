package io.chronik.queues.partition;

import java.util.EnumMap;
import java.util.Map;

/// What has become of a share partition's records since its leader loaded it. Not thread-safe.
public final class Totals {
    /// The outcomes, whose names in lower case are the values of a metric's label.
    public enum Outcome {
        DELIVERED,
        ACCEPTED,
        /// Released by an acknowledgement, or at the end of a session.
        RELEASED,
        REJECTED,
        LOCK_EXPIRED,
        DEAD_LETTERED,
        /// Rejected or at the delivery limit, in a group without a dead-letter topic.
        DISCARDED,
        /// Unfinished when the log start offset passed them.
        REMOVED_BY_RETENTION,
        /// Malformed, in seconds, or too distant.
        INVALID_DUE_TIME
    }

    private final Map<Outcome, Long> counts = new EnumMap<>(Outcome.class);
    private long lastInvalidDueOffset = -1;

    public void add(Outcome outcome, long count) {
        counts.merge(outcome, count, Long::sum);
    }

    void onInvalidDueTime(long offset) {
        add(Outcome.INVALID_DUE_TIME, 1);
        lastInvalidDueOffset = offset;
    }

    public long of(Outcome outcome) {
        return counts.getOrDefault(outcome, 0L);
    }

    /// -1 if there was none.
    public long lastInvalidDueOffset() {
        return lastInvalidDueOffset;
    }

    public Totals copy() {
        Totals copy = new Totals();
        copy.counts.putAll(counts);
        copy.lastInvalidDueOffset = lastInvalidDueOffset;
        return copy;
    }
}
