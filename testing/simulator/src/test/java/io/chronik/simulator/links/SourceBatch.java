package io.chronik.simulator.links;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Predicate;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/// A batch in the source's log. `transaction` is null outside of transactions. A marker has one entry in `records`,
/// and a batch that compaction has emptied has none.
record SourceBatch(
        long baseOffset,
        long lastOffset,
        int leaderEpoch,
        long producerId,
        @Nullable Transaction transaction,
        boolean isMarker,
        List<Entry> records) {
    /// Above every epoch of the local producers and coordinators.
    private static final short PRODUCER_EPOCH = 20;

    private static final int COORDINATOR_EPOCH = 300;

    /// A record. Its timestamp is unique, and its value says the same.
    record Entry(long offset, int key, long timestampMs) {
        String value() {
            return "source " + timestampMs;
        }
    }

    static final class Transaction {
        long markerOffset = Long.MAX_VALUE;
        boolean committed;

        boolean isOpen() {
            return markerOffset == Long.MAX_VALUE;
        }
    }

    SourceBatch keeping(Predicate<Entry> kept) {
        List<Entry> remaining = records.stream().filter(kept).toList();
        return new SourceBatch(baseOffset, lastOffset, leaderEpoch, producerId, transaction, isMarker, remaining);
    }

    boolean isAborted() {
        return transaction != null && !transaction.isOpen() && !transaction.committed;
    }

    /// As Kafka stores it.
    ByteBuffer bytes() {
        short epoch = producerId < 0 ? RecordBatch.NO_PRODUCER_EPOCH : PRODUCER_EPOCH;
        int sequence = producerId < 0 || isMarker ? RecordBatch.NO_SEQUENCE : (int) (baseOffset % 100_000);
        ByteBuffer buffer = ByteBuffer.allocate(256);
        if (records.isEmpty()) {
            DefaultRecordBatch.writeEmptyHeader(
                    buffer,
                    RecordBatch.MAGIC_VALUE_V2,
                    producerId,
                    epoch,
                    sequence,
                    baseOffset,
                    lastOffset,
                    leaderEpoch,
                    TimestampType.CREATE_TIME,
                    1,
                    transaction != null,
                    isMarker);
            return buffer.flip();
        }
        if (isMarker) {
            var marker = new EndTransactionMarker(
                    isAborted() ? ControlRecordType.ABORT : ControlRecordType.COMMIT, COORDINATOR_EPOCH);
            return MemoryRecords.withEndTransactionMarker(
                            baseOffset, records.getFirst().timestampMs, leaderEpoch, producerId, epoch, marker)
                    .buffer();
        }
        try (MemoryRecordsBuilder builder = MemoryRecords.builder(
                buffer,
                RecordBatch.MAGIC_VALUE_V2,
                Compression.NONE,
                TimestampType.CREATE_TIME,
                baseOffset,
                RecordBatch.NO_TIMESTAMP,
                producerId,
                epoch,
                sequence,
                transaction != null,
                leaderEpoch)) {
            for (Entry entry : records) {
                builder.appendWithOffset(
                        entry.offset,
                        entry.timestampMs,
                        new byte[] {(byte) entry.key},
                        entry.value().getBytes(UTF_8));
            }
            builder.overrideLastOffset(lastOffset);
            return builder.build().buffer();
        }
    }
}
