package io.chronik.queues.redrive;

import static java.util.Objects.requireNonNull;

import io.chronik.queues.partition.AcquiredRange;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecord;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// Encodes redriven records for a ShareFetch response. Their offsets are scattered, so each is a batch of its own.
final class DeliveryBatches {
    private DeliveryBatches() {}

    static int sizeBytes(SimpleRecord content) {
        return DefaultRecordBatch.RECORD_BATCH_OVERHEAD
                + DefaultRecord.sizeInBytes(0, 0, content.key(), content.value(), content.headers());
    }

    /// Takes the content out of `acquired`, which are in offset order.
    static Redriven.Delivery take(Collection<RedrivenRecord> acquired) {
        ByteBuffer batches = ByteBuffer.allocate(acquired.stream()
                .mapToInt(record -> sizeBytes(requireNonNull(record.content)))
                .sum());
        List<AcquiredRange> ranges = new ArrayList<>();
        for (RedrivenRecord record : acquired) {
            try (var batch =
                    MemoryRecords.builder(batches, Compression.NONE, TimestampType.CREATE_TIME, record.offset)) {
                batch.append(requireNonNull(record.content));
            }
            record.content = null;
            AcquiredRange last = ranges.isEmpty() ? null : ranges.getLast();
            boolean continues = last != null
                    && last.lastOffset() + 1 == record.offset
                    && last.deliveryCount() == record.deliveryCount;
            long firstOffset = continues ? ranges.removeLast().firstOffset() : record.offset;
            ranges.add(new AcquiredRange(firstOffset, record.offset, record.deliveryCount));
        }
        return new Redriven.Delivery(MemoryRecords.readableRecords(batches.flip()), ranges);
    }
}
