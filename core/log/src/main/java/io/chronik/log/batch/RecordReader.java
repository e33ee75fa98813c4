package io.chronik.log.batch;

import io.chronik.log.batch.RecordCursor.Caps;
import io.chronik.log.batch.RecordCursor.MalformedRecords;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads the keys, the values and selected headers of a batch that the log has not validated yet, one record at a
/// time and without allocating per record. An uncompressed field is a view of the batch. A compressed one is
/// copied, up to a limit, into a buffer that grows only as its bytes arrive.
///
/// It checks as much of the [layout][RecordCursor] as it needs; [BatchValidator] checks the rest. Like
/// [RecordBytes], it stays on one thread, which must not read another batch meanwhile.
public final class RecordReader implements AutoCloseable {
    private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);
    private static final int KEPT_HEADER_BYTES = 1024;

    private final RecordBytes bytes;
    private final ByteBuffer batch;
    private final List<ByteBuffer> headerNames;
    private final Field key;
    private final Field value;
    private final Field headerName;
    private final Field[] headers;
    private long timestampDelta;
    private int offsetDelta;

    /// The bytes are not valid records, or exceed the caps.
    public static final class UnreadableBatchException extends Exception {
        private static final long serialVersionUID = 1L;

        private UnreadableBatchException(MalformedRecords cause) {
            super(cause.problem(), null, false, false);
        }
    }

    /// A field of the current record.
    public final class Field {
        private final int keptBytes;
        private ByteBuffer content = bytes.isCompressed() ? EMPTY.duplicate() : batch.duplicate();
        private int sizeBytes = -1;

        private Field(int keptBytes) {
            this.keptBytes = keptBytes;
        }

        /// Null for a null field or an absent header. The buffer is valid until the next record.
        public @Nullable ByteBuffer bytes() {
            return sizeBytes < 0 ? null : content;
        }

        /// Whether [#bytes()] has only the start of the field.
        public boolean isTruncated() {
            return sizeBytes > content.remaining();
        }

        private void read(long recordEnd) {
            sizeBytes = length(recordEnd);
            if (sizeBytes < 0) return;
            if (bytes.isCompressed()) {
                copy();
                return;
            }
            int start = (int) bytes.position();
            bytes.skip(sizeBytes);
            content.limit(start + sizeBytes).position(start);
        }

        private void copy() {
            int kept = Math.min(sizeBytes, keptBytes);
            content.clear();
            try {
                bytes.copy(kept, (source, at, length) -> append(source.slice(at, length)));
            } catch (IOException impossible) {
                throw new UncheckedIOException(impossible);
            }
            content.flip();
            bytes.skip(sizeBytes - kept);
        }

        private void append(ByteBuffer piece) {
            if (piece.remaining() > content.remaining()) {
                long doubled = 2L * (content.position() + piece.remaining());
                content =
                        ByteBuffer.allocate((int) Math.min(doubled, keptBytes)).put(content.flip());
            }
            content.put(piece);
        }
    }

    private RecordReader(RecordBytes bytes, ByteBuffer batch, int keptBytes, List<ByteBuffer> headerNames) {
        this.bytes = bytes;
        this.batch = batch;
        this.headerNames = headerNames;
        this.key = new Field(keptBytes);
        this.value = new Field(keptBytes);
        this.headerName = new Field(KEPT_HEADER_BYTES);
        this.headers = new Field[headerNames.size()];
        for (int i = 0; i < headers.length; i++) headers[i] = new Field(KEPT_HEADER_BYTES);
    }

    /// Whether `records` starts with a complete batch of data records. The log rejects anything else from a client.
    public static boolean isDataBatch(ByteBuffer records) {
        int at = records.position();
        return records.remaining() >= BatchHeader.SIZE
                && BatchHeader.magic(records, at) == BatchHeader.CURRENT_MAGIC
                && BatchHeader.sizeBytes(records, at) >= BatchHeader.SIZE
                && BatchHeader.sizeBytes(records, at) <= records.remaining()
                && !BatchHeader.isControl(records, at);
    }

    /// A reader of the [data batch][#isDataBatch] at the position of `batch`.
    ///
    /// @param keptBytes how much of a compressed key or value is kept. Of a header, 1 KiB is kept.
    /// @param headerNames the headers to read, in UTF-8
    public static RecordReader over(ByteBuffer batch, Caps caps, int keptBytes, List<ByteBuffer> headerNames)
            throws UnreadableBatchException {
        try {
            return new RecordReader(RecordBytes.of(batch, batch.position(), caps), batch, keptBytes, headerNames);
        } catch (MalformedRecords malformed) {
            throw new UnreadableBatchException(malformed);
        }
    }

    /// Moves to the next record. The caller must not go beyond the batch's record count.
    public void next() throws UnreadableBatchException {
        try {
            readRecord();
        } catch (MalformedRecords malformed) {
            throw new UnreadableBatchException(malformed);
        }
    }

    public long timestampDelta() {
        return timestampDelta;
    }

    public int offsetDelta() {
        return offsetDelta;
    }

    public Field key() {
        return key;
    }

    public Field value() {
        return value;
    }

    /// The value of the record's last header with the name `headerNames.get(index)`.
    public Field header(int index) {
        return headers[index];
    }

    private void readRecord() {
        int length = bytes.varint();
        long end = bytes.position() + length;
        bytes.skip(1);
        timestampDelta = bytes.varlong();
        offsetDelta = bytes.varint();
        key.read(end);
        value.read(end);
        for (Field header : headers) header.sizeBytes = -1;
        for (int left = bytes.varint(); left > 0; left--) readHeader(end);
        if (bytes.position() != end) throw new MalformedRecords("record length differs from its content");
    }

    private void readHeader(long recordEnd) {
        headerName.read(recordEnd);
        ByteBuffer name = headerName.bytes();
        int index = name == null ? -1 : headerNames.indexOf(name);
        if (index >= 0) headers[index].read(recordEnd);
        else bytes.skip(Math.max(0, length(recordEnd)));
    }

    private int length(long recordEnd) {
        int length = bytes.varint();
        if (length < -1 || length > recordEnd - bytes.position()) {
            throw new MalformedRecords("field longer than its record");
        }
        return length;
    }

    @Override
    public void close() {
        bytes.close();
    }
}
