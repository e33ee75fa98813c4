package io.chronik.admin.redrive;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.CorruptRecordException;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecord;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteUtils;

/// Reads the records of a batch one at a time, each into a buffer of its own. A small compressed batch can hold a
/// record that is larger than the heap, so the size is checked first.
public final class BatchRecords {
    /// The largest record that is decompressed.
    public static final int MAX_RECORD_BYTES = 32 << 20;

    /// A record's attributes, timestamp delta and offset delta.
    private static final int PREFIX_BYTES = 1 + 10 + 5;

    private BatchRecords() {}

    /// Passes the records to `visitor` until it returns false, and the offsets of those that are too large to
    /// `onTooLarge`. Returns whether the end of the batch was reached. A control batch has no records.
    ///
    /// @throws CorruptRecordException if the batch cannot be read
    public static boolean forEach(RecordBatch any, Predicate<Record> visitor, LongConsumer onTooLarge) {
        if (!(any instanceof DefaultRecordBatch batch) || batch.isControlBatch() || batch.countOrNull() == 0)
            return true;
        int maxBytes = Math.max(MAX_RECORD_BYTES, batch.sizeInBytes());
        try (InputStream in = new BufferedInputStream(batch.recordInputStream(BufferSupplier.NO_CACHING))) {
            for (int left = batch.countOrNull(); left > 0; left--) {
                int sizeBytes = ByteUtils.readVarint(in);
                if (sizeBytes > maxBytes) onTooLarge.accept(batch.baseOffset() + skip(in, sizeBytes));
                else if (!visitor.test(read(in, sizeBytes, batch))) return false;
            }
            return true;
        } catch (IOException | KafkaException | IllegalArgumentException e) {
            throw new CorruptRecordException("the batch at offset " + batch.baseOffset() + " is corrupt", e);
        }
    }

    private static Record read(InputStream in, int sizeBytes, DefaultRecordBatch batch) throws IOException {
        ByteBuffer record = ByteBuffer.allocate(ByteUtils.sizeOfVarint(sizeBytes) + sizeBytes);
        ByteUtils.writeVarint(sizeBytes, record);
        if (sizeBytes < 0 || in.readNBytes(record.array(), record.position(), sizeBytes) < sizeBytes)
            throw new IOException("a record is incomplete");
        Long appendTimeMs = batch.timestampType() == TimestampType.LOG_APPEND_TIME ? batch.maxTimestamp() : null;
        return DefaultRecord.readFrom(
                record.clear(), batch.baseOffset(), batch.baseTimestamp(), batch.baseSequence(), appendTimeMs);
    }

    /// Returns the record's offset delta.
    private static int skip(InputStream in, int sizeBytes) throws IOException {
        ByteBuffer prefix = ByteBuffer.wrap(in.readNBytes(PREFIX_BYTES));
        in.skipNBytes(sizeBytes - PREFIX_BYTES);
        ByteUtils.readVarlong(prefix.position(1));
        return ByteUtils.readVarint(prefix);
    }
}
