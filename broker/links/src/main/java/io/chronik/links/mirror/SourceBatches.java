package io.chronik.links.mirror;

import io.chronik.admin.record.BatchDecoder;
import io.chronik.log.batch.BatchHeader;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;

/// Finds the batches in a source's response, which nothing has checked yet.
final class SourceBatches {
    private SourceBatches() {}

    /// The complete v2 batches with which `records` begin. A response may end inside a batch.
    static ByteBuffer complete(ByteBuffer records) {
        int at = records.position();
        while (BatchHeader.isWhole(records, at)) at = after(records, at);
        return records.slice(records.position(), at - records.position());
    }

    /// Why `records`, which were fetched at `offset`, begin with no complete v2 batch. Empty if they are merely cut
    /// off.
    static Optional<MirrorFailure> findProblem(ByteBuffer records, long offset) {
        int at = records.position();
        if (records.remaining() <= BatchHeader.MAGIC_AT) return Optional.empty();
        byte magic = records.get(at + BatchHeader.MAGIC_AT);
        boolean old = magic == RecordBatch.MAGIC_VALUE_V0 || magic == RecordBatch.MAGIC_VALUE_V1;
        // Zeros would also read as format v0.
        if (old && BatchHeader.sizeBytes(records, at) > BatchHeader.MAGIC_AT) {
            return Optional.of(MirrorFailure.oldFormat(magic, offset));
        }
        return records.remaining() < BatchHeader.SIZE || BatchHeader.isPlausible(records, at)
                ? Optional.empty()
                : Optional.of(MirrorFailure.corrupt("an invalid batch at offset " + offset, offset));
    }

    /// The position of the batch after the one at `at`.
    static int after(ByteBuffer batches, int at) {
        return at + (int) BatchHeader.sizeBytes(batches, at);
    }

    static ByteBuffer batchAt(ByteBuffer batches, int at) {
        return batches.slice(at, after(batches, at) - at);
    }

    /// The batches that have an offset at or above `offset`.
    static ByteBuffer from(ByteBuffer batches, long offset) {
        int at = 0;
        while (at < batches.limit() && BatchHeader.lastOffset(batches, at) < offset) at = after(batches, at);
        return batches.slice(at, batches.limit() - at);
    }

    /// The highest leader epoch in `batches`, or -1.
    static int lastEpoch(ByteBuffer batches) {
        int epoch = RecordBatch.NO_PARTITION_LEADER_EPOCH;
        for (int at = 0; at < batches.limit(); at = after(batches, at)) {
            epoch = Math.max(epoch, BatchHeader.leaderEpoch(batches, at));
        }
        return epoch;
    }

    /// The records of `batch` from `offset` on, as a batch that starts there. Empty if it has none. Needed for
    /// sources that form their batches anew for each fetch.
    static ByteBuffer rest(ByteBuffer batch, long offset) {
        RecordBatch whole = parse(batch);
        try (MemoryRecordsBuilder rest = MemoryRecords.builder(
                ByteBuffer.allocate(batch.remaining()),
                RecordBatch.MAGIC_VALUE_V2,
                Compression.of(whole.compressionType()).build(),
                whole.timestampType(),
                offset,
                whole.maxTimestamp(),
                whole.producerId(),
                whole.producerEpoch(),
                whole.baseSequence() < 0
                        ? RecordBatch.NO_SEQUENCE
                        : BatchHeader.sequenceAfter(whole.baseSequence(), (int) (offset - whole.baseOffset())),
                whole.isTransactional(),
                whole.partitionLeaderEpoch())) {
            var _ = BatchDecoder.forEach(
                    whole,
                    record -> {
                        if (record.offset() >= offset) rest.appendWithOffset(record.offset(), record);
                        return true;
                    },
                    large -> {
                        if (large >= offset) throw new RecordTooLargeException("offset " + large + " is too large");
                    });
            rest.overrideLastOffset(whole.lastOffset());
            return ByteBuffer.wrap(Utils.toArray(rest.build().buffer()));
        }
    }

    static RecordBatch parse(ByteBuffer batch) {
        return MemoryRecords.readableRecords(batch.duplicate())
                .batches()
                .iterator()
                .next();
    }
}
