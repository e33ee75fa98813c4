package io.chronik.admin.share;

/// The records of a queue, by state. Each unfinished record is in exactly one state.
///
/// @param waiting can be delivered. Offsets that the leader has not read yet count as waiting, even those of
///     transaction markers.
/// @param inFlight held by a consumer
/// @param backingOff wait for their next attempt
/// @param delayed not due yet
/// @param blockedByKey wait for an earlier record with the same key
/// @param deadLettering given up, and not yet durable in the dead-letter topic
/// @param dead given up and finished, even if redriven since. Those without a dead letter are counted only since the
///     leader loaded the partition.
public record QueueCounts(
        long waiting, long inFlight, long backingOff, long delayed, long blockedByKey, long deadLettering, long dead) {

    public long unfinished() {
        return waiting + inFlight + backingOff + delayed + blockedByKey + deadLettering;
    }

    public QueueCounts plus(QueueCounts other) {
        return new QueueCounts(
                waiting + other.waiting,
                inFlight + other.inFlight,
                backingOff + other.backingOff,
                delayed + other.delayed,
                blockedByKey + other.blockedByKey,
                deadLettering + other.deadLettering,
                dead + other.dead);
    }
}
