package io.chronik.log;

import io.chronik.base.Invariant;
import io.chronik.log.batch.AppendDecision;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.checkpoint.OffsetCheckpoints;
import io.chronik.log.cleaner.Uploaded;
import io.chronik.log.disk.CheckpointFile;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.producer.CutTransaction;
import io.chronik.log.producer.ProducerSnapshot;
import io.chronik.log.producer.ProducerStates;
import io.chronik.log.producer.StartSnapshot;
import io.chronik.log.repair.LogPrefix;
import io.chronik.log.segment.LogDamaged;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The part of a log whose older records are in the object store (`docs/design/tiered-storage.md`): how much is
/// uploaded, the producers of the batches that are only there, and the return of restored records. Owned by the
/// log's lane.
public final class LogTiering {
    private static final Logger LOG = LoggerFactory.getLogger(LogTiering.class);

    private final SegmentedLog log;
    private final LogContext context;
    private final LogSegments segments;
    private final LogExtent extent;
    private final ProducerStates producers;
    private final SegmentSwaps swaps;
    private final long missedProducersEndOffset;
    private @Nullable Uploaded uploaded;

    LogTiering(
            SegmentedLog log,
            LogContext context,
            LogSegments segments,
            LogExtent extent,
            ProducerStates producers,
            SegmentSwaps swaps,
            long missedProducersEndOffset) {
        this.log = log;
        this.context = context;
        this.segments = segments;
        this.extent = extent;
        this.producers = producers;
        this.swaps = swaps;
        this.missedProducersEndOffset = missedProducersEndOffset;
    }

    /// Whether the topic has `remote.storage.enable=true`.
    public boolean isEnabled() {
        return log.settings().tiering().enabled();
    }

    /// Tells [LocalRetention] how much is in the object store; null if the log is not tiered. A tiered log is not
    /// compacted.
    public void setUploaded(@Nullable Uploaded changed) {
        uploaded = changed;
    }

    @Nullable
    Uploaded uploaded() {
        return uploaded;
    }

    /// Recovery found neither the batches below this offset nor a snapshot of their producers.
    public long missedProducersEndOffset() {
        return missedProducersEndOffset;
    }

    /// What the log knows of its producers from the batches below its start offset.
    public ProducerSnapshot producersAtStart() {
        return producers.before(extent.start());
    }

    /// Takes over the [#producersAtStart()] of another replica, after a restart at that replica's start offset.
    public void adoptProducers(ProducerSnapshot snapshot) {
        Invariant.check(producers.isEmpty() && snapshot.offset() == extent.end(), "producers must fit an empty log");
        producers.adopt(snapshot);
        writeStartSnapshot(snapshot);
        log.requestCheckpoint();
    }

    /// The batches below `startOffset` are no longer repaired, and are about to be deleted.
    void keepProducersBelow(long startOffset) {
        if (uploaded != null && startOffset > 0) writeStartSnapshot(producers.before(startOffset));
    }

    void healStartSnapshot() {
        if (!startSnapshot().covers(extent.start())) keepProducersBelow(extent.start());
    }

    /// A failure must not stop the deletion, which may be what frees a full disk.
    private void writeStartSnapshot(ProducerSnapshot snapshot) {
        try {
            context.directory().create();
            startSnapshot().write(snapshot);
            context.directory().sync();
        } catch (IOException e) {
            context.services().reportFsyncFailure(e);
            LOG.atWarn()
                    .addKeyValue("partition", log.id())
                    .setCause(e)
                    .log(
                            "could not write the producer state; after a crash, a retry of an old batch may be written twice");
        }
    }

    StartSnapshot startSnapshot() {
        return new StartSnapshot(context.files());
    }

    /// Appends the abort markers that the log lacks after a restore or an unclean election has cut it off: one for
    /// each of `open` that has no marker from `fromOffset` on. Reads all batch headers from there.
    public void abortCutTransactions(List<CutTransaction> open, long fromOffset, int leaderEpoch, long nowMs) {
        log.checkWritable();
        try {
            Set<Long> ended = new HashSet<>();
            log.headers().run(fromOffset, (buffer, at) -> {
                if (BatchHeader.isControl(buffer, at)) ended.add(BatchHeader.producerId(buffer, at));
            });
            long stableOffset =
                    open.stream().mapToLong(CutTransaction::firstOffset).min().orElse(fromOffset);
            for (CutTransaction one : open) {
                if (ended.contains(one.producerId())) continue;
                ByteBuffer marker = new EndMarker(one.producerId(), one.producerEpoch(), 0, true)
                        .batch(new EndMarker.Began(one.firstOffset(), stableOffset), nowMs);
                var _ = log.append(AppendDecision.Write.marker(marker), leaderEpoch, nowMs);
            }
        } catch (IOException | LogDamaged e) {
            throw LogFailure.of("search for transaction markers in " + log.id(), e);
        }
    }

    /// The batches below `endOffset` were restored from another log, so a producer with one of their ids starts anew.
    public void setRestoredEnd(long endOffset) {
        producers.eviction().setRestoredEnd(endOffset);
    }

    /// The caller fills the result on a background thread, passes it to [#prepend], and closes it.
    public LogPrefix preparePrefix() {
        return new LogPrefix(log.view(), log.settings());
    }

    /// Durably lowers the start offset to that of `prefix`, but not below `lowestOffset`. Returns false, and changes
    /// nothing, if the prefix no longer fits. The producer state stays as it is.
    public boolean prepend(LogPrefix prefix, long lowestOffset) {
        log.checkWritable();
        long startOffset = Math.max(prefix.baseOffset(), lowestOffset);
        String work = "adding restored records to " + log.id().topicPartition();
        try {
            if (startOffset >= extent.start() || log.isRewriting() || log.view().damaged() || !prefix.fits(log.view()))
                return false;
        } catch (IOException e) {
            throw LogFailure.of(work, e);
        }
        log.compaction().beforePrepending(prefix);
        log.makeDurable();
        healStartSnapshot();
        swaps.prepare(work, () -> prefix.install().ifPresent(segments::prepend));
        extent.onPrepended(prefix, startOffset);
        context.damage().forgetBelow(startOffset);
        swaps.runToEnd(work, this::storeStart, () -> {
            log.compaction().onPrepended(startOffset);
            producers.eviction().admitFormer();
            log.publish();
        });
        return true;
    }

    /// The log must be durable. Recovery takes the higher of the two stored start offsets, so the last write decides.
    private void storeStart() throws IOException {
        OffsetCheckpoints files = OffsetCheckpoints.of(context.files());
        files.writeEpochs(extent.epochs(), extent.end(), CheckpointFile.Sync.BEFORE_RENAME);
        context.directory().sync();
        log.image().checkpoint().write(context.disk(), context.directory(), CheckpointFile.Sync.BEFORE_RENAME);
        context.directory().sync();
        files.writeStart(log.start());
    }
}
