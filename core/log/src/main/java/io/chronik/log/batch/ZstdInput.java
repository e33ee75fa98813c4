package io.chronik.log.batch;

import com.github.luben.zstd.ZstdDecompressCtx;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.jspecify.annotations.Nullable;

/// Decompresses Zstandard frames with a pooled context. Kafka's stream creates one for each batch, which costs more
/// than decompressing a small batch. Not thread-safe.
///
/// It must accept exactly what a Java consumer can read. So it uses the library's streaming decoder, with buffers of
/// the same sizes as Kafka's. The one-shot decoder ignores the limit on a frame's window.
final class ZstdInput extends InputStream {
    /// The largest block, with its header.
    private static final int INPUT_BYTES = 128 * 1024 + 3;

    private static final int OUTPUT_BYTES = 16 * 1024;

    /// A context keeps as much memory as it has decompressed at once, up to a window of 128 MiB.
    private static final int MAX_KEPT_BYTES = 2 << 20;

    /// Bounded by the number of threads that have decompressed at the same time.
    private static final Deque<Decoder> SPARE = new ConcurrentLinkedDeque<>();

    /// The library needs direct buffers.
    private static final class Decoder {
        final ByteBuffer input = ByteBuffer.allocateDirect(INPUT_BYTES);
        final ByteBuffer output = ByteBuffer.allocateDirect(OUTPUT_BYTES);
        ZstdDecompressCtx context = new ZstdDecompressCtx();
    }

    private final ByteBuffer frames;
    private @Nullable Decoder decoder;
    private boolean isInFrame;

    /// Kafka's stream overlooks that the last frame is cut off if another one ends in the same piece of input.
    private boolean mayEnd = true;

    private long decompressedBytes;

    private ZstdInput(ByteBuffer frames, Decoder decoder) {
        this.frames = frames;
        this.decoder = decoder;
        decoder.input.limit(0);
        decoder.output.limit(0);
    }

    /// Reads the remaining bytes of `frames`, and advances its position. The caller must close the result.
    static InputStream of(ByteBuffer frames) {
        Decoder spare = SPARE.pollFirst();
        return new ZstdInput(frames, spare == null ? new Decoder() : spare);
    }

    @Override
    public int read() throws IOException {
        ByteBuffer output = output();
        return output.hasRemaining() ? Byte.toUnsignedInt(output.get()) : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) return 0;
        ByteBuffer output = output();
        if (!output.hasRemaining()) return -1;
        int count = Math.min(length, output.remaining());
        output.get(target, offset, count);
        return count;
    }

    /// The next decompressed bytes. Empty at the end.
    private ByteBuffer output() throws IOException {
        Decoder open = decoder;
        if (open == null) throw new IOException("the stream is closed");
        while (!open.output.hasRemaining()) {
            boolean hasInput = open.input.hasRemaining();
            if (hasInput || isInFrame) decompress(open);
            if (hasInput || open.output.hasRemaining()) continue;
            if (frames.hasRemaining()) refill(open.input);
            else if (mayEnd) break;
            else throw new EOFException("Truncated source");
        }
        return open.output;
    }

    private void decompress(Decoder open) {
        isInFrame = true; // Also if the library throws.
        isInFrame = !open.context.decompressDirectByteBufferStream(open.output.clear(), open.input);
        mayEnd |= !isInFrame;
        decompressedBytes += open.output.flip().remaining();
    }

    private void refill(ByteBuffer input) {
        int count = Math.min(INPUT_BYTES, frames.remaining());
        input.clear().limit(count).put(0, frames, frames.position(), count);
        frames.position(frames.position() + count);
        mayEnd = false;
    }

    @Override
    public void close() {
        Decoder used = decoder;
        if (used == null) return;
        decoder = null;
        if (decompressedBytes > MAX_KEPT_BYTES) {
            used.context.close();
            used.context = new ZstdDecompressCtx();
        } else if (isInFrame) {
            used.context.reset();
        }
        SPARE.offerFirst(used);
    }
}
