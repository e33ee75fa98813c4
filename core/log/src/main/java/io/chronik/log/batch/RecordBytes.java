package io.chronik.log.batch;

import io.chronik.log.batch.RecordCursor.Caps;
import io.chronik.log.batch.RecordCursor.MalformedRecords;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;

/// Reads the decompressed bytes after a batch's header in order. Uncompressed bytes are read in place, and
/// compressed ones through a small window, so skipped or copied data is never fully in memory.
///
/// The window is thread-local, so a thread may use only one instance at a time. Throws [MalformedRecords] if the
/// bytes end early, cannot be decompressed, or exceed the caps.
///
/// The launcher names methods of this class and of [RecordCursor] in its JIT inlining flags.
public final class RecordBytes implements AutoCloseable {
    private static final int WINDOW_BYTES = 16 * 1024;
    private static final int MAX_VARINT_BYTES = 5;
    private static final int MAX_VARLONG_BYTES = 10;
    private static final byte[] NO_BYTES = {};
    private static final InputStream NOTHING = InputStream.nullInputStream();
    private static final ThreadLocal<byte[]> WINDOW = ThreadLocal.withInitial(() -> new byte[WINDOW_BYTES]);

    /// The decompressors' buffers. There are a few sizes, none above lz4's 4 MiB block.
    private static final ThreadLocal<BufferSupplier> BUFFERS = ThreadLocal.withInitial(BufferSupplier::create);

    /// Receives bytes piece by piece. A piece is valid only during the call, which must not change `source`.
    public interface Sink {
        void take(ByteBuffer source, int at, int length) throws IOException;
    }

    private final InputStream source;

    /// The array behind the window of a compressed batch.
    private final byte[] bytes;

    private final ByteBuffer window;
    private final Caps caps;
    private final boolean compressed;

    /// The number of bytes before the window's start.
    private long before;

    /// The window's position and limit. The buffer's own would cost several checks per byte.
    private int at;

    private int end;

    private RecordBytes(InputStream source, byte[] bytes, ByteBuffer window, Caps caps, boolean compressed) {
        this.source = source;
        this.bytes = bytes;
        this.window = window;
        this.caps = caps;
        this.compressed = compressed;
    }

    /// Reads the batch at `at`, which must be completely inside `buffer`.
    static RecordBytes of(ByteBuffer buffer, int at, Caps caps) {
        if (BatchHeader.compressionId(buffer, at) == CompressionType.NONE.id) {
            RecordBytes inPlace = new RecordBytes(NOTHING, NO_BYTES, buffer, caps, false);
            inPlace.at = at + BatchHeader.SIZE;
            inPlace.end = Math.toIntExact(at + BatchHeader.sizeBytes(buffer, at));
            Objects.checkFromToIndex(inPlace.at, inPlace.end, buffer.limit());
            return inPlace;
        }
        InputStream decompressed = stream(buffer, at, caps);
        byte[] bytes = WINDOW.get();
        return new RecordBytes(decompressed, bytes, ByteBuffer.wrap(bytes).limit(0), caps, true);
    }

    /// The decompressed bytes as a stream, for callers that need all of them.
    static InputStream stream(ByteBuffer buffer, int at, Caps caps) {
        int compressionId = BatchHeader.compressionId(buffer, at);
        if (compressionId > CompressionType.ZSTD.id) throw new MalformedRecords("unknown compression " + compressionId);
        CompressionType type = CompressionType.forId(compressionId);
        ByteBuffer stored = stored(buffer, at);
        if (type == CompressionType.ZSTD) return ZstdInput.of(stored);
        if (type == CompressionType.SNAPPY) SnappyFraming.check(stored, caps.snappyBlockBytes());
        try {
            return Compression.of(type).build().wrapForInput(stored, RecordBatch.MAGIC_VALUE_V2, BUFFERS.get());
        } catch (KafkaException e) {
            // The codecs wrap every throwable. A broken library does not mean that the batch is malformed.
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

    /// Whether all bytes have been read.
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
            sink.take(window, at, piece);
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

    /// Optimized for varints of one or two bytes, which are the most common.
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

    /// Reads the next bytes into the window. Returns false at the end of the batch.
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
