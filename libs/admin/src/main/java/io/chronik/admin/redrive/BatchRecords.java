package io.chronik.admin.redrive;

import io.chronik.admin.record.BatchPieces;
import java.io.IOException;
import java.nio.BufferUnderflowException;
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
import org.apache.kafka.common.utils.internals.ByteUtils;

/// Reads the records of a batch one at a time, each into a buffer of its own.
public final class BatchRecords {
    private BatchRecords() {}

    /// Passes the records to `visitor` until it returns false, and the offsets of those that are too large to
    /// `onTooLarge`. Returns whether the end of the batch was reached. A control batch has no records.
    ///
    /// @throws CorruptRecordException if the batch cannot be read
    public static boolean forEach(RecordBatch any, Predicate<Record> visitor, LongConsumer onTooLarge) {
        if (!(any instanceof DefaultRecordBatch batch) || batch.isControlBatch() || batch.countOrNull() == 0)
            return true;
        int maxBytes = Math.max(BatchPieces.MAX_RECORD_BYTES, batch.sizeInBytes());
        try (var pieces = new BatchPieces(batch, maxBytes, onTooLarge)) {
            for (ByteBuffer piece; (piece = pieces.next(_ -> {})).hasRemaining(); ) {
                while (piece.hasRemaining()) if (!visitor.test(read(piece, batch))) return false;
            }
            return true;
        } catch (IOException
                | KafkaException
                | IllegalArgumentException
                | IndexOutOfBoundsException
                | BufferUnderflowException e) {
            throw new CorruptRecordException("the batch at offset " + batch.baseOffset() + " is corrupt", e);
        }
    }

    private static Record read(ByteBuffer piece, DefaultRecordBatch batch) {
        int start = piece.position();
        int end = ByteUtils.readVarint(piece) + piece.position();
        piece.position(end);
        ByteBuffer record = piece.slice(start, end - start);
        if (end - start < piece.capacity())
            record = ByteBuffer.allocate(end - start).put(record).flip();
        Long appendTimeMs = batch.timestampType() == TimestampType.LOG_APPEND_TIME ? batch.maxTimestamp() : null;
        return DefaultRecord.readFrom(
                record, batch.baseOffset(), batch.baseTimestamp(), batch.baseSequence(), appendTimeMs);
    }
}
