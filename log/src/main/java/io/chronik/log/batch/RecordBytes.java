package io.chronik.log.batch;

import io.chronik.log.batch.RecordCursor.Caps;
import io.chronik.log.batch.RecordCursor.MalformedRecords;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;

/// The bytes behind a batch's header, decompressed, from the first to the last: uncompressed ones in their own buffer,
/// compressed ones through a small window. What is skipped or copied is never in memory as a whole.
///
/// One thread at a time, and one object per thread. Throws [MalformedRecords] when the bytes end too early, are not
/// compressed as the batch says, or are more than the caps allow.
public final class RecordBytes implements AutoCloseable {
    private static final int WINDOW_BYTES = 16 * 1024;
    private static final int MAX_VARINT_BYTES = 5;
    private static final int MAX_VARLONG_BYTES = 10;
    private static final byte[] NO_BYTES = {};
    private static final InputStream NOTHING = InputStream.nullInputStream();
    private static final ThreadLocal<byte[]> WINDOW = ThreadLocal.withInitial(() -> new byte[WINDOW_BYTES]);

    /// Buffers of the decompressors: a few sizes, none above lz4's 4 MiB block.
    private static final ThreadLocal<BufferSupplier> BUFFERS = ThreadLocal.withInitial(BufferSupplier::create);

    /// Takes bytes piece by piece; each piece is only lent.
    public interface Sink {
        void take(ByteBuffer piece) throws IOException;
    }

    private final InputStream source;

    /// What the window shows, when it is filled from the source.
    private final byte[] bytes;

    private final ByteBuffer window;
    private final Caps caps;
    private final boolean compressed;

    /// Bytes before the window's start.
    private long before;

    /// The window's position and limit: its own cost several checks for each byte.
    private int at;

    private int end;

    private RecordBytes(InputStream source, byte[] bytes, ByteBuffer window, Caps caps, boolean compressed) {
        this.source = source;
        this.bytes = bytes;
        this.window = window;
        this.at = window.position();
        this.end = window.limit();
        this.caps = caps;
        this.compressed = compressed;
    }

    /// Of the batch at `at`, which lies whole inside `buffer`.
    static RecordBytes of(ByteBuffer buffer, int at, Caps caps) {
        if (BatchHeader.compressionId(buffer, at) == CompressionType.NONE.id) {
            return new RecordBytes(NOTHING, NO_BYTES, stored(buffer, at), caps, false);
        }
        InputStream decompressed = stream(buffer, at, caps);
        byte[] bytes = WINDOW.get();
        return new RecordBytes(decompressed, bytes, ByteBuffer.wrap(bytes).limit(0), caps, true);
    }

    /// The same as a stream, for whoever wants all of them.
    static InputStream stream(ByteBuffer buffer, int at, Caps caps) {
        int compressionId = BatchHeader.compressionId(buffer, at);
        if (compressionId > CompressionType.ZSTD.id) throw new MalformedRecords("unknown compression " + compressionId);
        CompressionType type = CompressionType.forId(compressionId);
        ByteBuffer stored = stored(buffer, at);
        if (type == CompressionType.SNAPPY) SnappyFraming.check(stored, caps.snappyBlockBytes());
        try {
            return Compression.of(type).build().wrapForInput(stored, RecordBatch.MAGIC_VALUE_V2, BUFFERS.get());
        } catch (KafkaException e) {
            // The codecs wrap whatever is thrown: a library that does not work says nothing about the bytes.
            if (e.getCause() instanceof Error broken) throw broken;
            throw new MalformedRecords("cannot decompress " + type.name + ": " + e.getMessage());
        }
    }

    private static ByteBuffer stored(ByteBuffer buffer, int at) {
        int end = Math.toIntExact(at + BatchHeader.sizeBytes(buffer, at));
        return buffer.duplicate().limit(end).position(at + BatchHeader.SIZE);
    }

    boolean isCompressed() {
        return compressed;
    }

    long position() {
        return before + at;
    }

    /// Whether nothing follows.
    boolean isAtEnd() {
        return at == end && !refill();
    }

    byte next() {
        if (at == end) needMore();
        return window.get(at++);
    }

    void skip(int count) {
        int left = count;
        while (left > end - at) {
            left -= end - at;
            needMore();
        }
        at += left;
    }

    void copy(int count, Sink sink) throws IOException {
        int left = count;
        while (left > 0) {
            if (at == end) needMore();
            int piece = Math.min(left, end - at);
            sink.take(window.slice(at, piece));
            at += piece;
            left -= piece;
        }
    }

    int varint() {
        long raw = rawVarint(MAX_VARINT_BYTES);
        check(raw >>> 32 == 0, "varint too large");
        int value = (int) raw;
        return (value >>> 1) ^ -(value & 1);
    }

    long varlong() {
        long raw = rawVarint(MAX_VARLONG_BYTES);
        return (raw >>> 1) ^ -(raw & 1);
    }

    /// Most have one byte or two.
    private long rawVarint(int maxBytes) {
        byte first = next();
        if (first >= 0) return first;
        byte second = next();
        int low = (first & 0x7f) | (second & 0x7f) << 7;
        return second >= 0 ? low : restOfVarint(low, maxBytes);
    }

    private long restOfVarint(int low, int maxBytes) {
        long value = low;
        for (int i = 2; i < maxBytes; i++) {
            byte next = next();
            value |= (long) (next & 0x7f) << (7 * i);
            if (next >= 0) return value;
        }
        throw new MalformedRecords("varint too long");
    }

    private void needMore() {
        check(refill(), "record cut short");
    }

    /// Fills the window with what follows it; false at the end of the batch.
    private boolean refill() {
        if (!compressed) return false;
        before += end;
        if (before > caps.batchBytes()) {
            throw new MalformedRecords("a batch of more than " + caps.batchBytes() + " bytes, decompressed");
        }
        try {
            at = 0;
            end = source.readNBytes(bytes, 0, bytes.length);
            window.limit(end);
            return end > 0;
        } catch (IOException | RuntimeException e) {
            throw new MalformedRecords("cannot decompress: " + e.getMessage());
        }
    }

    private static void check(boolean holds, String problem) {
        if (!holds) throw new MalformedRecords(problem);
    }

    @Override
    public void close() {
        try {
            source.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
