package io.chronik.net.response;

import io.chronik.log.read.LogSlice;
import io.chronik.net.response.ResponseChunks.Insertion;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.handler.stream.ChunkedWriteHandler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import org.apache.kafka.common.protocol.MessageSizeAccumulator;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.protocol.Writable;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.ResponseHeader;
import org.jspecify.annotations.Nullable;

/// Encodes a response as one buffer, with the records of its slices copied in. If there are too many of them for
/// that, or the peer is not reading, the slices are left for [ResponseChunks] to send later.
///
/// The response's slices belong to the result. On failure, they are closed and nothing is left behind.
public final class ResponseEncoder implements Writable {
    /// `message` is for the channel: its receiver writes or releases it. `sizeBytes` is the size of the whole frame.
    public record Encoded(Object message, int sizeBytes) {}

    private final ByteBuf buffer;
    /// Null if slices are copied.
    private final @Nullable Queue<Insertion> insertions;

    private ResponseEncoder(ByteBuf buffer, @Nullable Queue<Insertion> insertions) {
        this.buffer = buffer;
        this.insertions = insertions;
    }

    /// Encodes `response` to `request` as one buffer. `version` is the request's, or 0 for an ApiVersions of a
    /// version unknown here.
    public static ByteBuf toBuffer(
            RequestHeader request, AbstractResponse response, short version, ByteBufAllocator allocator) {
        return (ByteBuf) encode(request, response, version, allocator, Integer.MAX_VALUE, false).message;
    }

    /// Encodes `response` for `channel`, on its event loop. `zeroCopy` is false if the bytes must pass through TLS.
    public static Encoded forChannel(
            RequestHeader request, AbstractResponse response, short version, Channel channel, boolean zeroCopy) {
        int copiedBytes = channel.isWritable() ? ResponseChunks.COPIED_BYTES : 0;
        Encoded encoded = encode(request, response, version, channel.alloc(), copiedBytes, zeroCopy);
        if (encoded.message instanceof ResponseChunks chunks) {
            ChunkedWriteHandler writer = chunkWriter(channel);
            // Always in an event of its own, because the writer is not reentrant.
            chunks.resumeWith(() -> channel.eventLoop().execute(writer::resumeTransfer));
        }
        return encoded;
    }

    /// Only the connections that need this handler pay for it. Those with TLS have it from the start.
    private static ChunkedWriteHandler chunkWriter(Channel channel) {
        ChunkedWriteHandler writer = channel.pipeline().get(ChunkedWriteHandler.class);
        if (writer != null) return writer;
        writer = new ChunkedWriteHandler();
        channel.pipeline().addFirst(writer);
        return writer;
    }

    private static Encoded encode(
            RequestHeader request,
            AbstractResponse response,
            short version,
            ByteBufAllocator allocator,
            int maxCopiedBytes,
            boolean zeroCopy) {
        ResponseHeader header = request.toResponseHeader();
        ObjectSerializationCache cache = new ObjectSerializationCache();
        MessageSizeAccumulator size = new MessageSizeAccumulator();
        ByteBuf buffer = null;
        try {
            header.data().addSize(size, cache, header.headerVersion());
            response.data().addSize(size, cache, version);
            int frameBytes = 4 + size.totalSize();
            int sliceBytes = ResponseSlices.sizeBytes(response);
            Queue<Insertion> insertions = sliceBytes > maxCopiedBytes ? new ArrayDeque<>() : null;
            buffer = allocator.directBuffer(insertions == null ? frameBytes : frameBytes - sliceBytes);
            ResponseEncoder encoder = new ResponseEncoder(buffer, insertions);
            encoder.writeInt(size.totalSize());
            header.data().write(encoder, cache, header.headerVersion());
            response.data().write(encoder, cache, version);
            if (insertions != null)
                return new Encoded(
                        new ResponseChunks(buffer, insertions, frameBytes, zeroCopy, System::nanoTime), frameBytes);
        } catch (RuntimeException | Error e) {
            if (buffer != null) buffer.release();
            ResponseSlices.close(response);
            throw e;
        }
        ResponseSlices.close(response);
        return new Encoded(buffer, buffer.readableBytes());
    }

    @Override
    public void writeRecords(BaseRecords records) {
        switch (records) {
            case MemoryRecords memory -> {
                if (memory.sizeInBytes() > 0) writeByteBuffer(memory.buffer());
            }
            case SliceRecords(LogSlice slice) -> writeSlice(slice);
            default -> throw new IllegalArgumentException("cannot send " + records.getClass());
        }
    }

    private void writeSlice(LogSlice slice) {
        try {
            if (insertions != null) insertions.add(new Insertion(buffer.writerIndex(), slice.forSlowPeer()));
            else ResponseChunks.copy(slice, 0, slice.sizeBytes(), buffer);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void writeByteBuffer(ByteBuffer bytes) {
        buffer.writeBytes(bytes.duplicate());
    }

    @Override
    public void writeByte(byte value) {
        buffer.writeByte(value);
    }

    @Override
    public void writeShort(short value) {
        buffer.writeShort(value);
    }

    @Override
    public void writeInt(int value) {
        buffer.writeInt(value);
    }

    @Override
    public void writeLong(long value) {
        buffer.writeLong(value);
    }

    @Override
    public void writeDouble(double value) {
        buffer.writeDouble(value);
    }

    @Override
    public void writeByteArray(byte[] bytes) {
        buffer.writeBytes(bytes);
    }

    @Override
    public void writeUnsignedVarint(int value) {
        int rest = value;
        while ((rest & ~0x7f) != 0) {
            buffer.writeByte((rest & 0x7f) | 0x80);
            rest >>>= 7;
        }
        buffer.writeByte(rest);
    }

    @Override
    public void writeVarint(int value) {
        writeUnsignedVarint(value << 1 ^ value >> 31);
    }

    @Override
    public void writeVarlong(long value) {
        long rest = value << 1 ^ value >> 63;
        while ((rest & ~0x7fL) != 0) {
            buffer.writeByte((int) ((rest & 0x7f) | 0x80));
            rest >>>= 7;
        }
        buffer.writeByte((int) rest);
    }
}
