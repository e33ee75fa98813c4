package io.chronik.admin.record;

import io.chronik.admin.Failure;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HashSet;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;

/// The records of a piece of a log, in their order. Ends of transactions and aborted records are left out.
final class ChunkReader {
    /// A small batch may unpack to more than a node's memory.
    static final int MAX_UNPACKED_BYTES = 32 << 20;

    /// After so many unpacked bytes the rest of a piece is left for the next reading.
    private static final int ENOUGH_BYTES = 4 << 20;

    private final PartitionSource.Chunk piece;
    private final ScanStats effort;
    private final Search.Budget budget;
    private final PriorityQueue<AbortedTransaction> ahead =
            new PriorityQueue<>(Comparator.comparingLong(AbortedTransaction::firstOffset));
    private final Set<Long> aborting = new HashSet<>();
    private int unpackedBytes;

    ChunkReader(PartitionSource.Chunk piece, ScanStats effort, Search.Budget budget) {
        this.piece = piece;
        this.effort = effort;
        this.budget = budget;
        ahead.addAll(piece.aborted());
    }

    /// The piece, and the batch that was decompressed last.
    long heldBytes() {
        return (long) piece.batches().sizeInBytes() + unpackedBytes;
    }

    /// Shows those of `[from, end)` for as long as `goOn` says so. Gives the offset to go on at: `end` when the log
    /// has no more.
    long show(long from, long end, Predicate<RecordView> goOn) {
        long next = end;
        int position = piece.batches().buffer().position();
        long enough = effort.bytes + ENOUGH_BYTES;
        long first = Math.max(from, piece.startOffset());
        for (MutableRecordBatch any : piece.batches().batches()) {
            if (!(any instanceof DefaultRecordBatch batch))
                throw new Failure("message formats older than Kafka 0.11 are not supported");
            if (batch.baseOffset() >= end) return end;
            if (effort.bytes >= enough) break;
            ByteBuffer records = isShown(batch) ? unpacked(batch, position) : ByteBuffer.allocate(0);
            position += batch.sizeInBytes();
            effort.bytes += Math.max(batch.sizeInBytes(), records.remaining());
            while (records.hasRemaining()) {
                RecordView record = RecordView.next(records, batch);
                if (record.offset() >= end) return end;
                if (record.offset() < first) continue;
                effort.records++;
                if (!goOn.test(record)) return record.offset() + 1;
            }
            next = Math.min(end, batch.nextOffset());
        }
        return next;
    }

    private boolean isShown(DefaultRecordBatch batch) {
        while (!ahead.isEmpty() && ahead.element().firstOffset() <= batch.lastOffset())
            aborting.add(ahead.remove().producerId());
        if (batch.isControlBatch()) aborting.remove(batch.producerId());
        return !batch.isControlBatch()
                && batch.countOrNull() > 0
                && !(batch.isTransactional() && aborting.contains(batch.producerId()));
    }

    private ByteBuffer unpacked(DefaultRecordBatch batch, int position) {
        if (!batch.isCompressed())
            return piece.batches()
                    .buffer()
                    .slice(position, batch.sizeInBytes())
                    .position(DefaultRecordBatch.RECORD_BATCH_OVERHEAD);
        try (InputStream in = batch.recordInputStream(BufferSupplier.NO_CACHING)) {
            byte[] bytes = read(in);
            unpackedBytes = bytes.length;
            if (bytes.length < MAX_UNPACKED_BYTES) return ByteBuffer.wrap(bytes);
            effort.bytes += bytes.length;
            effort.tooLarge++;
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
