package io.chronik.net.response;

import io.chronik.log.read.LogSlice;
import io.chronik.log.read.NotLoaded;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.stream.ChunkedInput;
import io.netty.util.ReferenceCounted;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.Queue;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// A response with many bytes of records, which is handed to the socket one chunk at a time as the peer reads. So a
/// stalled peer holds one chunk in memory, however large its responses are. Runs on the connection's event loop.
///
/// A chunk is one system call: a gathered write of copied and lent bytes, or a sendfile. Every slice is closed once,
/// here or by the chunk that has taken it over.
///
/// While a peer is slow, verified pages can leave the page cache, and are read from the disk again. So a slice that is
/// sent late is verified once more before the response goes on. A peer uses nothing of an incomplete response.
final class ResponseChunks implements ChunkedInput<Object>, ReferenceCounted {
    /// The bytes that a chunk copies. They are still in the CPU cache when they are sent or encrypted.
    static final int COPIED_BYTES = 128 * 1024;

    /// A chunk that has reached this size takes no further slice.
    private static final int LENT_BYTES = 1024 * 1024;

    /// A smaller slice is cheaper to copy than to lend or to send with a system call of its own.
    private static final int LARGE_SLICE_BYTES = 16 * 1024;

    private static final long LATE_NS = 1_000_000_000;

    /// The records that belong before the byte `index` of the other fields.
    record Insertion(int index, LogSlice slice) {}

    private final ByteBuf fields;
    private final Queue<Insertion> insertions;
    private final boolean zeroCopy;
    private final int sizeBytes;
    private final LongSupplier clockNs;
    private final long createdNs;
    /// How much of the first insertion has been copied, or sent from its file.
    private int copiedBytes;

    /// Chunks hold parts of this buffer. It is replaced when it is full.
    private ByteBuf copies = Unpooled.EMPTY_BUFFER;

    /// Whether the socket is still sending the first insertion from its file, and whether [#resume] is due after that.
    private boolean isSending;

    private boolean awaitsSending;
    private Runnable resume = () -> {};
    private int handedBytes;
    private boolean closed;

    /// Takes over `fields` and the slices. Without `zeroCopy`, all bytes are copied, as TLS needs them.
    ResponseChunks(ByteBuf fields, Queue<Insertion> insertions, int sizeBytes, boolean zeroCopy, LongSupplier clockNs) {
        this.clockNs = clockNs;
        this.createdNs = clockNs.getAsLong();
        this.fields = fields;
        this.insertions = insertions;
        this.sizeBytes = sizeBytes;
        this.zeroCopy = zeroCopy;
    }

    /// `resume` asks for the next chunk. It runs on any thread, after [#readChunk] has returned null.
    void resumeWith(Runnable resume) {
        this.resume = resume;
    }

    /// Null while the next records are being downloaded, or the last ones are being sent from their file.
    @Override
    public @Nullable Object readChunk(ByteBufAllocator allocator) throws IOException {
        awaitsSending = isSending;
        if (isSending) return null;
        if (copiedBytes > 0 && copiedBytes == insertions.element().slice.sizeBytes()) endSlice();
        LogSlice slice = nextSlice();
        FileChannel file = slice == null ? null : fileToSend(slice);
        if (slice != null && file != null) return region(file, slice);
        if (!copies.isWritable()) {
            int capacity = bytesToCopy();
            ByteBuf full = copies;
            copies = allocator.directBuffer(capacity, capacity);
            full.release();
        }
        LentBuffers chunk = new LentBuffers(allocator);
        try {
            fill(chunk);
            handedBytes += chunk.readableBytes();
            if (chunk.isReadable()) return chunk;
            chunk.release();
            return null;
        } catch (IOException | RuntimeException failure) {
            chunk.release();
            throw failure;
        }
    }

    /// The last byte of the response is left to be copied.
    private SliceRegion region(FileChannel file, LogSlice slice) {
        copiedBytes = Math.min(slice.sizeBytes(), sizeBytes - handedBytes - 1);
        handedBytes += copiedBytes;
        isSending = true;
        return new SliceRegion(file, slice.filePosition(), copiedBytes, () -> {
            isSending = false;
            if (closed) slice.close();
            else if (awaitsSending) resume.run();
        });
    }

    private void endSlice() throws IOException {
        if (clockNs.getAsLong() - createdNs > LATE_NS)
            insertions.element().slice.verifyAgain();
        copiedBytes = 0;
        insertions.remove().slice.close();
    }

    /// How much is likely to be copied next. One spare byte lets a chunk go on to a slice that ends the response.
    private int bytesToCopy() {
        long bytes = fields.readableBytes() + 1L;
        for (Insertion insertion : insertions) {
            if (bytes >= COPIED_BYTES) break;
            if (!avoidsCopy(insertion.slice)) bytes += insertion.slice.sizeBytes();
        }
        return (int) Math.min(COPIED_BYTES, bytes);
    }

    private void fill(LentBuffers chunk) throws IOException {
        while (copies.isWritable() && chunk.readableBytes() < LENT_BYTES && hasMore()) {
            LogSlice slice = nextSlice();
            if (slice == null) {
                copies.writeBytes(fields, Math.min(copies.writableBytes(), fieldBytesAhead()));
                continue;
            }
            if (fileToSend(slice) != null) break;
            List<ByteBuffer> views = avoidsCopy(slice) ? slice.lend() : List.of();
            if (views.isEmpty()) {
                if (!copyMore(slice)) break;
            } else {
                moveCopies(chunk);
                insertions.remove();
                chunk.add(slice, views);
            }
        }
        moveCopies(chunk);
    }

    private boolean hasMore() {
        return fields.isReadable() || !insertions.isEmpty();
    }

    /// Null if fields come first.
    private @Nullable LogSlice nextSlice() {
        Insertion next = insertions.peek();
        return next != null && next.index == fields.readerIndex() ? next.slice : null;
    }

    private int fieldBytesAhead() {
        Insertion next = insertions.peek();
        return next == null ? fields.readableBytes() : next.index - fields.readerIndex();
    }

    private boolean avoidsCopy(LogSlice slice) {
        return zeroCopy && copiedBytes == 0 && slice.sizeBytes() >= LARGE_SLICE_BYTES;
    }

    private @Nullable FileChannel fileToSend(LogSlice slice) {
        return avoidsCopy(slice) ? slice.channel().orElse(null) : null;
    }

    /// Returns false if the rest must be downloaded first.
    private boolean copyMore(LogSlice slice) throws IOException {
        int before = copies.writerIndex();
        try {
            copy(slice, copiedBytes, Math.min(copies.writableBytes(), slice.sizeBytes() - copiedBytes), copies);
        } catch (NotLoaded evicted) {
            var _ = evicted.ready().whenComplete((_, _) -> resume.run());
            return false;
        } finally {
            copiedBytes += copies.writerIndex() - before;
        }
        if (copiedBytes < slice.sizeBytes()) return true;
        endSlice();
        return true;
    }

    /// Appends `count` bytes of `slice`, from its byte `from`, to `target`, which has room for them.
    static void copy(LogSlice slice, int from, int count, ByteBuf target) throws IOException {
        ByteBuffer window = target.internalNioBuffer(target.writerIndex(), count);
        try {
            slice.copyTo(from, window);
        } finally {
            target.writerIndex(target.writerIndex() + count - window.remaining());
        }
        // The frame's size is already written: fewer bytes would shift all that follow.
        if (window.hasRemaining()) throw new IOException("the slice ends early");
    }

    private void moveCopies(LentBuffers chunk) {
        if (copies.isReadable()) chunk.addComponent(true, copies.readRetainedSlice(copies.readableBytes()));
    }

    @Override
    @SuppressWarnings("deprecation") // Netty's interface still has it.
    public @Nullable Object readChunk(ChannelHandlerContext context) throws IOException {
        return readChunk(context.alloc());
    }

    @Override
    public boolean isEndOfInput() {
        return handedBytes == sizeBytes;
    }

    @Override
    public long length() {
        return sizeBytes;
    }

    @Override
    public long progress() {
        return handedBytes;
    }

    /// Netty closes a chunked input that was sent, releases one that was never started, and does both for each
    /// chunk that fails. So there is no real reference count.
    @Override
    public void close() {
        if (closed) return;
        closed = true;
        fields.release();
        copies.release();
        if (isSending) insertions.remove(); // Its region closes it.
        while (!insertions.isEmpty()) insertions.remove().slice.close();
    }

    @Override
    public boolean release() {
        close();
        return true;
    }

    @Override
    public boolean release(int decrement) {
        return release();
    }

    @Override
    public int refCnt() {
        return closed ? 0 : 1;
    }

    @Override
    public ReferenceCounted retain() {
        return this;
    }

    @Override
    public ReferenceCounted retain(int increment) {
        return this;
    }

    @Override
    public ReferenceCounted touch() {
        return this;
    }

    @Override
    public ReferenceCounted touch(Object hint) {
        return this;
    }
}
