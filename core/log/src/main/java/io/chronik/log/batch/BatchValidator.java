package io.chronik.log.batch;

import io.chronik.log.batch.AppendResult.RecordError;
import io.chronik.log.batch.AppendResult.Rejected;
import io.chronik.log.batch.RecordCursor.Caps;
import io.chronik.log.batch.RecordCursor.MalformedRecords;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogSettings.MessageSettings;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;

/// Validates a client's records for one partition. They must be exactly one well-formed v2 batch (Produce v3 and
/// later), or they are rejected with the error that Kafka returns. Invalid records are reported individually
/// (KIP-467). Stateless.
public final class BatchValidator {
    private static final int MAX_RECORD_ERRORS = 100;

    /// The limit on a batch's decompressed size. Record contents are skipped, not stored, so this bounds validation
    /// time to a second or two.
    private static final long BATCH_CAP_BYTES = 1L << 31;

    /// The limit is `max.message.bytes` if that is larger.
    private static final int SNAPPY_BLOCK_CAP_BYTES = 64 << 20;

    private BatchValidator() {}

    public sealed interface Verdict {
        /// `batch` is exactly one batch without assigned offsets or leader epoch. `logAppendTimeMs` is -1 for
        /// CreateTime.
        record Accepted(ByteBuffer batch, long logAppendTimeMs, TimeSpan times) implements Verdict {}

        record Invalid(Rejected rejection) implements Verdict {}
    }

    /// Validates the batch and sets its timestamp fields in place. A rejected batch is left unchanged.
    public static Verdict validate(ByteBuffer records, LogSettings settings, long nowMs) {
        Optional<Rejected> problem = frameProblem(records, settings).or(() -> headerProblem(records));
        if (problem.isPresent()) return new Verdict.Invalid(problem.get());
        return new Walk(records, settings, nowMs).verdict();
    }

    static Caps caps(LogSettings settings) {
        return new Caps(
                settings.message().maxDecompressedBytes(),
                BATCH_CAP_BYTES,
                Math.max(SNAPPY_BLOCK_CAP_BYTES, settings.message().maxBytes()));
    }

    /// Checks that there is exactly one complete batch with the right magic, size and CRC.
    private static Optional<Rejected> frameProblem(ByteBuffer records, LogSettings settings) {
        int at = records.position();
        int available = records.remaining();
        if (available <= BatchHeader.MAGIC_AT) return invalid("no record batch");
        byte magic = BatchHeader.magic(records, at);
        if (magic < 0 || magic > BatchHeader.CURRENT_MAGIC) return corrupt("unknown magic " + magic);
        if (magic < BatchHeader.CURRENT_MAGIC) return invalid("record batches of magic " + magic + " are not accepted");
        long size = BatchHeader.sizeBytes(records, at);
        if (size < BatchHeader.SIZE) return corrupt("batch length too small");
        if (size > available) return invalid("batch cut short: " + size + " bytes declared, " + available + " sent");
        if (size < available && holdsAnotherBatch(records, at + (int) size)) return invalid("more than one batch");
        Optional<Rejected> tooLarge = sizeProblem(size, settings);
        if (tooLarge.isPresent()) return tooLarge;
        if (!BatchHeader.hasValidCrc(records, at)) return corrupt("checksum differs");
        return size < available ? invalid("bytes after the batch") : Optional.empty();
    }

    private static Optional<Rejected> sizeProblem(long size, LogSettings settings) {
        if (size > settings.message().maxBytes()) {
            return rejected(
                    Errors.MESSAGE_TOO_LARGE,
                    "a batch of " + size + " bytes is more than max.message.bytes allows ("
                            + settings.message().maxBytes() + ")");
        }
        if (size > settings.segment().bytes()) {
            return rejected(
                    Errors.RECORD_LIST_TOO_LARGE,
                    "a batch of " + size + " bytes is more than segment.bytes allows ("
                            + settings.segment().bytes() + ")");
        }
        return Optional.empty();
    }

    private static boolean holdsAnotherBatch(ByteBuffer records, int at) {
        return records.limit() - at > BatchHeader.MAGIC_AT
                && BatchHeader.sizeBytes(records, at) <= records.limit() - at
                && BatchHeader.sizeBytes(records, at) > BatchHeader.MAGIC_AT;
    }

    private static Optional<Rejected> headerProblem(ByteBuffer records) {
        int at = records.position();
        int count = BatchHeader.recordCount(records, at);
        if (BatchHeader.baseOffset(records, at) != 0) return invalid("base offset must be 0");
        if (count <= 0) return invalid("record count " + count);
        if (count != BatchHeader.lastOffsetDelta(records, at) + 1L) return invalid("record count differs from offsets");
        if (BatchHeader.isControl(records, at)) return invalid("clients may not write control records");
        if (BatchHeader.isTransactional(records, at) && !BatchHeader.hasProducerId(records, at)) {
            return invalid("a transactional batch without a producer id");
        }
        if (BatchHeader.hasProducerId(records, at)) {
            if (BatchHeader.baseSequence(records, at) < 0) return invalid("producer id without a sequence");
            short epoch = BatchHeader.producerEpoch(records, at);
            if (epoch < 0) return rejected(Errors.INVALID_PRODUCER_EPOCH, "producer epoch " + epoch);
        }
        return Optional.empty();
    }

    /// One pass over the records of a batch with a valid header.
    private static final class Walk {
        private static final int NONE = -1;

        private final ByteBuffer records;
        private final int at;
        private final LogSettings settings;
        private final long nowMs;
        private final MessageSettings message;
        private final boolean needsKeys;
        private final boolean logAppendTime;
        private final boolean recompresses;
        private final List<RecordError> errors = new ArrayList<>(0);

        /// The index of the record that is being read.
        private int reading = NONE;

        private boolean timestampError;
        private final TimeSpan.Builder times = new TimeSpan.Builder();

        Walk(ByteBuffer records, LogSettings settings, long nowMs) {
            this.records = records;
            this.at = records.position();
            this.settings = settings;
            this.nowMs = nowMs;
            this.message = settings.message();
            this.needsKeys = settings.compaction().enabled();
            this.logAppendTime = message.stampsAppendTime();
            this.recompresses = Recompression.isNeeded(BatchHeader.compressionId(records, at), settings.compression());
        }

        Verdict verdict() {
            if (logAppendTime && BatchHeader.isLogAppendTime(records, at)) {
                return reject(Errors.INVALID_TIMESTAMP, "a producer may not set the type LogAppendTime");
            }
            try {
                walk();
            } catch (MalformedRecords e) {
                if (reading == NONE) return reject(Errors.INVALID_RECORD, e.problem());
                report(reading, e.problem());
            }
            if (!errors.isEmpty()) {
                return reject(timestampError ? Errors.INVALID_TIMESTAMP : Errors.INVALID_RECORD, summary());
            }
            return recompresses ? recompressed() : accepted(records);
        }

        private String summary() {
            RecordError first = errors.getFirst();
            String others = errors.size() == 1 ? "" : " (and " + (errors.size() - 1) + " more)";
            return "record " + first.batchIndex() + " of the batch: " + first.message() + others;
        }

        private void walk() {
            int count = BatchHeader.recordCount(records, at);
            try (RecordCursor cursor = RecordCursor.over(records, at, caps(settings))) {
                for (reading = 0; reading < count; reading++) {
                    cursor.next();
                    if (cursor.offsetDelta() != reading) {
                        throw new MalformedRecords("offset delta " + cursor.offsetDelta() + " instead of " + reading);
                    }
                    check(cursor, reading);
                }
                reading = NONE;
                cursor.expectEnd();
            }
        }

        private void check(RecordCursor cursor, int index) {
            long timestamp = cursor.timestamp();
            times.add(timestamp);
            if (needsKeys && !cursor.hasKey()) {
                report(index, "a compacted topic needs keys");
            } else if (timestamp != RecordBatch.NO_TIMESTAMP && !mayHave(timestamp)) {
                timestampError = true;
                report(index, "timestamp " + timestamp + " is out of range");
            }
        }

        /// Like Kafka, accepts timestamps before 1970 unless the batch has to be recompressed.
        private boolean mayHave(long timestamp) {
            if (recompresses && timestamp < 0) return false;
            return logAppendTime || isInRange(timestamp);
        }

        private boolean isInRange(long timestamp) {
            if (timestamp > nowMs) return timestamp - nowMs <= message.timestampAfterMaxMs();
            long age = nowMs - timestamp;
            return age >= 0 && age <= message.timestampBeforeMaxMs(); // Negative on overflow.
        }

        private void report(int index, String message) {
            if (errors.size() < MAX_RECORD_ERRORS) errors.add(new RecordError(index, message));
        }

        private Verdict recompressed() {
            int limit =
                    Math.min(settings.message().maxBytes(), settings.segment().bytes());
            Optional<ByteBuffer> batch = Recompression.apply(records, settings.compression(), caps(settings), limit);
            if (batch.isPresent()) return accepted(batch.get());
            return reject(
                    Errors.MESSAGE_TOO_LARGE,
                    "with the topic's compression.type ("
                            + settings.compression().type() + ") the batch has more than " + limit + " bytes");
        }

        /// Sets the timestamp fields and the CRC, unless the batch can be stored exactly as it was sent.
        private Verdict accepted(ByteBuffer batch) {
            int first = batch.position();
            TimeSpan span = logAppendTime ? TimeSpan.at(nowMs) : times.build();
            long newest = Math.max(span.maxMs(), RecordBatch.NO_TIMESTAMP);
            boolean asSent = !recompresses
                    && BatchHeader.isLogAppendTime(batch, first) == logAppendTime
                    && BatchHeader.maxTimestamp(batch, first) == newest;
            if (!asSent) BatchHeader.stamp(batch, first, logAppendTime, newest);
            return new Verdict.Accepted(batch, logAppendTime ? nowMs : RecordBatch.NO_TIMESTAMP, span);
        }

        private Verdict reject(Errors error, String message) {
            return new Verdict.Invalid(new Rejected(error, message, List.copyOf(errors)));
        }
    }

    private static Optional<Rejected> invalid(String message) {
        return rejected(Errors.INVALID_RECORD, message);
    }

    private static Optional<Rejected> corrupt(String message) {
        return rejected(Errors.CORRUPT_MESSAGE, message);
    }

    private static Optional<Rejected> rejected(Errors error, String message) {
        return Optional.of(new Rejected(error, message));
    }
}
