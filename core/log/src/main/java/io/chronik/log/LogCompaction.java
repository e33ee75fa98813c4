package io.chronik.log;

import io.chronik.base.Invariant;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.checkpoint.CleanerState;
import io.chronik.log.checkpoint.CompactionLevel;
import io.chronik.log.checkpoint.OffsetCheckpoints;
import io.chronik.log.cleaner.Compaction;
import io.chronik.log.cleaner.CompactionAbandoned;
import io.chronik.log.cleaner.CompactionPolicy;
import io.chronik.log.cleaner.CompactionSwap;
import io.chronik.log.cleaner.KeyLists;
import io.chronik.log.cleaner.PurgeLimit;
import io.chronik.log.cleaner.SegmentCompaction;
import io.chronik.log.disk.DiskFull;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.producer.ProducerStates;
import io.chronik.log.read.LogView;
import io.chronik.log.repair.LogPrefix;
import io.chronik.log.segment.Segment;
import io.chronik.log.space.ProducerBrake;
import io.chronik.log.space.Writer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Prepares and applies the compactions of one log, one at a time. Owned by the log's lane; only [Compaction#run]
/// is called on a background thread.
///
/// A compaction covers only sealed segments that are fsynced and below the last stable offset, so their records and
/// transaction outcomes are final. Retention may delete the first of them at any time, and a truncation the last.
/// [#complete] therefore checks after each step that the log still has the remaining sources, and discards the
/// result otherwise. A damaged log is not compacted. [CompactionSwap] makes the replacement crash-safe.
public final class LogCompaction {
    private static final Logger LOG = LoggerFactory.getLogger(LogCompaction.class);

    /// The same segments would most likely fail in the same way, and each attempt reads them all.
    private static final long PAUSE_AFTER_VIOLATION_MS = 3_600_000;

    private static final int PRESSED_SHARE = 50;

    private static final int REPORTED_FAILURES = 3;

    private final SegmentedLog log;
    private final LogContext context;
    private final LogSegments segments;
    private final LogExtent extent;
    private final ProducerStates producers;
    private final SyncProgress synced;
    private final SegmentSwaps swaps;
    private @Nullable SegmentCompaction running;
    private volatile boolean discarding;
    /// Null before the first compaction, and after segments have got other records in another way.
    private @Nullable KeyLists keyLists;

    private CleanerState state;
    private PurgeLimit limit = PurgeLimit.UNLIMITED;
    /// Where the log ended when its producer state was last loaded or rebuilt. The last stable offset overlooks the
    /// uncommitted markers below it, whose transactions a promotion or a restore may still end the other way.
    private long rebuiltEndOffset;

    /// The last compaction could not remove all expired tombstones, so the next is due at once.
    private boolean hasExpiredLeft;
    /// Retention has deleted segments during the last compaction, and may do so during the next.
    private boolean wasOvertaken;

    /// Null unless a compaction has violated an invariant, and none has succeeded since.
    private volatile @Nullable Abandoned abandoned;

    /// Null unless the last compaction has failed.
    private volatile @Nullable Failed failed;

    private volatile boolean isPressed;
    /// Over the steps of the running compaction.
    private long savedBytes;
    private long stepCount;

    private record Abandoned(String violation, long atMs) {}

    /// @param count how many have failed in a row
    private record Failed(SegmentCompaction.Failure last, int count) {}

    LogCompaction(
            SegmentedLog log,
            LogContext context,
            LogSegments segments,
            LogExtent extent,
            ProducerStates producers,
            SyncProgress synced,
            SegmentSwaps swaps,
            CleanerState state) {
        this.log = log;
        this.context = context;
        this.segments = segments;
        this.extent = extent;
        this.producers = producers;
        this.synced = synced;
        this.swaps = swaps;
        this.state = state;
        this.rebuiltEndOffset = extent.end();
    }

    CleanerState state() {
        return state;
    }

    long cleanEndOffset() {
        return Math.min(state.cleanEndOffset(), extent.end());
    }

    /// Whether the topic's `cleanup.policy` includes `compact`. Any thread.
    public boolean isEnabled() {
        return log.settings().compaction().enabled();
    }

    public long deleteRetentionMs() {
        return log.settings().compaction().deleteRetentionMs();
    }

    /// Applies to the compactions that are prepared from now on.
    public void setLimit(PurgeLimit next) {
        limit = next;
    }

    /// The invariant that keeps this log from being compacted. Any thread.
    public Optional<String> violation() {
        return Optional.ofNullable(abandoned).filter(_ -> isEnabled()).map(Abandoned::violation);
    }

    /// Why the compactions of this log keep failing. Any thread.
    public Optional<String> failure() {
        return Optional.ofNullable(failed)
                .filter(last -> last.count >= REPORTED_FAILURES && isEnabled())
                .map(last -> last.last.cause());
    }

    /// The disk is short. Makes a compaction due whatever the dirty ratio, and lets it reach the active segment.
    public void press() {
        if (!isEnabled()) return;
        isPressed = true;
        // Otherwise a log whose records must stay for now would get a small segment each time.
        Segment last = segments.last();
        long roomBytes = context.services().space().roomBytes(Writer.RECORDS);
        if (!isBusy() && last != null && last.sizeBytes() >= pressedBytes(log.view(), roomBytes)) log.roll();
    }

    /// The dirty bytes for which a disk that fills has a log compacted: 2 % of it, or what producers may still write.
    public static long pressedBytes(LogView log, long roomBytes) {
        return Math.min(log.sizeBytes() / PRESSED_SHARE, roomBytes);
    }

    /// True from [#press] until a compaction has ended, or none could begin. Any thread.
    public boolean isPressed() {
        return isPressed;
    }

    /// How long the response to a producer's append of `bytes` should wait for compaction to free the disk. Any thread.
    public long producerPauseMs(int bytes, LongSupplier clockMs) {
        ProducerBrake brake = context.services().space().brake();
        return brake.isOn() && isEnabled() ? brake.pauseMs(bytes, clockMs.getAsLong()) : 0;
    }

    /// No compaction can begin at the moment.
    public void release() {
        if (running == null) isPressed = false;
    }

    /// Whether a compaction has output files.
    public boolean isBusy() {
        return running != null || discarding;
    }

    /// The offset below which [#prepare] would compact at most, or 0 if no compaction is due.
    public long dueEndOffset(long highWatermark, long nowMs) {
        if (isSuspended(highWatermark)) return 0;
        List<Segment> due = due(policy(highWatermark, Long.MAX_VALUE, nowMs));
        return due.isEmpty() ? 0 : due.getLast().nextOffset();
    }

    /// Prepares a compaction to run on a background thread, if the topic is compacted and enough of it is dirty. It
    /// leaves the records from `keptOffset` on alone. Empty while another compaction is running.
    public Optional<Compaction> prepare(long highWatermark, long keptOffset, long nowMs) {
        if (isSuspended(highWatermark)) return Optional.empty();
        CompactionPolicy policy = policy(highWatermark, keptOffset, nowMs);
        List<Segment> due = due(policy);
        if (due.isEmpty()) return Optional.empty();
        int maxKeys = context.services().options().compactionKeys();
        if (keyLists == null) keyLists = new KeyLists(context.files());
        keyLists.retain(segments.all());
        running = new SegmentCompaction(
                context.files(), keyLists, log.view(), due, policy, log.history(), maxKeys, state);
        savedBytes = 0;
        if (wasOvertaken) running.mergeNothing();
        return Optional.of(running);
    }

    /// A time of at most `maxMs` in which no compaction becomes due, unless the log, its settings or its limit change.
    /// It may end early, but by no more than half.
    public long idleMs(long maxMs, long nowMs) {
        boolean isDamaged = log.repair().isRunning() || log.view().damaged();
        if (isBusy()
                || isPressed
                || failed != null
                || isDamaged
                || state.level().dedupedEndOffset() < wantedOffset()
                || mayBeDueBy(nowMs)) return 0;
        long idleMs = maxMs;
        while (idleMs > 0 && mayBeDueBy(nowMs + idleMs)) idleMs /= 2;
        return idleMs;
    }

    /// Assumes that all sealed segments are fsynced and stable by then. Once true, it is true for all later times.
    private boolean mayBeDueBy(long timeMs) {
        if (segments.rollsByAge(log.settings(), timeMs)) return true;
        var then = new CompactionPolicy(log.settings(), Long.MAX_VALUE, firstDirtyOffset(), limit, timeMs);
        List<Segment> cleanable = then.cleanable(segments.complete());
        if (cleanable.isEmpty()) return false;
        return hasExpiredLeft || then.isDue(cleanable) || then.isPurgeDue(state.firstExpiry());
    }

    private long firstDirtyOffset() {
        return Math.max(state.firstDirtyOffset(), log.view().startOffset());
    }

    /// The leader waits for this replica, or a repair has put records back that were compacted away.
    private long wantedOffset() {
        return Math.max(limit.wantedEndOffset(), state.cleanEndOffset());
    }

    /// In a tiered log, removing a tombstone would reveal older values.
    private boolean isSuspended(long highWatermark) {
        return log.tiering().uploaded() != null || log.repair().isRunning() || highWatermark < rebuiltEndOffset;
    }

    private CompactionPolicy policy(long highWatermark, long keptOffset, long nowMs) {
        long limitOffset = Math.min(log.lastStableOffset(highWatermark).offset(), keptOffset);
        return new CompactionPolicy(
                log.settings(), Math.min(limitOffset, synced.endOffset()), firstDirtyOffset(), limit, nowMs);
    }

    /// The segments to compact now, if any.
    private List<Segment> due(CompactionPolicy policy) {
        if (!isEnabled()
                || isBusy()
                || log.isBroken()
                || !context.damage().ranges().isEmpty()
                || lacksRoom()) return List.of();
        Abandoned last = abandoned;
        if (last != null && Math.abs(policy.nowMs() - last.atMs) < PAUSE_AFTER_VIOLATION_MS) return List.of();
        long wantedOffset = wantedOffset();
        boolean isAwaited = state.level().dedupedEndOffset() < wantedOffset && wantedOffset <= policy.highWatermark();
        if (isAwaited && segments.sealedEndOffset(extent.end()) < wantedOffset) log.roll();
        segments.rollWhenOld(policy.settings(), policy.nowMs());
        List<Segment> cleanable = policy.cleanable(segments.complete());
        boolean hasDirty = !cleanable.isEmpty() && cleanable.getLast().nextOffset() > policy.firstDirtyOffset();
        // One that has failed is tried again whatever has made it due, so that its failure does not outlast its cause.
        if (!(hasDirty || hasExpiredLeft || policy.isPurgeDue(state.firstExpiry()))) failed = null;
        if (cleanable.isEmpty() || cleanable.getLast().nextOffset() < policy.firstDirtyOffset()) return List.of();
        if (((isAwaited || isPressed || failed != null) && hasDirty) || policy.isDue(cleanable)) return cleanable;
        if (!hasExpiredLeft && !policy.isPurgeDue(state.firstExpiry())) return List.of();
        // Without the dirty segments, whose tombstones would make one such compaction follow the other.
        return cleanable.stream()
                .filter(segment -> segment.baseOffset() < policy.firstDirtyOffset())
                .toList();
    }

    /// A compaction that has found the disk full is not tried again before it would fit.
    private boolean lacksRoom() {
        Failed last = failed;
        if (last == null || last.last.neededBytes() == 0) return false;
        try {
            context.services().space().require(Writer.COMPACTION, name(), last.last.neededBytes());
            return false;
        } catch (DiskFull waits) {
            return true;
        }
    }

    private String name() {
        return "the compaction of " + log.id().topicPartition();
    }

    /// Replaces source segments with the output of the step of `done` that has run. Changes nothing, and ends the
    /// compaction, if the step or the log has failed, or if its sources have changed. Returns the bytes saved.
    /// Blocks for a few small writes.
    ///
    /// @throws CompactionAbandoned if it has violated an invariant
    public long complete(Compaction done) {
        Invariant.check(done == running, "not the compaction that was prepared");
        SegmentCompaction step = (SegmentCompaction) done;
        running = null;
        try {
            return apply(step);
        } finally {
            release();
        }
    }

    private long apply(SegmentCompaction step) {
        Optional<CompactionSwap> swap = step.result(state);
        List<Segment> reliedOn = step.reliedOn();
        wasOvertaken = step.isOvertaken();
        boolean applies = !log.isBroken() && !log.view().damaged() && !reliedOn.isEmpty() && segments.hasRun(reliedOn);
        // A compaction that has read a changing log proves nothing.
        if (applies) {
            step.violation().ifPresent(violation -> abandon(step, violation));
            step.failure().ifPresent(this::onFailed);
        }
        if (swap.isEmpty() || !applies) {
            discardLater(step);
            return 0;
        }
        List<Segment> sources = step.sources();
        replace(step, sources, swap.get());
        long stepBytes = LogSegments.sizeOf(sources) - swap.get().sizeBytes();
        savedBytes += stepBytes;
        // It may have written outputs for the sources that retention has deleted.
        if (wasOvertaken) context.attempt("could not delete a compacted segment", step::deleteOutputs);
        if (step.hasPurged()) context.services().journal().eraseOlderThan(deleteRetentionMs(), step.preparedMs());
        if (step.onApplied()) running = step;
        else onCompacted(step);
        return stepBytes;
    }

    long stepCount() {
        return stepCount;
    }

    private void onFailed(SegmentCompaction.Failure failure) {
        Failed last = failed;
        failed = new Failed(failure, last == null ? 1 : last.count + 1);
    }

    private void onCompacted(SegmentCompaction finished) {
        hasExpiredLeft = finished.hasLeftExpired();
        abandoned = null;
        failed = null;
        LOG.atInfo()
                .addKeyValue("partition", log.id())
                .addKeyValue("segments", finished.segmentCount())
                .addKeyValue("savedBytes", savedBytes)
                .addKeyValue("cleanEndOffset", state.cleanEndOffset())
                .log("log compacted");
    }

    private void abandon(SegmentCompaction finished, Invariant.Violation violation) {
        abandoned = new Abandoned(String.valueOf(violation.getMessage()), finished.preparedMs());
        discardLater(finished);
        throw new CompactionAbandoned(violation);
    }

    private void discardLater(SegmentCompaction finished) {
        discarding = true;
        context.services().background().execute(() -> {
            finished.discard();
            discarding = false;
        });
    }

    private void replace(SegmentCompaction step, List<Segment> sources, CompactionSwap swap) {
        Runnable onReplaced = () -> {
            state = swap.cleaner();
            stepCount++;
            log.publish();
        };
        try {
            swaps.replace(name(), sources, swap, () -> {}, onReplaced, () -> {});
        } catch (LogFailure failure) {
            onFailed(new SegmentCompaction.Failure(String.valueOf(failure.getMessage()), failure.diskFull() ? 1 : 0));
            // Otherwise the swap is decided, and needs its outputs.
            if (!log.isBroken()) discardLater(step);
            throw failure;
        } finally {
            if (!discarding) step.releaseRoom();
        }
    }

    /// Whether this log can go on with the batches of a replica at the level `source`. If not, it may have records
    /// whose tombstones or markers it will never get, and must be copied afresh.
    public boolean canContinueFrom(CompactionLevel source) {
        CompactionLevel own = state.level();
        long safeOffset = Math.max(extent.end(), own.dedupedEndOffset());
        boolean isSame = source.withUsedEnd(own.usedEndOffset()).equals(own);
        return source.purgedEndOffset() <= safeOffset || isSame || hasNothing();
    }

    private boolean hasNothing() {
        return extent.start() == extent.end() && !producers.hasOpenTransaction();
    }

    /// Call it before batches from a replica at the level `source` are appended.
    void beforeCopying(CompactionLevel source) {
        long endOffset = extent.end();
        CompactionLevel own = state.level();
        if (!source.usesFrom(endOffset) && !own.usesFrom(endOffset)) return;
        boolean begins = hasNothing() && source.usesFrom(endOffset);
        CompactionLevel next = begins ? source : own.mixedWith(source.from(endOffset));
        if (!next.equals(own)) store(state.withCopied(next));
    }

    /// Call it before the offsets from `endOffset` on can get other records than the compacted ones.
    void forgetFrom(long endOffset) {
        if (state.cleanEndOffset() > endOffset || state.level().reachesBeyond(endOffset)) store(state.below(endOffset));
    }

    void onProducersRebuilt() {
        rebuiltEndOffset = extent.end();
        keyLists = null;
    }

    /// The log has got older records again, which may not be compacted.
    void onPrepended(long startOffset) {
        CompactionLevel level = state.level().mixedWith(new CompactionLevel(0, startOffset));
        if (!level.equals(state.level())) store(state.withCopied(level));
    }

    /// Call it before `batches` are written.
    void beforeWriting(ByteBuffer batches) {
        for (int at = batches.position(); at < batches.limit(); at += (int) BatchHeader.sizeBytes(batches, at))
            if (BatchHeader.recordCount(batches, at) == 0) change(state.withEmptyBatches());
    }

    /// Call it before the log gets the batches of `prefix`.
    void beforePrepending(LogPrefix prefix) {
        change(prefix.noteIn(state));
    }

    private void change(CleanerState next) {
        if (!next.equals(state)) store(next);
    }

    /// See [CleanerState#checkedEpoch].
    public boolean isCheckedAfter(int uncleanEpoch) {
        return state.checkedEpoch() >= uncleanEpoch;
    }

    public void noteCheckedAfter(int uncleanEpoch) {
        if (!isCheckedAfter(uncleanEpoch)) store(state.checkedAfter(uncleanEpoch));
    }

    /// A repair's swap has stored `next`.
    void onRepaired(CleanerState next) {
        keyLists = null;
        state = next;
    }

    private void store(CleanerState next) {
        swaps.requireFinished();
        try {
            OffsetCheckpoints.of(context.files()).writeCleaner(next);
            context.directory().sync();
        } catch (IOException e) {
            context.services().reportFsyncFailure(e);
            throw LogFailure.of("cleaner state of " + log.id() + " not written", e);
        }
        state = next;
    }
}
