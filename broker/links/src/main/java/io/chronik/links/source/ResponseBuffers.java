package io.chronik.links.source;

import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.network.InvalidReceiveException;

/// The memory that responses from the source are read into.
///
/// A large response goes into a reused direct buffer if one is free, so that its records travel from the socket to
/// the log without a copy on the heap. A response above [#MAX_RESPONSE_BYTES] closes the connection: the reply of a
/// TLS or HTTP port reads as a size of hundreds of megabytes, and allocating that would end the node.
///
/// One thread allocates; any thread releases.
final class ResponseBuffers implements MemoryPool {
    static final int MAX_RESPONSE_BYTES =
            (int) Math.min(128 << 20, Runtime.getRuntime().maxMemory() / 8);

    private static final int SMALL_BYTES = 128 << 10;
    /// The records of a full fetch, and the headers of its partitions.
    private static final int POOLED_BYTES = SourceClient.FETCH_BYTES + (256 << 10);

    /// Direct memory is limited for the whole process, and the node's listeners need it too.
    private static final Semaphore DIRECT_BUFFERS =
            new Semaphore((int) Math.min(32, Runtime.getRuntime().maxMemory() / 16 / POOLED_BYTES));

    private final Queue<ByteBuffer> free = new ConcurrentLinkedQueue<>();
    private int unallocated;
    private int allocated;
    private int rejectedSize;

    /// Allocates at most `pooled` direct buffers, when they are first needed.
    ResponseBuffers(int pooled) {
        this.unallocated = pooled;
    }

    @Override
    public ByteBuffer tryAllocate(int sizeBytes) {
        if (sizeBytes > MAX_RESPONSE_BYTES) {
            rejectedSize = sizeBytes;
            throw new InvalidReceiveException("a response of " + sizeBytes + " bytes is too large");
        }
        if (sizeBytes <= SMALL_BYTES || sizeBytes > POOLED_BYTES) return ByteBuffer.allocate(sizeBytes);
        ByteBuffer buffer = free.poll();
        if (buffer == null && unallocated > 0 && DIRECT_BUFFERS.tryAcquire()) {
            unallocated--;
            allocated++;
            buffer = ByteBuffer.allocateDirect(POOLED_BYTES);
        }
        return buffer == null ? ByteBuffer.allocate(sizeBytes) : buffer.clear().limit(sizeBytes);
    }

    @Override
    public void release(ByteBuffer buffer) {
        if (buffer.isDirect()) free.add(buffer);
    }

    /// Leaves the direct buffers to the garbage collector: the client is closed, or its caller keeps the responses.
    void stopPooling() {
        DIRECT_BUFFERS.release(allocated);
        allocated = 0;
        unallocated = 0;
        free.clear();
    }

    /// The size of the last response that was too large, or 0 if there was none since the previous call.
    int takeRejectedSize() {
        int size = rejectedSize;
        rejectedSize = 0;
        return size;
    }

    @Override
    public long size() {
        return Long.MAX_VALUE;
    }

    @Override
    public long availableMemory() {
        return Long.MAX_VALUE;
    }

    @Override
    public boolean isOutOfMemory() {
        return false;
    }
}
