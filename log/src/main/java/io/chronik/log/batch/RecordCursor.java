package io.chronik.log.batch;

import io.chronik.log.batch.RecordBytes.Sink;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/// Walks the records of one batch and checks their structure, without an object per record. Key, value and headers are
/// skipped, so what a record claims to hold is never allocated.
///
///     length varint | attributes int8 | timestampDelta varlong | offsetDelta varint | keyLength varint | key
///     | valueLength varint | value | headerCount varint | (keyLength varint | key | valueLength varint | value)*
///
/// One thread at a time. Throws [MalformedRecords] when the bytes are not records, or more than the caps allow.
public final class RecordCursor implements AutoCloseable {
    /// How much a compressed batch may become: one record, all of them, and one block of snappy, which is the only
    /// thing that is ever in memory as a whole.
    public record Caps(int recordBytes, long batchBytes, long snappyBlockBytes) {
        /// For what a log has taken already.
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

    /// The records of the batch at `at`, which lies whole inside `buffer`.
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

    /// Goes to the next record, which the batch says exists.
    public void next() {
        next(null);
    }

    /// The same, and shows the record's key to `key`, when it has one.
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

    /// Nothing may follow the last record.
    void expectEnd() {
        check(bytes.isAtEnd(), "bytes after the last record");
    }

    /// Passes the bytes behind their length; false when the length says null.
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

    /// The bytes are not the records that the batch header promises. No stack trace: clients cause it.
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
