package io.chronik.server.net.response;

import io.chronik.log.read.LogSlice;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.stream.ChunkedInput;
import io.netty.util.ReferenceCounted;
import java.io.IOException;
import java.nio.channels.FileChannel;

/// Sends a slice of a segment file over TLS. It is read chunk by chunk as the peer consumes it, so a slow reader
/// holds one chunk in memory instead of the whole response. The slice is closed at the end, whether or not it was
/// sent. Runs on the connection's event loop.
final class SliceChunks implements ChunkedInput<ByteBuf>, ReferenceCounted {
    /// Eight TLS records, which are still in the CPU cache when they are encrypted.
    private static final int PIECE_BYTES = 128 * 1024;

    private final FileChannel file;
    private final LogSlice slice;
    private int sent;
    private boolean closed;

    SliceChunks(FileChannel file, LogSlice slice) {
        this.file = file;
        this.slice = slice;
    }

    @Override
    public ByteBuf readChunk(ByteBufAllocator allocator) throws IOException {
        int size = Math.min(PIECE_BYTES, slice.sizeBytes() - sent);
        ByteBuf piece = allocator.directBuffer(size, size);
        try {
            while (piece.isWritable()) {
                int count = piece.writeBytes(
                        file, slice.filePosition() + sent + piece.readableBytes(), piece.writableBytes());
                if (count <= 0) throw ResponseEncoder.endsEarly();
            }
        } catch (IOException | RuntimeException e) {
            piece.release();
            throw e;
        }
        sent += size;
        return piece;
    }

    @Override
    @SuppressWarnings("deprecation") // Netty's interface still has it.
    public ByteBuf readChunk(ChannelHandlerContext context) throws IOException {
        return readChunk(context.alloc());
    }

    @Override
    public boolean isEndOfInput() {
        return sent == slice.sizeBytes();
    }

    @Override
    public long length() {
        return slice.sizeBytes();
    }

    @Override
    public long progress() {
        return sent;
    }

    /// Netty closes a chunked input that was sent, releases one that was never started, and does both if it was
    /// sent in part.
    @Override
    public void close() {
        if (closed) return;
        closed = true;
        slice.close();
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
