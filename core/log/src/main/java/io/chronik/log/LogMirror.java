package io.chronik.log;

import io.chronik.log.PartitionLog.FollowerAppend;
import io.chronik.log.batch.MirroredProducerIds;
import io.chronik.log.producer.ProducerStates;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The part of a log that takes batches from another cluster or a backup (`docs/design/links.md`). Owned by the
/// log's lane. All appends are the leader's.
public final class LogMirror {
    private static final Logger LOG = LoggerFactory.getLogger(LogMirror.class);

    private final SegmentedLog log;
    private final LogExtent extent;
    private final ProducerStates producers;
    private boolean isEnabled;

    LogMirror(SegmentedLog log, LogExtent extent, ProducerStates producers) {
        this.log = log;
        this.extent = extent;
        this.producers = producers;
    }

    /// While the log is a mirror, `retention.ms` and `retention.bytes` do not apply. It loses only the records below
    /// its start offset, which follows the source's.
    public void setEnabled(boolean enabled) {
        isEnabled = enabled;
        closeDeletedTransactions();
    }

    boolean isEnabled() {
        return isEnabled;
    }

    /// Appends complete batches with their offsets and timestamps, and then fills the log with empty batches up to
    /// `endOffset`. The topic's limits, timestamp type and compression do not apply. The batches are changed in
    /// place.
    ///
    /// It may append only some of the first batches: when it throws `LogFailure`, or at a gap of more than 2^37
    /// offsets. The caller continues from the log's end.
    public FollowerAppend append(ByteBuffer batches, long endOffset, int leaderEpoch, long nowMs) {
        Optional<String> wrong = MirrorAppend.findProblem(batches, extent.end());
        if (wrong.isPresent()) return new FollowerAppend.Rejected(wrong.get());
        beginAppend(leaderEpoch, nowMs).run(batches, endOffset);
        return new FollowerAppend.Appended(extent.end());
    }

    /// Aborts the open transaction of a mirrored producer, at an offset where the source has no batch.
    public void abortInGap(long producerId, int leaderEpoch, long nowMs) {
        beginAppend(leaderEpoch, nowMs).abort(producerId, RecordBatch.NO_TIMESTAMP);
    }

    /// Aborts every open transaction of a mirrored producer, because its marker will never arrive. Returns whether
    /// there was one.
    public boolean abortTransactions(int leaderEpoch, long nowMs) {
        long endOffset = extent.end();
        for (long producerId : producers.mirroredInTransaction()) {
            beginAppend(leaderEpoch, nowMs).abort(producerId, nowMs);
            LOG.atWarn()
                    .addKeyValue("partition", log.id())
                    .addKeyValue("sourceProducerId", MirroredProducerIds.sourceIdOf(producerId))
                    .log("aborted a copied transaction whose outcome is lost");
        }
        return extent.end() > endOffset;
    }

    private MirrorAppend beginAppend(int leaderEpoch, long nowMs) {
        log.checkWritableAsLeader();
        return new MirrorAppend(producers, extent.end(), leaderEpoch, batches -> log.write(batches, null, nowMs));
    }

    /// Closes deleted transactions, but not in a mirror, whose next abort marker must also cover what a replica with a
    /// lower start offset still has.
    void closeDeletedTransactions() {
        if (!isEnabled) producers.closeMirroredBelow(extent.start());
    }
}
