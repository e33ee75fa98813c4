package io.chronik.links.fetch;

import io.chronik.links.mirror.MirrorProgress;
import io.chronik.links.mirror.PartitionMirror;
import io.chronik.links.progress.LagClock;
import io.chronik.links.progress.PartitionProgress;
import io.chronik.links.progress.PartitionProgress.State;
import io.chronik.log.producer.ActiveProducer;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReplicaMirror;
import java.util.Optional;
import java.util.OptionalLong;

/// What a [MirrorTask] has observed, for its [PartitionProgress]. Thread-safe, so that the progress can be read
/// while the link's thread is busy.
final class TaskStatus {
    /// An idle mirror hears from the source every half second, and a paused one every few seconds.
    private static final long SILENCE_MS = 10_000;

    private static final long LONG_WAIT_MS = 5_000;
    private static final long NOT_WAITING = Long.MAX_VALUE;

    private final ReplicaMirror partition;
    private final CopiedTotals totals;
    private final LagClock lag = new LagClock(FetcherEvents.nowMs());
    private final boolean startedEmpty;
    private PartitionMirror mirror;
    private long countedBytes;
    private boolean hasUncountedBytes;
    private boolean stopped = true;
    private String problem = "";
    private String failure = "";
    private long waitingSinceMs = NOT_WAITING;

    TaskStatus(ReplicaMirror partition, PartitionMirror mirror, CopiedTotals totals) {
        this.partition = partition;
        this.mirror = mirror;
        this.totals = totals;
        this.startedEmpty = partition.view().log().sizeBytes() == 0;
    }

    synchronized void onStarted(PartitionMirror started) {
        mirror = started;
        countedBytes = 0;
        failure = "";
        stopped = false;
    }

    /// Runs on the partition's lane, where it follows any earlier [#onStopped].
    synchronized void onRunning() {
        stopped = false;
    }

    /// Runs on the partition's lane, so that nothing is appended once the state is `STOPPED`.
    synchronized void onStopped() {
        stopped = true;
    }

    synchronized boolean isStopped() {
        return stopped;
    }

    synchronized void onFailed(String cause) {
        failure = cause;
    }

    synchronized void onProblem(String cause) {
        problem = cause;
    }

    synchronized String problem() {
        return problem;
    }

    /// Why the partition has no leader at the source.
    synchronized String problemOrConnecting() {
        return problem.isEmpty() ? "the link is still connecting to the source" : problem;
    }

    synchronized void onWaiting(boolean waiting) {
        if (!waiting) waitingSinceMs = NOT_WAITING;
        else if (waitingSinceMs == NOT_WAITING) waitingSinceMs = FetcherEvents.nowMs();
    }

    /// The source has served the partition, so any problem is over.
    synchronized void onSourceEnd(long endOffset, long sentMs) {
        problem = "";
        onProbedEnd(endOffset, sentMs);
    }

    void onProbedEnd(long endOffset, long sentMs) {
        lag.onSourceEnd(endOffset, sentMs, partition.view().highWatermark());
    }

    boolean hasSourceEndSince(long timeMs) {
        return lag.hasReportSince(timeMs);
    }

    synchronized void onCopied(long offsets) {
        if (offsets <= 0) return;
        totals.records().add(offsets);
        hasUncountedBytes = true;
    }

    /// Adds the bytes that were copied since the last call to the link's total.
    synchronized void countBytes() {
        if (!hasUncountedBytes) return;
        long copiedBytes = mirror.progress().copiedBytes();
        totals.bytes().add(copiedBytes - countedBytes);
        countedBytes = copiedBytes;
        hasUncountedBytes = false;
    }

    /// `deleteRetentionMs` is empty unless the topic is compacted.
    synchronized PartitionProgress progress(int nodeId, OptionalLong deleteRetentionMs) {
        long nowMs = FetcherEvents.nowMs();
        MirrorProgress copied = mirror.progress();
        LagClock.Reading reading = lag.read(copied.committedOffset(), nowMs);
        String error = error(nowMs);
        long lagMs = lagMs(copied, reading);
        // The first copy of old records is exposed only for as long as it takes.
        long exposedMs = startedEmpty ? Math.min(lagMs, reading.behindMs()) : lagMs;
        return new PartitionProgress(
                partition.id().topicId(),
                partition.id().partition(),
                nodeId,
                state(error, copied.verified() && reading.sourceEndOffset() != PartitionProgress.UNKNOWN),
                copied.committedOffset(),
                copied.endOffset(),
                reading.sourceEndOffset(),
                reading.sourceEndAgeMs(),
                lagMs,
                copied.openTransactions().size(),
                deleteRetentionMs.isPresent()
                        && copied.endOffset() > 0
                        && exposedMs > deleteRetentionMs.getAsLong() / 2,
                error,
                Optional.of(log(partition.view())));
    }

    private static PartitionProgress.Log log(PartitionView view) {
        return new PartitionProgress.Log(
                view.log().startOffset(),
                view.lastStableOffset(),
                view.log().producers().stream().anyMatch(ActiveProducer::isTransactional));
    }

    private String error(long nowMs) {
        if (!failure.isEmpty()) return failure;
        if (!problem.isEmpty() || stopped) return problem;
        Optional<String> local = mirror.problem();
        if (local.isPresent()) return local.get();
        return waitingSinceMs <= nowMs - LONG_WAIT_MS
                ? "the copied records are not being committed; check this partition's followers and disk"
                : "";
    }

    private State state(String error, boolean verified) {
        if (stopped || !failure.isEmpty()) return State.STOPPED;
        if (!error.isEmpty()) return State.RETRYING;
        return verified ? State.MIRRORING : State.STARTING;
    }

    private long lagMs(MirrorProgress copied, LagClock.Reading reading) {
        boolean known = reading.sourceEndOffset() != PartitionProgress.UNKNOWN;
        boolean hasAll = known && copied.committedOffset() >= reading.sourceEndOffset();
        if (hasAll && problem.isEmpty() && reading.sourceEndAgeMs() < SILENCE_MS) return 0;
        if (reading.measured() || !known || copied.lastTimestampMs() < 0) return reading.behindMs();
        // The backlog is older than this task, and only its records can tell its age.
        return Math.max(reading.behindMs(), System.currentTimeMillis() - copied.lastTimestampMs());
    }
}
