package io.chronik.admin.scan;

import io.chronik.admin.record.BatchDecoder;
import io.chronik.admin.record.CommittedBatches;
import io.chronik.admin.record.PartitionSource;
import io.chronik.protocol.Failure;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.jspecify.annotations.Nullable;

/// Iterates over the committed records of one fetch response. The accessors describe the record at which [#next] last
/// stopped. Not thread-safe.
public final class CommittedRecords extends BatchDecoder {
    private final String topic;
    private final PartitionRange range;
    private final ByteBuffer fetched;
    private final Iterator<MutableRecordBatch> batches;
    private final CommittedBatches committed;
    private final long nextOffset;
    private final long fetchedOffsets;
    private int batchPosition;
    private long batchOffset;
    private @Nullable LongConsumer onSkipped;
    private IntConsumer beforeLarge = _ -> {};

    /// `chunk` was read at the start of `range`, and is empty only if the log has no records from there on.
    public CommittedRecords(String topic, PartitionRange range, PartitionSource.Chunk chunk) {
        this.topic = topic;
        this.range = range;
        fetched = chunk.batches().buffer();
        batchPosition = fetched.position();
        batches = chunk.batches().batches().iterator();
        committed = new CommittedBatches(chunk.aborted());
        long end = range.end();
        long first = Long.MAX_VALUE;
        for (MutableRecordBatch batch : chunk.batches().batches()) {
            first = Math.min(first, batch.baseOffset());
            end = batch.nextOffset();
        }
        nextOffset = Math.min(range.end(), end);
        fetchedOffsets = Math.max(0, end - first);
    }

    /// Makes [#next] pass over records that exceed [BatchDecoder#MAX_RECORD_BYTES], and report their offsets.
    public void skipLargeRecords(LongConsumer listener) {
        onSkipped = listener;
    }

    /// `listener` gets the size of each large record before it is decompressed.
    void beforeLargeRecord(IntConsumer listener) {
        beforeLarge = listener;
    }

    /// Where the next read continues, once all records of this one have been seen.
    public long nextOffset() {
        return nextOffset;
    }

    /// The bytes that were fetched.
    public int sizeBytes() {
        return fetched.remaining();
    }

    /// Whether a transaction has written one of the fetched batches.
    public boolean hasTransactions() {
        for (MutableRecordBatch batch : MemoryRecords.readableRecords(fetched).batches()) {
            if (batch.isTransactional()) return true;
        }
        return false;
    }

    /// How many offsets the fetched bytes cover, including those outside the range.
    public long fetchedOffsets() {
        return fetchedOffsets;
    }

    public int partition() {
        return range.partition();
    }

    /// Moves to the next record in the range, and returns false if there is none.
    ///
    /// @throws Failure if a batch is corrupt, or a record too large
    public boolean next() {
        try {
            do {
                while (!nextInPiece()) {
                    if (!nextPiece(beforeLarge) && !nextBatch()) return false;
                }
            } while (offset() < range.start());
            return offset() < range.end();
        } catch (IOException e) {
            throw unreadable("it cannot be decoded", e);
        }
    }

    private boolean nextBatch() {
        if (!batches.hasNext()) return false;
        MutableRecordBatch any = batches.next();
        if (any.baseOffset() >= range.end()) return false;
        batchOffset = any.baseOffset();
        if (!(any instanceof DefaultRecordBatch batch)) throw unreadable("its format is older than Kafka 0.11", null);
        if (!batch.isValid()) throw unreadable("its checksum is wrong", null);
        if (committed.hasRecords(batch)) {
            int maxBytes = onSkipped == null ? MAX_QUERY_RECORD_BYTES : MAX_RECORD_BYTES;
            open(batch, fetched.slice(batchPosition, batch.sizeInBytes()), maxBytes, this::onTooLarge);
        }
        batchPosition += batch.sizeInBytes();
        return true;
    }

    private void onTooLarge(long largeOffset) {
        if (largeOffset < range.start() || largeOffset >= range.end()) return;
        if (onSkipped == null)
            throw unreadable(
                    "its record " + largeOffset + " decompresses to more than " + (MAX_QUERY_RECORD_BYTES >> 20)
                            + " MiB",
                    null);
        onSkipped.accept(largeOffset);
    }

    private Failure unreadable(String reason, @Nullable Throwable cause) {
        return new Failure(
                "Cannot read the batch at offset " + batchOffset + " of " + topic + "-" + range.partition() + ": "
                        + reason + ".",
                cause);
    }
}
