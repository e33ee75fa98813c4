package io.chronik.log;

import io.chronik.log.checkpoint.CheckpointSchedule;
import io.chronik.log.checkpoint.LogCheckpoint;
import io.chronik.log.checkpoint.OffsetCheckpoints;
import io.chronik.log.cleaner.CompactionSwap;
import io.chronik.log.config.LogSettings;
import io.chronik.log.disk.CheckpointFile;
import io.chronik.log.producer.ProducerSnapshot;
import io.chronik.log.producer.ProducerStates;
import io.chronik.log.read.LogState;
import io.chronik.log.repair.LogPrefix;
import io.chronik.log.repair.SegmentRepair;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.segment.HeaderReplay;
import io.chronik.log.segment.Segment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Prepares and applies the repairs of one log, one segment at a time (`docs/design/log.md`).
/// [CompactionSwap] makes the replacement crash-safe. Owned by the log's lane.
final class RepairDriver {
    private final LogContext context;
    private final LogSegments segments;
    private final SyncProgress synced;
    private final CheckpointSchedule checkpoints;
    private final LogExtent extent;
    private final ProducerStates producers;
    private boolean running;

    RepairDriver(
            LogContext context,
            LogSegments segments,
            SyncProgress synced,
            CheckpointSchedule checkpoints,
            LogExtent extent,
            ProducerStates producers) {
        this.context = context;
        this.segments = segments;
        this.synced = synced;
        this.checkpoints = checkpoints;
        this.extent = extent;
        this.producers = producers;
    }

    boolean isRunning() {
        return running;
    }

    /// Returns whether a new checkpoint is needed.
    boolean healCheckpoints(long cleanEndOffset) {

        context.attempt("could not rewrite a damaged checkpoint", () -> {
            OffsetCheckpoints.of(context.files()).heal(extent.logStart(), cleanEndOffset);
            context.directory().healMetadata();
        });
        return !checkpoints.verify();
    }

    SegmentRepair prepare(LogState log, DamagedRange range, LogSettings settings) {
        running = true;
        checkpoints.onStale(); // So that the damage is still known after a restart.
        return new SegmentRepair(log, log.indexOf(range.segmentBaseOffset()), settings);
    }

    /// Ends the repair, and returns whether its output can replace the segment.
    boolean accept(SegmentRepair done, long cleanEndOffset, long nowMs) {
        running = false;
        if (!done.isFinished() || !segments.complete().contains(done.source())) return false;
        if (!done.mayMixCompactions(nowMs)) return true;
        declareMismatchedBelow(Math.max(cleanEndOffset, done.source().nextOffset()));
        return false;
    }

    /// One replica may have dropped a tombstone or a marker while the other still has the records that it ends. A mix
    /// of both would bring those back, so the whole compacted part is copied.
    private void declareMismatchedBelow(long endOffset) {
        for (Segment segment : segments.complete()) {
            if (segment.baseOffset() >= endOffset) return;
            context.damage()
                    .report(new DamagedRange(
                            segment.baseOffset(),
                            0,
                            segment.sizeBytes(),
                            segment.baseOffset(),
                            segment.nextOffset(),
                            false,
                            DamagedRange.Cause.MISMATCHED));
        }
    }

    /// The log must be durable. Recovery takes the higher of the two stored start offsets, so the last write decides.
    void prepend(LogPrefix prefix, long startOffset, Supplier<LogCheckpoint> checkpoint) throws IOException {
        synced.beforeSwap();
        checkpoints.beforeSwap();
        prefix.install().ifPresent(segments::prepend);
        extent.onPrepended(prefix, startOffset);
        context.damage().forgetBelow(startOffset);
        OffsetCheckpoints files = OffsetCheckpoints.of(context.files());
        files.writeEpochs(extent.epochs(), extent.end(), CheckpointFile.Sync.BEFORE_RENAME);
        context.directory().sync();
        checkpoint.get().write(context.disk(), context.directory(), CheckpointFile.Sync.BEFORE_RENAME);
        context.directory().sync();
        files.writeStart(extent.logStart());
        checkpoints.onSwapped(0);
    }

    /// `before` describes the log, all of which is durable.
    void apply(SegmentRepair done, LogCheckpoint before, long cleanEndOffset, long nowMs) throws IOException {
        List<Segment> sources = List.of(done.source());
        Optional<DamagedRange> missed = context.damage().of(done.source()).stream()
                .filter(context.damage()::isMissed)
                .findFirst();
        CompactionSwap swap = done.swap(cleanEndOffset);
        synced.beforeSwap();
        checkpoints.beforeSwap();
        // After a crash, recovery then replays the new segment, and so finds what is still damaged in it.
        if (missed.isPresent() || !done.left().isEmpty())
            context.disk().delete(context.directory().file(ProducerSnapshot.FILE));
        // The commit journal goes on from the old file's size.
        boolean staysActive = done.source().equals(segments.last())
                && done.left().isEmpty()
                && swap.sizeBytes() == done.source().sizeBytes();
        List<Path> old = segments.replace(sources, swap);
        if (staysActive) segments.unroll();
        context.damage().onRewritten(done.source().baseOffset(), done.left());
        extent.onRepaired(done);
        swap.finish(context.files(), Optional.of(before), Optional.of(extent.epochs()));
        context.directory().sync(); // A truncation may follow, after which the swap must not be repeated.
        checkpoints.onSwapped(0);
        segments.deleteReplaced(sources, old);
        if (missed.isEmpty()) return;
        HeaderReplay log = new HeaderReplay(segments.all(), context.files());
        producers.onRepaired(missed.get().fromOffset(), extent.end(), log, nowMs);
    }
}
