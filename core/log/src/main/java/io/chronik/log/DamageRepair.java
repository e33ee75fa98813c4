package io.chronik.log;

import io.chronik.log.checkpoint.CheckpointSchedule;
import io.chronik.log.checkpoint.CleanerState;
import io.chronik.log.checkpoint.OffsetCheckpoints;
import io.chronik.log.cleaner.CompactionSwap;
import io.chronik.log.disk.Disk;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.file.SegmentFile;
import io.chronik.log.producer.ProducerSnapshot;
import io.chronik.log.producer.ProducerStates;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogState;
import io.chronik.log.read.LogView;
import io.chronik.log.repair.SegmentRepair;
import io.chronik.log.repair.WholeCopy;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Repairs the damage of one log, one segment at a time (`docs/design/log.md`). [CompactionSwap] makes the replacement
/// crash-safe. Owned by the log's lane.
public final class DamageRepair {
    private final SegmentedLog log;
    private final LogContext context;
    private final LogSegments segments;
    private final LogExtent extent;
    private final ProducerStates producers;
    private final SyncProgress synced;
    private final CheckpointSchedule checkpoints;
    private final SegmentSwaps swaps;
    private final Optional<DamagedRange> unconfirmed;
    private boolean running;
    private WholeCopy wholeCopy;

    DamageRepair(
            SegmentedLog log,
            LogContext context,
            LogSegments segments,
            LogExtent extent,
            ProducerStates producers,
            SyncProgress synced,
            CheckpointSchedule checkpoints,
            SegmentSwaps swaps,
            Optional<DamagedRange> unconfirmed) {
        this.log = log;
        this.context = context;
        this.segments = segments;
        this.extent = extent;
        this.producers = producers;
        this.synced = synced;
        this.checkpoints = checkpoints;
        this.swaps = swaps;
        this.unconfirmed = unconfirmed;
        this.wholeCopy = WholeCopy.resumed(log.compaction().state().level());
    }

    boolean isRunning() {
        return running;
    }

    /// `listener` runs on any thread when there is something to repair, and must not block. From now on, damage
    /// [awaits repair][LogView#awaitsRepair], and the log rejects a leader's appends while some of that is unseen.
    public void enable(Runnable listener) {
        context.damage().repairWith(listener);
    }

    /// Treats the last batch as damaged if recovery has found it after a gap that nothing confirms. Call it right
    /// after opening, if another replica can supply the batch.
    public void doubtUnconfirmedEnd() {
        if (unconfirmed.isEmpty() || unconfirmed.get().toOffset() != extent.end()) return;
        context.damage().report(unconfirmed.get());
        context.damage().afterProducerReplay(0);
    }

    /// Has the other replicas confirm the leader epochs that recovery has read from batches; see
    /// [LogView#hasUnconfirmedEpochs]. Call it right after opening, if there are other replicas.
    public void doubtRecoveredEpochs() {
        context.files().unconfirmedEpochs().doubt(extent.epochs(), log.view().damaged());
    }

    /// Takes over the leader epochs that this log has missed, from the committed history of another replica. Changes
    /// nothing, and returns the offset of the batch, if it has one from before such an epoch: that batch was never
    /// committed. Throws like [LogView#read].
    public OptionalLong adoptEpochs(LeaderEpochHistory other) {
        LogView view = log.view();
        LeaderEpochHistory merged =
                view.epochs().mergedWith(other.from(view.startOffset()).before(view.endOffset()));
        if (merged.equals(view.epochs())) return OptionalLong.empty();
        for (LeaderEpochHistory.Start start : merged.starts()) {
            if (view.epochs().epochAt(start.startOffset()).orElse(-1) == start.epoch()) continue;
            try (LogSlice next = view.read(start.startOffset(), Long.MAX_VALUE, 1, true)) {
                long offset = Math.max(next.baseOffset(), start.startOffset());
                if (view.epochAt(offset).orElse(-1) < start.epoch()) return OptionalLong.of(offset);
            }
        }
        extent.correctEpochs(merged);
        log.publish();
        log.takeCheckpoint();
        return OptionalLong.empty();
    }

    /// Gives an unconfirmed last batch the base offset that closes its gap. It is for the only candidate, which
    /// has confirmed any real gap before it joined the ISR, unless it was elected in `uncleanEpoch`. Call it right
    /// after opening. Returns whether it has changed the file; the log must then be closed and opened again.
    public boolean correctUnconfirmedEnd(int uncleanEpoch) {
        DamagedRange last = unconfirmed.orElse(null);
        if (last == null || last.toOffset() != extent.end() || log.view().lastEpoch() < uncleanEpoch) return false;
        if (log.view().damage().stream().anyMatch(range -> range.toOffset() == last.fromOffset())) return false;
        CleanerState cleaner = log.compaction().state();
        // The checkpoint that confirmed the gap may be lost.
        if (last.fromOffset() < cleaner.cleanEndOffset() || cleaner.level().reachesBeyond(last.fromOffset()))
            return false;
        try {
            writeBaseOffset(segments.all().getLast().file(), last.fromPosition(), last.fromOffset());
        } catch (IOException e) {
            throw log.broken("correction of a base offset in " + log.id(), e);
        }
        // No checkpoint may describe what recovery has found.
        var _ = log.broken(log.id().toString(), new IOException("the log must be opened again"));
        return true;
    }

    private void writeBaseOffset(SegmentFile segment, int position, long baseOffset) throws IOException {
        Disk.DiskFile file = segment.acquire();
        try {
            file.write(ByteBuffer.allocate(Long.BYTES).putLong(0, baseOffset), position);
            segment.sync(context.services().failure());
        } finally {
            segment.release();
        }
    }

    /// Extends the log to `endOffset` with a damaged range, so that lost offsets are not assigned again. All of the
    /// log must be durable.
    public void declareLostBelow(long endOffset, long nowMs) {
        if (endOffset <= extent.end()) return;
        segments.addLost(extent.end(), endOffset, nowMs);
        context.damage().afterProducerReplay(0); // Recovery has not seen these batches either.
        extent.skipTo(endOffset);
        synced.restartAt(endOffset);
        log.publish();
        log.requestCheckpoint();
    }

    /// No source has the records of `ranges`. Replaces the result of the last call.
    public void onNoIntactCopy(List<DamagedRange> ranges) {
        context.damage().onNoIntactCopy(ranges);
    }

    /// If a scrub has asked for it, reads the checkpoint files back and rewrites those that are wrong.
    public void healCheckpoints() {
        if (log.isBroken() || !context.damage().takeCheckpointCheck()) return;
        context.attempt("could not rewrite a damaged checkpoint", () -> {
            OffsetCheckpoints.of(context.files())
                    .heal(log.start(), log.compaction().state());
            context.directory().healMetadata();
        });
        if (!checkpoints.verify()) log.requestCheckpoint();
        log.tiering().healStartSnapshot();
    }

    /// Seals the segment of `range`, and prepares its repair. Empty if the range has changed, or while a compaction
    /// or another repair is running.
    public Optional<SegmentRepair> prepare(DamagedRange range) {
        log.checkWritable();
        if (log.isRewriting() || !log.view().damage().contains(range)) return Optional.empty();
        if (range.segmentBaseOffset() >= segments.sealedEndOffset(extent.end())) {
            segments.roll();
            log.publish();
        }
        running = true;
        checkpoints.onStale(); // So that the damage is still known after a restart.
        LogState view = log.view();
        int index = view.indexOf(range.segmentBaseOffset());
        return Optional.of(new SegmentRepair(view, index, log.settings(), wholeCopy.preferredSource()));
    }

    /// Ends the repair, and replaces its segment if it was finished and still applies. Returns whether it did.
    public boolean complete(SegmentRepair done, long committedOffset, long nowMs) {
        running = false;
        if (!accept(done, nowMs) || log.isBroken()) return false;
        apply(done, committedOffset, nowMs);
        return true;
    }

    /// Whether the output can replace the segment.
    private boolean accept(SegmentRepair done, long nowMs) {
        if (!done.isFinished() || !segments.complete().contains(done.source())) return false;
        if (done.isPartOfWholeCopy()) {
            WholeCopy.Verdict verdict = wholeCopy.add(done, nowMs);
            if (verdict != WholeCopy.Verdict.RESTART) return verdict == WholeCopy.Verdict.FITS;
        } else {
            if (!done.mayMixCompactions(log.compaction().state().level())) return true;
            wholeCopy = WholeCopy.begun();
        }
        declareMismatchedBelow(
                Math.max(log.compaction().cleanEndOffset(), done.source().nextOffset()));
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

    private void apply(SegmentRepair done, long committedOffset, long nowMs) {
        Optional<DamagedRange> missed = context.damage().of(done.source()).stream()
                .filter(context.damage()::isMissed)
                .findFirst();
        CompactionSwap swap = done.swap(log.compaction().state());
        // The commit journal goes on from the old file's size.
        boolean staysActive = done.source().equals(segments.last())
                && done.left().isEmpty()
                && swap.sizeBytes() == done.source().sizeBytes();
        LogContext.Work beforehand = () -> {
            // After a crash, recovery then replays the new segment, and so finds what is still damaged in it.
            if (missed.isPresent() || !done.left().isEmpty() || !done.gaps().isEmpty())
                context.disk().delete(context.directory().file(ProducerSnapshot.FILE));
        };
        Runnable onReplaced = () -> {
            log.compaction().onRepaired(swap.cleaner());
            if (staysActive) segments.unroll();
            context.damage().onRewritten(done.source().baseOffset(), done.left());
            extent.onRepaired(done);
            // Otherwise the producers are replayed first, which takes too long for a read to wait.
            if (missed.isEmpty()) log.publish();
        };
        swaps.replace(
                "the repair of " + log.id().topicPartition(),
                List.of(done.source()),
                swap,
                beforehand,
                onReplaced,
                () -> rebuildProducers(done, missed, committedOffset, nowMs));
    }

    private void rebuildProducers(SegmentRepair done, Optional<DamagedRange> missed, long committedOffset, long nowMs)
            throws IOException {
        if (missed.isPresent()) {
            producers.rebuild().onRepaired(missed.get().fromOffset(), extent.end(), log.headers(), nowMs);
            log.compaction().onProducersRebuilt();
        }
        forgetMissedProducers();
        // A source may have skipped a batch before the high watermark passed it.
        producers.rebuild().onSkipped(done.gaps(), done.skips(0, Long.MAX_VALUE) ? committedOffset : 0, nowMs);
        log.mirror().closeDeletedTransactions();
        log.publish();
    }

    void forgetMissedProducers() {
        long endOffset = context.damage().takeForgottenEndOffset();
        if (endOffset == 0) return;
        producers.rebuild().onMissedBelow(endOffset);
        log.tiering().keepProducersBelow(extent.start());
    }
}
