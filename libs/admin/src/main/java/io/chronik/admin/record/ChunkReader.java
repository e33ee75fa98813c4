package io.chronik.admin.record;

import io.chronik.protocol.Failure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MutableRecordBatch;

/// Iterates over the records of one fetched chunk in offset order, skipping transaction markers and aborted
/// records.
final class ChunkReader {
    /// After this many decompressed bytes, the rest of the chunk is left for the next read.
    private static final int ENOUGH_BYTES = 4 << 20;

    /// Stands in the place of the offset at which a read stops.
    private static final long GOES_ON = -1;

    private record Wanted(long from, long end, long enoughBytes, Predicate<RecordView> visitor) {}

    private final PartitionSource.Chunk chunk;
    private final ScanStats stats;
    private final Search.Budget budget;
    private final CommittedBatches committed;
    private final BatchDecoder decoder = new BatchDecoder();
    private int unpackedBytes;

    ChunkReader(PartitionSource.Chunk chunk, ScanStats stats, Search.Budget budget) {
        this.chunk = chunk;
        this.stats = stats;
        this.budget = budget;
        committed = new CommittedBatches(chunk.aborted());
    }

    /// The size of the chunk plus that of the most recently decompressed piece.
    long heldBytes() {
        return (long) chunk.batches().sizeInBytes() + unpackedBytes;
    }

    /// Passes the records in `[from, end)` to `visitor` until it returns false. Returns the offset to continue at,
    /// or `end` if the log has no more records.
    long show(long from, long end, Predicate<RecordView> visitor) {
        long next = end;
        int position = chunk.batches().buffer().position();
        long first = Math.max(from, chunk.startOffset());
        Wanted wanted = new Wanted(first, end, stats.bytes + ENOUGH_BYTES, visitor);
        for (MutableRecordBatch any : chunk.batches().batches()) {
            if (!(any instanceof DefaultRecordBatch batch))
                throw new Failure("message formats older than Kafka 0.11 are not supported");
            if (batch.baseOffset() >= end) return end;
            if (stats.bytes >= wanted.enoughBytes) break;
            ByteBuffer stored = chunk.batches().buffer().slice(position, batch.sizeInBytes());
            position += batch.sizeInBytes();
            stats.bytes += batch.sizeInBytes();
            long stop = committed.hasRecords(batch) ? showBatch(batch, stored, wanted) : GOES_ON;
            if (stop != GOES_ON) return stop;
            next = Math.min(end, batch.nextOffset());
        }
        return next;
    }

    private long showBatch(DefaultRecordBatch batch, ByteBuffer stored, Wanted wanted) {
        LongConsumer onTooLarge = offset -> {
            if (offset < wanted.from || offset >= wanted.end) return;
            stats.bytes += BatchDecoder.MAX_RECORD_BYTES;
            stats.tooLarge++;
        };
        try {
            decoder.open(batch, stored, BatchDecoder.MAX_RECORD_BYTES, onTooLarge);
            for (int countedBytes = batch.sizeInBytes(); ; countedBytes = 0) {
                if (!decoder.nextPiece(sizeBytes -> LargeDataException.check(sizeBytes, budget))) return GOES_ON;
                if (batch.isCompressed()) unpackedBytes = decoder.array().length;
                long stop = showPiece(Math.max(0, decoder.unreadBytes() - countedBytes), wanted);
                if (stop != GOES_ON) return stop;
            }
        } catch (IOException e) {
            throw new Failure("cannot decode the batch at offset " + batch.baseOffset(), e);
        } finally {
            decoder.release();
        }
    }

    /// `addedBytes` count only if a record is in the range, or a read that continues in a large batch would never
    /// get past what it has shown before.
    private long showPiece(int addedBytes, Wanted wanted) throws IOException {
        long next = GOES_ON;
        while (decoder.nextInPiece()) {
            if (decoder.offset() >= wanted.end) return wanted.end;
            if (decoder.offset() < wanted.from) continue;
            if (next == GOES_ON) stats.bytes += addedBytes;
            next = decoder.offset() + 1;
            stats.records++;
            if (!wanted.visitor.test(decoder.view())) return next;
        }
        return stats.bytes >= wanted.enoughBytes ? next : GOES_ON;
    }
}
