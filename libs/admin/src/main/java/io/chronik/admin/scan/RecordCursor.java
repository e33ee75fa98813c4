package io.chronik.admin.scan;

import static java.util.Objects.requireNonNull;

import io.chronik.admin.Failure;
import io.chronik.admin.record.BatchPieces;
import io.chronik.admin.record.CommittedBatches;
import io.chronik.admin.record.PartitionSource;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.LongConsumer;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;

/// Iterates over the committed records of one fetch response, without copying them or allocating for each. The
/// accessors describe the record at which [#next] last stopped. Not thread-safe.
public final class RecordCursor {
    /// A query has a process of its own, and cannot leave a record out.
    private static final int MAX_RECORD_BYTES = 4 * BatchPieces.MAX_RECORD_BYTES;

    private final String topic;
    private final OffsetRange range;
    private final ByteBuffer fetched;
    private final Iterator<MutableRecordBatch> batches;
    private final CommittedBatches committed;
    private final long nextOffset;
    private final long fetchedOffsets;
    private int batchPosition;
    private @Nullable LongConsumer onSkipped;
    private @Nullable BatchPieces pieces;

    private ByteBuffer records = ByteBuffer.allocate(0);
    private long baseOffset;
    private long baseTimestampMs;
    private boolean hasAppendTime;

    private long offset;
    private long timestampMs;
    private int keyStart;
    private int keyLength;
    private int valueStart;
    private int valueLength;
    private int headersStart;

    /// `chunk` was read at the start of `range`, and is empty only if the log has no records from there on.
    public RecordCursor(String topic, OffsetRange range, PartitionSource.Chunk chunk) {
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

    /// Makes [#next] pass over records that exceed [BatchPieces#MAX_RECORD_BYTES], and report their offsets.
    public void skipLargeRecords(LongConsumer listener) {
        onSkipped = listener;
    }

    /// Where the next read continues, once all records of this one have been seen.
    public long nextOffset() {
        return nextOffset;
    }

    /// The bytes that were fetched.
    public int sizeBytes() {
        return fetched.remaining();
    }

    /// The leader epoch of the first fetched batch that ends at or after `offset`, or -1 if there is none.
    public int leaderEpochAt(long offset) {
        for (MutableRecordBatch batch : MemoryRecords.readableRecords(fetched).batches()) {
            if (batch.lastOffset() >= offset) return batch.partitionLeaderEpoch();
        }
        return -1;
    }

    /// Whether compaction has removed records from the batches that were fetched, or between them.
    public boolean hasGaps() {
        long expected = range.start();
        for (MutableRecordBatch batch : MemoryRecords.readableRecords(fetched).batches()) {
            Integer count = batch.countOrNull();
            if (batch.baseOffset() > expected || (count != null && count < batch.nextOffset() - batch.baseOffset()))
                return true;
            expected = batch.nextOffset();
        }
        return expected < nextOffset;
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
        do {
            while (!records.hasRemaining()) {
                if (!nextPiece() && !nextBatch()) return false;
            }
            readRecord();
        } while (offset < range.start());
        return offset < range.end();
    }

    public long offset() {
        return offset;
    }

    /// -1 if the record has no timestamp.
    public long timestampMs() {
        return timestampMs;
    }

    /// The array that holds the key and the value. It is never changed, so it stays valid after [#next].
    public byte[] array() {
        return records.array();
    }

    public int keyStart() {
        return keyStart;
    }

    /// -1 for a null key.
    public int keyLength() {
        return keyLength;
    }

    public int valueStart() {
        return valueStart;
    }

    /// -1 for a tombstone.
    public int valueLength() {
        return valueLength;
    }

    public @Nullable ByteBuffer key() {
        return keyLength < 0
                ? null
                : ByteBuffer.wrap(array(), keyStart, keyLength).slice();
    }

    public @Nullable ByteBuffer value() {
        return valueLength < 0
                ? null
                : ByteBuffer.wrap(array(), valueStart, valueLength).slice();
    }

    public boolean hasHeaders() {
        return array()[headersStart] != 0;
    }

    public List<Header> headers() {
        if (!hasHeaders()) return List.of();
        ByteBuffer in = ByteBuffer.wrap(array()).position(headersStart);
        List<Header> headers = new ArrayList<>();
        for (int left = ByteUtils.readVarint(in); left > 0; left--)
            headers.add(new RecordHeader(requireNonNull(field(in)), field(in)));
        return headers;
    }

    private static @Nullable ByteBuffer field(ByteBuffer in) {
        int length = ByteUtils.readVarint(in);
        if (length < 0) return null;
        ByteBuffer field = in.slice(in.position(), length);
        in.position(in.position() + length);
        return field;
    }

    private void readRecord() {
        int end = ByteUtils.readVarint(records) + records.position();
        records.get(); // The attributes are unused.
        long timestampDelta = ByteUtils.readVarlong(records);
        timestampMs = hasAppendTime ? baseTimestampMs : baseTimestampMs + timestampDelta;
        offset = baseOffset + ByteUtils.readVarint(records);
        keyLength = ByteUtils.readVarint(records);
        keyStart = skip(keyLength);
        valueLength = ByteUtils.readVarint(records);
        valueStart = skip(valueLength);
        headersStart = skip(0);
        records.position(end);
    }

    /// Returns where the skipped bytes start in the array.
    private int skip(int length) {
        int position = records.position();
        if (length > 0) records.position(position + length);
        return records.arrayOffset() + position;
    }

    private boolean nextBatch() {
        if (!batches.hasNext()) return false;
        MutableRecordBatch any = batches.next();
        if (any.baseOffset() >= range.end()) return false;
        baseOffset = any.baseOffset();
        if (!(any instanceof DefaultRecordBatch batch)) throw unreadable("its format is older than Kafka 0.11", null);
        if (!batch.isValid()) throw unreadable("its checksum is wrong", null);
        if (committed.hasRecords(batch)) {
            hasAppendTime = batch.timestampType() == TimestampType.LOG_APPEND_TIME;
            baseTimestampMs = hasAppendTime ? batch.maxTimestamp() : batch.baseTimestamp();
            int maxBytes = onSkipped == null ? MAX_RECORD_BYTES : BatchPieces.MAX_RECORD_BYTES;
            if (batch.isCompressed()) pieces = new BatchPieces(batch, maxBytes, this::onTooLarge);
            else
                records = fetched.slice(batchPosition, batch.sizeInBytes())
                        .position(DefaultRecordBatch.RECORD_BATCH_OVERHEAD);
        }
        batchPosition += batch.sizeInBytes();
        return true;
    }

    private boolean nextPiece() {
        if (pieces == null) return false;
        try {
            records = pieces.next(_ -> {});
        } catch (IOException e) {
            throw unreadable("it cannot be decompressed", e);
        }
        return records.hasRemaining();
    }

    private void onTooLarge(long largeOffset) {
        if (largeOffset < range.start() || largeOffset >= range.end()) return;
        if (onSkipped == null)
            throw unreadable(
                    "its record " + largeOffset + " decompresses to more than " + (MAX_RECORD_BYTES >> 20) + " MiB",
                    null);
        onSkipped.accept(largeOffset);
    }

    private Failure unreadable(String reason, @Nullable Throwable cause) {
        return new Failure(
                "Cannot read the batch at offset " + baseOffset + " of " + topic + "-" + range.partition() + ": "
                        + reason + ".",
                cause);
    }
}
