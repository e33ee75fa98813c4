package io.chronik.queues.state;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.server.share.SharePartitionKey;

/// Decides how one partition of the state topic is kept short. Only the records before the oldest snapshot can be
/// removed, so the snapshots of idle share partitions are written again first.
///
/// That happens at an interval, as in Kafka, and also whenever the log has grown by [#MIN_GROWTH] records: a new
/// coordinator replays the whole log before any of its share partitions delivers again. While a disk is short, it
/// happens as soon as half of the records are replaced. Used by the operations of one [StateShard].
final class StatePruning {
    static final int MIN_GROWTH = 2_000;

    /// The growth is chosen so that snapshots of idle share partitions are at most a fifth of all records.
    private static final int GROWTH_PER_SHARE_PARTITION = 4;
    /// Removing records costs an fsync.
    private static final long MIN_PAUSE_MS = 1_000;

    static final long DISK_CHECK_MS = 1_000;

    /// A replica seals its segment after a pruning, and only another one frees that. The leader has done so by the
    /// next check of the disk, and its followers by the tenth.
    private static final Set<Long> REPEATED_AFTER_CHECKS = Set.of(1L, 10L);

    private final StateRecords states;
    private final Time time;
    private final long coldMs;
    private final Runnable onGrown;
    private long grownAtOffset;
    private long grownAtMs;
    private long checksSincePruning;

    /// @param coldMs the age from which a snapshot is written again at the interval
    /// @param onGrown asks for [#snapshotsBehind()] and a removal to be scheduled
    StatePruning(StateRecords states, Time time, long coldMs, Runnable onGrown) {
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
        checksSincePruning = 0;
        return snapshots(key -> states.endOffset() - states.snapshotOffsetOf(key) > MIN_GROWTH / 2);
    }

    /// New snapshots for the share partitions whose last one is old. None if every record is needed anyway, so an idle
    /// log is left alone.
    List<CoordinatorRecord> coldSnapshots() {
        if (states.endOffset() - states.firstNeededOffset() <= states.count()) return List.of();
        checksSincePruning = 0;
        long coldBeforeMs = time.milliseconds() - coldMs;
        return snapshots(key -> requireNonNull(states.stateOf(key)).writeTimestamp() <= coldBeforeMs);
    }

    /// New snapshots for all share partitions, if they would free space. Call it every [#DISK_CHECK_MS] while a disk is
    /// short.
    List<CoordinatorRecord> snapshotsForSpace() {
        if (states.endOffset() - states.firstNeededOffset() >= 2L * states.count()) checksSincePruning = 0;
        else if (!REPEATED_AFTER_CHECKS.contains(++checksSincePruning)) return List.of();
        return snapshots(_ -> true);
    }

    long firstNeededOffset() {
        return states.firstNeededOffset();
    }

    private List<CoordinatorRecord> snapshots(Predicate<SharePartitionKey> wanted) {
        long nowMs = time.milliseconds();
        return states.keys().stream()
                .filter(wanted)
                .map(key -> states.snapshot(key, nowMs))
                .toList();
    }
}
