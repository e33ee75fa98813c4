package io.chronik.admin.record;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;

/// A partition of batches that Kafka's own writer has made.
final class MemoryLog implements PartitionSource {
    final List<AbortedTransaction> aborted = new ArrayList<>();
    private final int partition;
    private final TreeMap<Long, MemoryRecords> byLastOffset = new TreeMap<>();
    long start;
    long end;
    long bytesRead;

    MemoryLog(int partition) {
        this.partition = partition;
    }

    MemoryLog add(Compression compression, SimpleRecord... records) {
        return add(MemoryRecords.withRecords(end, compression, records));
    }

    MemoryLog add(MemoryRecords batch) {
        end = batch.batches().iterator().next().nextOffset();
        byLastOffset.put(end - 1, batch);
        return this;
    }

    Search.Page search(String filter, boolean backwards, int limit) {
        return Search.page(
                List.of(new Search.OffsetRange(this, 0, end)),
                new Search.Query(Filter.parse(filter), backwards, limit, 100),
                (_, _) -> true);
    }

    @Override
    public int partition() {
        return partition;
    }

    @Override
    public Chunk read(long offset, int maxBytes) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (MemoryRecords batch : byLastOffset.tailMap(offset).values()) {
            if (bytes.size() > 0 && bytes.size() + batch.sizeInBytes() > maxBytes) break;
            bytes.writeBytes(Utils.toArray(batch.buffer()));
        }
        bytesRead += bytes.size();
        return new Chunk(MemoryRecords.readableRecords(ByteBuffer.wrap(bytes.toByteArray())), aborted, start);
    }
}
