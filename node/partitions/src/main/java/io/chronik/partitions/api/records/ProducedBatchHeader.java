package io.chronik.partitions.api.records;

import java.nio.ByteBuffer;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;

/// Reads header fields of a produced batch before the log has validated it. A truncated batch, or one in an older
/// format, reads as having no attributes; the log rejects it later.
record ProducedBatchHeader(ByteBuffer records) {
    private static final int ATTRIBUTES_AT = DefaultRecordBatch.CRC_OFFSET + Integer.BYTES;
    private static final int PRODUCER_ID_AT = 43;
    private static final int PRODUCER_EPOCH_AT = PRODUCER_ID_AT + Long.BYTES;
    private static final int COMPRESSION_MASK = 0x07;
    private static final int TRANSACTIONAL_FLAG = 0x10;

    private boolean isWhole() {
        if (records.remaining() < DefaultRecordBatch.RECORD_BATCH_OVERHEAD) return false;
        int start = records.position();
        int sizeBytes = records.getInt(start + Records.SIZE_OFFSET);
        return sizeBytes <= records.remaining() - Records.LOG_OVERHEAD
                && records.get(start + Records.MAGIC_OFFSET) == RecordBatch.MAGIC_VALUE_V2;
    }

    private int attributes() {
        return isWhole() ? records.getShort(records.position() + ATTRIBUTES_AT) : 0;
    }

    boolean isZstd() {
        return (attributes() & COMPRESSION_MASK) == CompressionType.ZSTD.id;
    }

    boolean isTransactional() {
        return (attributes() & TRANSACTIONAL_FLAG) != 0;
    }

    boolean hasProducerId() {
        return isWhole() && producerId() >= 0;
    }

    /// Valid only if [#isTransactional] or [#hasProducerId].
    long producerId() {
        return records.getLong(records.position() + PRODUCER_ID_AT);
    }

    short producerEpoch() {
        return records.getShort(records.position() + PRODUCER_EPOCH_AT);
    }
}
