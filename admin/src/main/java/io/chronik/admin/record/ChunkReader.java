package io.chronik.admin.record;

import io.chronik.admin.Failure;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.util.function.Predicate;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;

/// Iterates over the records of one fetched chunk in offset order, skipping transaction markers and aborted
/// records.
final class ChunkReader {
    /// A small batch may decompress to more than a node's memory, so larger ones are skipped.
    static final int MAX_UNPACKED_BYTES = 32 << 20;

    /// After this many decompressed bytes, the rest of the chunk is left for the next read.
    private static final int ENOUGH_BYTES = 4 << 20;

    private final PartitionSource.Chunk chunk;
    private final ScanStats stats;
    private final Search.Budget budget;
    private final CommittedBatches committed;
    private int unpackedBytes;

    ChunkReader(PartitionSource.Chunk chunk, ScanStats stats, Search.Budget budget) {
        this.chunk = chunk;
        this.stats = stats;
        this.budget = budget;
        committed = new CommittedBatches(chunk.aborted());
    }

    /// The size of the chunk plus that of the most recently decompressed batch.
    long heldBytes() {
        return (long) chunk.batches().sizeInBytes() + unpackedBytes;
    }

    /// Passes the records in `[from, end)` to `visitor` until it returns false. Returns the offset to continue at,
    /// or `end` if the log has no more records.
    long show(long from, long end, Predicate<RecordView> visitor) {
        long next = end;
        int position = chunk.batches().buffer().position();
        long enough = stats.bytes + ENOUGH_BYTES;
        long first = Math.max(from, chunk.startOffset());
        for (MutableRecordBatch any : chunk.batches().batches()) {
            if (!(any instanceof DefaultRecordBatch batch))
                throw new Failure("message formats older than Kafka 0.11 are not supported");
            if (batch.baseOffset() >= end) return end;
            if (stats.bytes >= enough) break;
            ByteBuffer records = committed.hasRecords(batch) ? unpacked(batch, position) : ByteBuffer.allocate(0);
            position += batch.sizeInBytes();
            stats.bytes += Math.max(batch.sizeInBytes(), records.remaining());
            while (records.hasRemaining()) {
                RecordView record = RecordView.next(records, batch);
                if (record.offset() >= end) return end;
                if (record.offset() < first) continue;
                stats.records++;
                if (!visitor.test(record)) return record.offset() + 1;
            }
            next = Math.min(end, batch.nextOffset());
        }
        return next;
    }

    private ByteBuffer unpacked(DefaultRecordBatch batch, int position) {
        if (!batch.isCompressed())
            return chunk.batches()
                    .buffer()
                    .slice(position, batch.sizeInBytes())
                    .position(DefaultRecordBatch.RECORD_BATCH_OVERHEAD);
        try (InputStream in = batch.recordInputStream(BufferSupplier.NO_CACHING)) {
            byte[] bytes = read(in);
            unpackedBytes = bytes.length;
            if (bytes.length < MAX_UNPACKED_BYTES) return ByteBuffer.wrap(bytes);
            stats.bytes += bytes.length;
            stats.tooLarge++;
            return ByteBuffer.allocate(0);
        } catch (IOException e) {
            throw new Failure("cannot decompress the batch at offset " + batch.baseOffset(), e);
        }
    }

    private byte[] read(InputStream in) throws IOException {
        byte[] start = in.readNBytes(Search.SMALL_BYTES + 1);
        if (start.length <= Search.SMALL_BYTES) return start;
        LargeDataException.check(start.length, budget);
        return new SequenceInputStream(new ByteArrayInputStream(start), in).readNBytes(MAX_UNPACKED_BYTES);
    }
}
