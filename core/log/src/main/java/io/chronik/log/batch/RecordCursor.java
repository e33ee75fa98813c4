package io.chronik.log.batch;

import io.chronik.log.batch.RecordBytes.Sink;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Iterates over the records of one batch and checks their structure, without allocating per record. Keys, values
/// and headers are skipped, so a length that a record declares never causes an allocation.
///
///     length varint | attributes int8 | timestampDelta varlong | offsetDelta varint | keyLength varint | key
///     | valueLength varint | value | headerCount varint | (keyLength varint | key | valueLength varint | value)*
///
/// Not thread-safe. Throws [MalformedRecords] if the bytes are not valid records or exceed the caps.
public final class RecordCursor implements AutoCloseable {
    /// Limits on the decompressed size of one record, of the whole batch, and of one snappy block. Only a snappy
    /// block is ever fully in memory.
    public record Caps(int recordBytes, long batchBytes, long snappyBlockBytes) {
        /// No limits, for batches that are already in a log.
        public static final Caps NONE = new Caps(Integer.MAX_VALUE, Long.MAX_VALUE, Integer.MAX_VALUE);
    }

    private final RecordBytes bytes;
    private final Caps caps;
    private final long baseTimestamp;
    private long timestamp;
    private int offsetDelta;
    private boolean hasKey;
    private boolean hasValue;

    private RecordCursor(RecordBytes bytes, Caps caps, long baseTimestamp) {
        this.bytes = bytes;
        this.caps = caps;
        this.baseTimestamp = baseTimestamp;
    }

    /// A cursor over the batch at `at`, which must be completely inside `buffer`.
    public static RecordCursor over(ByteBuffer buffer, int at, Caps caps) {
        return new RecordCursor(RecordBytes.of(buffer, at, caps), caps, BatchHeader.baseTimestamp(buffer, at));
    }

    public long timestamp() {
        return timestamp;
    }

    public int offsetDelta() {
        return offsetDelta;
    }

    public boolean hasKey() {
        return hasKey;
    }

    public boolean hasValue() {
        return hasValue;
    }

    /// Moves to the next record. The caller must not go beyond the batch's record count.
    public void next() {
        next(null);
    }

    /// Like [#next()], and passes the record's key to `key` if it has one.
    public void next(@Nullable Sink key) {
        int length = bytes.varint();
        check(length >= 0, "negative record length");
        if (bytes.isCompressed() && length > caps.recordBytes()) {
            throw new MalformedRecords("a record of " + length + " bytes, decompressed, is more than"
                    + " max.decompressed.message.bytes allows (" + caps.recordBytes() + ")");
        }
        long end = bytes.position() + length;
        bytes.skip(1);
        timestamp = baseTimestamp + bytes.varlong();
        offsetDelta = bytes.varint();
        hasKey = nullable(end, key);
        hasValue = nullable(end, null);
        int headerCount = bytes.varint();
        check(headerCount >= 0 && headerCount <= end - bytes.position(), "header count outside the record");
        for (int i = 0; i < headerCount; i++) {
            check(nullable(end, null), "header without a key");
            nullable(end, null);
        }
        check(bytes.position() == end, "record length differs from its content");
    }

    /// Checks that no bytes follow the last record.
    void expectEnd() {
        check(bytes.isAtEnd(), "bytes after the last record");
    }

    /// Consumes a length-prefixed field. Returns false if the field is null.
    private boolean nullable(long end, @Nullable Sink sink) {
        int length = bytes.varint();
        check(length >= -1 && length <= end - bytes.position(), "field longer than its record");
        if (length <= 0) return length == 0;
        if (sink == null) {
            bytes.skip(length);
            return true;
        }
        try {
            bytes.copy(length, sink);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return true;
    }

    private static void check(boolean holds, String problem) {
        if (!holds) throw new MalformedRecords(problem);
    }

    @Override
    public void close() {
        bytes.close();
    }

    /// The bytes are not the records that the batch header declares. It has no stack trace, because clients cause
    /// it.
    static final class MalformedRecords extends RuntimeException {
        private static final long serialVersionUID = 1L;
        private final String problem;

        MalformedRecords(String problem) {
            super(problem, null, false, false);
            this.problem = problem;
        }

        String problem() {
            return problem;
        }
    }
}
