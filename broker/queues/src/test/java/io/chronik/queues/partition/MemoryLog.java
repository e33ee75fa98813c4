package io.chronik.queues.partition;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.log.segment.AbortedTransaction;
import io.chronik.queues.partition.scan.LogRead;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/// A log of real batches, as a `read_committed` reader sees it.
final class MemoryLog {
    static final long START_MS = 1_800_000_000_000L;
    static final String DUE_HEADER = "chronik.due";

    private final TreeMap<Long, ByteBuffer> byLastOffset = new TreeMap<>();
    private final List<AbortedTransaction> aborted = new ArrayList<>();
    long startOffset;
    long endOffset;
    int batchesPerRead = 100;
    long batchesRead;

    static SimpleRecord record(@Nullable String key, @Nullable Object due) {
        Header[] headers = due == null
                ? new Header[0]
                : new Header[] {new RecordHeader(DUE_HEADER, due.toString().getBytes(UTF_8))};
        return new SimpleRecord(START_MS, key == null ? null : key.getBytes(UTF_8), new byte[1], headers);
    }

    static SimpleRecord plain() {
        return record(null, null);
    }

    static SimpleRecord keyed(String key) {
        return record(key, null);
    }

    static SimpleRecord dueIn(long delayMs) {
        return record(null, START_MS + delayMs);
    }

    void append(SimpleRecord... records) {
        add(MemoryRecords.withRecords(endOffset, Compression.NONE, records), records.length);
    }

    /// Appends batches of plain records.
    void appendBatches(int... sizes) {
        for (int size : sizes) {
            SimpleRecord[] records = new SimpleRecord[size];
            Arrays.fill(records, plain());
            append(records);
        }
    }

    /// Appends a batch and its marker.
    void appendTransaction(boolean commit, SimpleRecord... records) {
        long producerId = endOffset;
        if (!commit) aborted.add(new AbortedTransaction(producerId, endOffset));
        add(
                MemoryRecords.withTransactionalRecords(
                        endOffset, Compression.NONE, producerId, (short) 0, 0, 0, records),
                records.length);
        EndTransactionMarker marker =
                new EndTransactionMarker(commit ? ControlRecordType.COMMIT : ControlRecordType.ABORT, 0);
        add(MemoryRecords.withEndTransactionMarker(endOffset, START_MS, 0, producerId, (short) 0, marker), 1);
    }

    /// Removes the batch that ends at `lastOffset`, as compaction does.
    void compact(long lastOffset) {
        byLastOffset.remove(lastOffset);
    }

    /// Appends a batch of `count` offsets of which compaction has left the last record.
    void appendCompacted(int count) {
        var batch =
                MemoryRecords.builder(ByteBuffer.allocate(200), Compression.NONE, TimestampType.CREATE_TIME, endOffset);
        batch.appendWithOffset(endOffset + count - 1, plain());
        add(batch.build(), count);
    }

    LogRead read(long offset) {
        if (offset < startOffset)
            throw new AssertionError("read at " + offset + ", below the log start " + startOffset);
        LogRead.Builder builder = new LogRead.Builder(offset, aborted);
        byLastOffset.tailMap(offset).values().stream().limit(batchesPerRead).forEach(batch -> builder.add(batch, 0));
        LogRead read = builder.build();
        batchesRead += read.batches().size();
        return read.batches().isEmpty() ? new LogRead(offset, endOffset, List.of()) : read;
    }

    private void add(MemoryRecords batch, int count) {
        endOffset += count;
        byLastOffset.put(endOffset - 1, batch.buffer());
    }
}
