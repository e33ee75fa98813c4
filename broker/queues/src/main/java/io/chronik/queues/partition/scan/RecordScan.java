package io.chronik.queues.partition.scan;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.RecordCursor.Caps;
import io.chronik.log.batch.RecordReader;
import io.chronik.log.batch.RecordReader.UnreadableBatchException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the key hash and the due time of each record in a batch. It decompresses through a small window, so its
/// memory does not depend on the size of the batch or its records.
///
/// @param headerNames that of the due time, or none
public record RecordScan(boolean readsKeys, List<ByteBuffer> headerNames, long maxDelayMs, DueForms forms) {
    /// The hash of a record without a key, or of any record if keys are not read.
    public static final long NO_KEY = 0;

    /// Keys that agree in so many bytes count as one key.
    public static final int HASHED_KEY_BYTES = 16 * 1024;

    public interface Visitor {
        /// Returns whether to go on.
        ///
        /// @param dueMs a result of [DueTime]
        boolean visit(long offset, long keyHash, long dueMs);

        /// Follows a visit that has gone on, if the record's due time looks like seconds and was accepted.
        default void onSeconds(long offset) {}
    }

    public static RecordScan ofKeys() {
        return new RecordScan(true, List.of(), -1, DueForms.STRICT);
    }

    /// @param maxDelayMs negative if unlimited
    public static RecordScan ofDueTimes(String header, long maxDelayMs, DueForms forms, boolean withKeys) {
        return new RecordScan(withKeys, List.of(ByteBuffer.wrap(header.getBytes(UTF_8))), maxDelayMs, forms);
    }

    /// Visits the records of a deliverable batch from `firstOffset` on. If the batch is corrupt, its remaining offsets
    /// have neither a key nor a due time: they are delivered, and the consumer reports the corruption.
    ///
    /// @return the offset at which the visitor stopped, or the one after the batch
    public long scan(LogRead.Batch batch, long firstOffset, Visitor visitor) {
        ByteBuffer bytes = batch.bytes().slice(batch.at(), batch.sizeBytes());
        long next = Math.max(firstOffset, batch.baseOffset());
        try (RecordReader reader = RecordReader.over(bytes, Caps.NONE, readsKeys ? HASHED_KEY_BYTES : 0, headerNames)) {
            for (int left = BatchHeader.recordCount(bytes, 0); left > 0; left--) {
                reader.next();
                long offset = batch.baseOffset() + reader.offsetDelta();
                if (offset < next || offset > batch.lastOffset()) continue;
                long keyHash = readsKeys ? hash(reader.key().bytes()) : NO_KEY;
                long parsed = headerNames.isEmpty()
                        ? DueTime.NONE
                        : DueTime.parse(reader.header(0).bytes(), forms);
                long dueMs = dueMs(parsed, reader, bytes);
                if (!visitor.visit(offset, keyHash, dueMs)) return offset;
                if (dueMs >= 0 && forms != DueForms.STRICT && DueTime.looksLikeSeconds(parsed))
                    visitor.onSeconds(offset);
                next = offset + 1;
            }
        } catch (UnreadableBatchException corrupt) {
            for (; next <= batch.lastOffset(); next++) {
                if (!visitor.visit(next, NO_KEY, DueTime.NONE)) return next;
            }
        }
        return batch.lastOffset() + 1;
    }

    private long dueMs(long parsed, RecordReader reader, ByteBuffer batch) {
        if (parsed < 0) return parsed;
        return DueTime.limit(DueTime.inMillis(parsed, forms), timestampMs(reader, batch), maxDelayMs);
    }

    /// The timestamp of the reader's current record.
    public static long timestampMs(RecordReader reader, ByteBuffer batch) {
        return BatchHeader.isLogAppendTime(batch, 0)
                ? BatchHeader.maxTimestamp(batch, 0)
                : BatchHeader.baseTimestamp(batch, 0) + reader.timestampDelta();
    }

    /// FNV-1a with 64 bits. The hash is stored, so it must not change. Keys that collide share one order.
    public static long hash(@Nullable ByteBuffer key) {
        if (key == null) return NO_KEY;
        long hash = 0xcbf29ce484222325L;
        int end = key.position() + Math.min(key.remaining(), HASHED_KEY_BYTES);
        for (int at = key.position(); at < end; at++) hash = (hash ^ (key.get(at) & 0xff)) * 0x100000001b3L;
        return hash == NO_KEY ? 1 : hash;
    }
}
