package io.chronik.queues.state;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.server.share.SharePartitionKey;

/// Decides how one partition of the state topic is kept short. Only the records before the oldest snapshot can be
/// removed, so the snapshots of idle share partitions are written again first.
///
/// That happens at an interval, as in Kafka, and also whenever the log has grown by [#MIN_GROWTH] records: a new
/// coordinator replays the whole log before any of its share partitions delivers again. Used by the operations of one
/// [StateShard].
final class Pruning {
    static final int MIN_GROWTH = 2_000;

    /// So that snapshots of idle share partitions are at most a fifth of all records.
    private static final int GROWTH_PER_SHARE_PARTITION = 4;
    /// Removing records costs an fsync.
    private static final long MIN_PAUSE_MS = 1_000;

    private final StateRecords states;
    private final Time time;
    private final long coldMs;
    private final Runnable onGrown;
    private long grownAtOffset;
    private long grownAtMs;

    /// @param coldMs the age from which a snapshot is written again at the interval
    /// @param onGrown asks for [#snapshotsBehind()] and a removal to be scheduled
    Pruning(StateRecords states, Time time, long coldMs, Runnable onGrown) {
        this.states = states;
        this.time = time;
        this.coldMs = coldMs;
        this.onGrown = onGrown;
        this.grownAtMs = time.hiResClockMs() - MIN_PAUSE_MS;
    }

    void onWrite() {
        long growth = Math.max(MIN_GROWTH, (long) GROWTH_PER_SHARE_PARTITION * states.count());
        if (states.endOffset() - grownAtOffset < growth || time.hiResClockMs() - grownAtMs < MIN_PAUSE_MS) return;
        grownAtOffset = states.endOffset();
        grownAtMs = time.hiResClockMs();
        onGrown.run();
    }

    /// New snapshots for the share partitions whose last one is far from the end of the log.
    List<CoordinatorRecord> snapshotsBehind() {
        return snapshots(key -> states.endOffset() - states.snapshotOffsetOf(key) > MIN_GROWTH / 2);
    }

    /// New snapshots for the share partitions whose last one is old. None if every record is needed anyway, so an idle
    /// log is left alone.
    List<CoordinatorRecord> coldSnapshots() {
        if (states.endOffset() - states.firstNeededOffset() <= states.count()) return List.of();
        long coldBeforeMs = time.milliseconds() - coldMs;
        return snapshots(key -> requireNonNull(states.stateOf(key)).writeTimestamp() <= coldBeforeMs);
    }

    long firstNeededOffset() {
        return states.firstNeededOffset();
    }

    private List<CoordinatorRecord> snapshots(Predicate<SharePartitionKey> wanted) {
        long nowMs = time.milliseconds();
        return states.keys().stream()
                .filter(wanted)
                .map(key ->
                        StateRecords.snapshot(key, requireNonNull(states.stateOf(key)), states.extensionOf(key), nowMs))
                .toList();
    }
}
