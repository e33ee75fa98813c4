package io.chronik.log;

import io.chronik.log.LogContext.Work;
import io.chronik.log.checkpoint.CheckpointSchedule;
import io.chronik.log.checkpoint.LogCheckpoint;
import io.chronik.log.cleaner.CompactionSwap;
import io.chronik.log.disk.FsyncFailure;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.segment.Segment;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Replaces segments of one log, for a compaction, a repair or a restore. A swap that fails before it is decided
/// changes nothing. One that fails later, as on a full disk, is *unfinished*: the log accepts no change until
/// [#resume] has run its remaining steps. Owned by the log's lane.
final class SegmentSwaps {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentSwaps.class);

    private final SegmentedLog log;
    private final LogContext context;
    private final LogSegments segments;
    private final LogExtent extent;
    private final SyncProgress synced;
    private final CheckpointSchedule checkpoints;
    private final Deque<Work> steps = new ArrayDeque<>();
    private volatile @Nullable LogFailure unfinished;
    private String what = "";
    private boolean isRunning;

    SegmentSwaps(
            SegmentedLog log,
            LogContext context,
            LogSegments segments,
            LogExtent extent,
            SyncProgress synced,
            CheckpointSchedule checkpoints) {
        this.log = log;
        this.context = context;
        this.segments = segments;
        this.extent = extent;
        this.synced = synced;
        this.checkpoints = checkpoints;
    }

    /// Why a swap is unfinished. Any thread.
    Optional<LogFailure> unfinished() {
        return Optional.ofNullable(unfinished);
    }

    /// No checkpoint may be taken meanwhile. One follows the last step.
    boolean isUnderWay() {
        return !steps.isEmpty();
    }

    /// Replaces `sources`, which are adjacent, with the outputs of `swap`. If it throws and nothing is
    /// [#unfinished], the log is as it was.
    ///
    /// @param beforehand runs before the decision
    /// @param onReplaced runs when the log has the new segments, and before a reader can miss the old ones
    /// @param afterwards runs last. Like `beforehand`, it can fail and be repeated.
    void replace(
            String work,
            List<Segment> sources,
            CompactionSwap swap,
            Work beforehand,
            Runnable onReplaced,
            Work afterwards) {
        log.makeDurable();
        LogCheckpoint before = log.image().checkpoint();
        prepare(work, () -> {
            beforehand.run();
            swap.decide(context.disk(), context.directory());
        });
        runToEnd(
                work,
                context.directory()::sync,
                () -> {
                    synchronized (context.files().swapLock()) {
                        segments.replace(sources, swap);
                        onReplaced.run();
                    }
                },
                () -> {
                    swap.finish(context.files(), Optional.of(before), Optional.of(extent.epochs()));
                    // A truncation may follow, after which the swap must not be repeated.
                    context.directory().sync();
                },
                afterwards);
    }

    /// Keeps the commit journal and pending checkpoints from describing the segments, and runs `decision`. The log
    /// must be durable.
    void prepare(String work, Work decision) {
        try {
            synced.beforeSwap();
            checkpoints.beforeSwap(log.headers().firstOffset().orElse(extent.end()));
            decision.run();
        } catch (FsyncFailure e) {
            throw log.broken(work, e);
        } catch (IOException e) {
            log.requestCheckpoint();
            throw LogFailure.of(work, e);
        }
    }

    /// Each of `remaining` is repeated until it has succeeded.
    void runToEnd(String work, Work... remaining) {
        what = work;
        steps.addAll(List.of(remaining));
        resume();
    }

    /// Call it before anything changes the log.
    ///
    /// @throws LogFailure if a swap stays unfinished
    void resume() {
        if (steps.isEmpty() || isRunning) return;
        isRunning = true;
        try {
            for (; !steps.isEmpty(); steps.removeFirst()) steps.getFirst().run();
        } catch (FsyncFailure e) {
            steps.clear();
            throw log.broken(what, e);
        } catch (IOException e) {
            throw onFailed(LogFailure.of(what + " is unfinished", e));
        } catch (LogFailure e) {
            throw onFailed(e);
        } finally {
            isRunning = false;
        }
        checkpoints.onStale();
        log.requestCheckpoint();
        if (unfinished == null) return;
        unfinished = null;
        LOG.atInfo().addKeyValue("partition", log.id()).log("{} has finished; the log accepts appends again", what);
        log.onConditionChanged();
    }

    /// Call it for a change that was derived from the state before the swap, and so must not resume it.
    void requireFinished() {
        LogFailure failure = unfinished;
        if (failure != null && !isRunning) throw failure;
    }

    private LogFailure onFailed(LogFailure failure) {
        boolean isNew = unfinished == null;
        unfinished = failure;
        if (isNew) log.onConditionChanged();
        return failure;
    }

    /// The log is closed or deleted. If it is opened again, recovery finishes the swap.
    void stop() {
        steps.clear();
    }
}
