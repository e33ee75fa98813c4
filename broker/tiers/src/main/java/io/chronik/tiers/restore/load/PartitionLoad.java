package io.chronik.tiers.restore.load;

import io.chronik.base.Cap;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.read.LogView;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.replication.ReplicaLoading;
import io.chronik.replication.append.MirrorResult;
import io.chronik.server.recovery.OffsetRewinds;
import io.chronik.server.recovery.RestoreRepair;
import io.chronik.tiers.backup.point.BackupFailure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Fills the log of a loading leader from its backup. It begins at the log's end, so it resumes after a crash.
public record PartitionLoad(ReplicaLoading partition, int leaderEpoch, RemoteLog copy, BooleanSupplier isWanted) {
    private static final Logger LOG = LoggerFactory.getLogger(PartitionLoad.class);
    private static final Cap REPAIRS_PER_BATCH = Cap.of("tiers.repairs-per-batch", 20, 1);
    private static final long POLL_NS = 5_000_000;

    /// Returns when the whole copy is in the log.
    ///
    /// @throws CancellationException if the leader epoch is over
    public void download(CopyReader reader) {
        long fromOffset = nextOffset();
        if (fromOffset < copy.endOffset()) {
            reader.read(reader.segments(copy, fromOffset), fromOffset, (batches, endOffset) -> {
                append(batches, Math.min(endOffset, copy.endOffset()));
                return endOffset < copy.endOffset();
            });
        }
        append(ByteBuffer.allocate(0), copy.endOffset());
    }

    /// The offset at which the download goes on.
    long nextOffset() {
        return Math.max(log().endOffset(), copy.startOffset());
    }

    long openTransactionCount() {
        return log().producers().stream()
                .filter(producer -> producer.transactionStart() >= 0)
                .count();
    }

    /// Leaves out the offsets up to `endOffset`, of which there must be one for each open transaction.
    void skipTo(long endOffset) {
        if (endOffset < copy.endOffset()) onLane(() -> partition.abortTransactions(leaderEpoch));
        append(ByteBuffer.allocate(0), endOffset);
    }

    /// Appends what an internal topic needs before its coordinator loads it.
    public void repair(ClusterImage image, long nowMs) throws IOException {
        RestoreRepair.Result repair = RestoreRepair.of(
                partition.id().topic(), log(), image, image.tiers().restores()::endOffset, nowMs);
        List<SimpleRecord> records = repair.records();
        for (var part : REPAIRS_PER_BATCH.split(records)) {
            SimpleRecord[] some = part.stream()
                    .map(record -> new SimpleRecord(nowMs, record.key(), record.value()))
                    .toArray(SimpleRecord[]::new);
            long offset = log().endOffset();
            append(MemoryRecords.withRecords(offset, Compression.NONE, some).buffer(), offset + some.length);
        }
        for (OffsetRewinds.RewoundOffset rewound : repair.rewound()) {
            LOG.atInfo()
                    .addKeyValue("group", rewound.group())
                    .addKeyValue("partition", rewound.topic() + "-" + rewound.partition())
                    .addKeyValue("fromOffset", rewound.fromOffset())
                    .addKeyValue("toOffset", rewound.toOffset())
                    .log("moved a group back to the restored end of a partition");
        }
    }

    /// Returns when the log would survive a crash. No other replica has it yet.
    public void complete() {
        while (log().durableEndOffset() < log().endOffset()) {
            if (!isWanted.getAsBoolean()) throw new CancellationException();
            appendOnLane(ByteBuffer.allocate(0), log().endOffset());
            LockSupport.parkNanos(POLL_NS);
        }
        appendOnLane(ByteBuffer.allocate(0), log().endOffset());
    }

    /// One append fills only so large a gap, so it may take several.
    private void append(ByteBuffer batches, long endOffset) {
        while (log().endOffset() < endOffset) {
            appendOnLane(between(batches, nextOffset(), endOffset), endOffset);
        }
    }

    /// The batches that have offsets in [fromOffset, endOffset).
    private static ByteBuffer between(ByteBuffer batches, long fromOffset, long endOffset) {
        int from = batches.position();
        while (BatchHeader.isWhole(batches, from) && BatchHeader.lastOffset(batches, from) < fromOffset)
            from += (int) BatchHeader.sizeBytes(batches, from);
        int to = from;
        while (BatchHeader.isWhole(batches, to) && BatchHeader.baseOffset(batches, to) < endOffset)
            to += (int) BatchHeader.sizeBytes(batches, to);
        if (to < batches.limit() && !BatchHeader.isWhole(batches, to))
            throw new BackupFailure("the backup has an invalid batch before offset " + endOffset);
        return batches.slice(from, to - from);
    }

    private void appendOnLane(ByteBuffer batches, long endOffset) {
        onLane(() -> partition.append(batches, endOffset, leaderEpoch));
    }

    private void onLane(Supplier<MirrorResult> change) {
        if (!isWanted.getAsBoolean()) throw new CancellationException();
        CompletableFuture<MirrorResult> result = new CompletableFuture<>();
        partition.lane().execute(() -> result.complete(change.get()));
        switch (result.join()) {
            case MirrorResult.Done() -> {}
            case MirrorResult.NotMirroring() -> throw new CancellationException();
            case MirrorResult.Invalid(String why) -> throw new BackupFailure("the backup has " + why);
            case MirrorResult.StorageFailed(String message) ->
                throw new BackupFailure("cannot write the log: " + message);
        }
    }

    private LogView log() {
        return partition.view().log();
    }
}
