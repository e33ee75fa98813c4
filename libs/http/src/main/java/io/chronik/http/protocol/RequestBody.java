package io.chronik.http.protocol;

import io.netty.buffer.ByteBuf;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;

/// Collects the body of one request at a time. Large bodies share a memory budget, so a body can be rejected for two
/// reasons: it is too large (413), or the node is busy with others (503). One thread.
final class RequestBody {
    static final int MAX_BYTES = 4 << 20;

    /// Up to this size a body needs no part of the budget: the limit on connections bounds the sum.
    private static final int UNCOUNTED_BYTES = 64 << 10;

    private final BodyMemory memory;
    private final InetAddress address;
    private byte[] bytes = new byte[0];
    private int size;
    private int reservedBytes;

    RequestBody(BodyMemory memory, InetAddress address) {
        this.memory = memory;
        this.address = address;
    }

    /// Makes room for a body of this total size.
    void reserve(long totalBytes) {
        if (totalBytes > MAX_BYTES)
            throw new HttpError(
                    413,
                    "the request body is too large: the limit is " + (MAX_BYTES >> 20) + " MiB (" + MAX_BYTES
                            + " bytes); `chronik produce` sends larger records");
        if (totalBytes <= Math.max(UNCOUNTED_BYTES, reservedBytes)) return;
        memory.add(address, totalBytes - reservedBytes);
        reservedBytes = (int) totalBytes;
    }

    void append(ByteBuf piece) {
        int newSize = size + piece.readableBytes();
        reserve(newSize);
        if (newSize > bytes.length) bytes = Arrays.copyOf(bytes, Math.clamp(2L * bytes.length, newSize, MAX_BYTES));
        piece.readBytes(bytes, size, piece.readableBytes());
        size = newSize;
    }

    ByteBuffer content() {
        return ByteBuffer.wrap(bytes, 0, size);
    }

    /// Returns the memory, for the next request.
    void clear() {
        memory.add(address, -reservedBytes);
        reservedBytes = 0;
        bytes = new byte[0];
        size = 0;
    }
}
