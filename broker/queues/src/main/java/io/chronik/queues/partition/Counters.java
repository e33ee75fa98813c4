package io.chronik.queues.partition;

import io.chronik.queues.partition.scan.DueTime;

/// The mutable side of [QueueStatus.Totals].
final class Counters {
    long delivered;
    long accepted;
    long released;
    long rejected;
    long expired;
    long deadLettered;
    long discarded;
    long removedByRetention;
    private long malformedDueTimes;
    private long tooDistantDueTimes;
    private long lastInvalidDueOffset = -1;

    void onInvalidDueTime(long offset, long problem) {
        if (problem == DueTime.MALFORMED) malformedDueTimes++;
        else tooDistantDueTimes++;
        lastInvalidDueOffset = offset;
    }

    QueueStatus.Totals totals() {
        return new QueueStatus.Totals(
                delivered,
                accepted,
                released,
                rejected,
                expired,
                deadLettered,
                discarded,
                removedByRetention,
                malformedDueTimes,
                tooDistantDueTimes,
                lastInvalidDueOffset);
    }
}
