package io.chronik.links.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.BatchRewrite;
import java.nio.ByteBuffer;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// A source partition that a test writes, with batches as Kafka stores them. A record's key is the first letter of
/// its value, and its timestamp is from 1970.
final class ScriptedSource {
    static final short PRODUCER_EPOCH = 9;
    static final int COORDINATOR_EPOCH = 40;

    /// By last offset.
    private final NavigableMap<Long, ByteBuffer> batches = new TreeMap<>();

    long startOffset;
    long endOffset;
    int leaderEpoch = 57;
    int maxBytes = 1 << 20;
    boolean throttled;
    private long timestampMs = 1_000;

    void write(String... values) {
        add(MemoryRecords.withRecords(Compression.gzip().build(), records(values)));
    }

    void writeAs(long producerId, String... values) {
        add(MemoryRecords.withIdempotentRecords(Compression.NONE, producerId, PRODUCER_EPOCH, 700, records(values)));
    }

    void writeInTransaction(long producerId, String... values) {
        add(MemoryRecords.withTransactionalRecords(Compression.NONE, producerId, PRODUCER_EPOCH, 0, records(values)));
    }

    void commit(long producerId) {
        end(producerId, ControlRecordType.COMMIT);
    }

    void abort(long producerId) {
        end(producerId, ControlRecordType.ABORT);
    }

    private void end(long producerId, ControlRecordType type) {
        add(MemoryRecords.withEndTransactionMarker(
                timestampMs++, producerId, PRODUCER_EPOCH, new EndTransactionMarker(type, COORDINATOR_EPOCH)));
    }

    private SimpleRecord[] records(String... values) {
        SimpleRecord[] records = new SimpleRecord[values.length];
        for (int i = 0; i < values.length; i++) {
            records[i] = new SimpleRecord(
                    timestampMs++, values[i].substring(0, 1).getBytes(UTF_8), values[i].getBytes(UTF_8));
        }
        return records;
    }

    void add(MemoryRecords records) {
        ByteBuffer batch = records.buffer();
        BatchHeader.assign(batch, endOffset, leaderEpoch);
        endOffset = BatchHeader.lastOffset(batch, 0) + 1;
        batches.put(endOffset - 1, batch);
    }

    /// The stored bytes of the batch that contains `offset`.
    ByteBuffer batchAt(long offset) {
        return batches.tailMap(offset, true).firstEntry().getValue();
    }

    void replace(long lastOffset, ByteBuffer bytes) {
        batches.put(lastOffset, bytes);
    }

    /// Compaction removes the batches that end in [fromOffset, toOffset).
    void remove(long fromOffset, long toOffset) {
        batches.subMap(fromOffset, toOffset).clear();
    }

    /// Compaction keeps only the header.
    void empty(long lastOffset) {
        replace(lastOffset, BatchRewrite.emptied(batchAt(lastOffset)));
    }

    /// An unclean election.
    void truncateTo(long offset) {
        remove(offset, Long.MAX_VALUE);
        endOffset = offset;
        leaderEpoch++;
    }

    /// Like Kafka's, the response has the whole first batch, and is then cut at `maxBytes`.
    SourceFetch fetch(long offset) {
        var found = batches.tailMap(throttled ? Long.MAX_VALUE : offset).values();
        int size = found.stream().mapToInt(ByteBuffer::remaining).sum();
        ByteBuffer bytes = ByteBuffer.allocate(size);
        for (ByteBuffer batch : found) bytes.put(batch.duplicate());
        int firstBytes = found.isEmpty() ? 0 : found.iterator().next().remaining();
        bytes.flip().limit(Math.min(size, Math.max(firstBytes, maxBytes)));
        return new SourceFetch(
                offset, MemoryRecords.readableRecords(bytes), endOffset, startOffset, size == 0 && !throttled);
    }
}
