package io.chronik.links.source;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.memory.MemoryPool;
import org.apache.kafka.common.network.InvalidReceiveException;
import org.jspecify.annotations.Nullable;

/// The memory that responses from the source are read into.
///
/// A large response goes into a reused direct buffer if one is free, so that its records travel from the socket to
/// the log without a copy on the heap. A response above [#MAX_RESPONSE_BYTES] closes the connection: the reply of a
/// TLS or HTTP port reads as a size of hundreds of megabytes, and allocating that would end the node.
///
/// Each broker of each source can send a batch of any size. So the large responses of all links share a part of the
/// heap, and one that does not fit stays in its socket. A link that holds none always gets one, and so never waits for
/// another link.
///
/// One thread allocates; any thread releases.
final class SourceBuffers implements MemoryPool {
    static final int MAX_RESPONSE_BYTES =
            (int) Math.min(128 << 20, Runtime.getRuntime().maxMemory() / 8);

    private static final int SMALL_BYTES = 128 << 10;
    /// The records of a full fetch, and the headers of its partitions.
    private static final int POOLED_BYTES = SourceClient.FETCH_BYTES + (256 << 10);

    /// Direct memory is limited for the whole process, and the node's listeners need it too.
    private static final Semaphore DIRECT_BUFFERS =
            new Semaphore((int) Math.min(32, Runtime.getRuntime().maxMemory() / 16 / POOLED_BYTES));

    private static final AtomicLong HEAP_ROOM_BYTES =
            new AtomicLong(Runtime.getRuntime().maxMemory() / 16);

    private final Queue<ByteBuffer> free = new ConcurrentLinkedQueue<>();
    private final AtomicLong heapRoomBytes;
    /// Guarded by this object's monitor, like the two flags.
    private final Set<ByteBuffer> counted = Collections.newSetFromMap(new IdentityHashMap<>());

    private boolean isCounting;
    private boolean isWaiting;
    private int unallocated;
    private int allocated;
    private int rejectedSize;

    /// Allocates at most `pooled` direct buffers, when they are first needed. With none, responses need no release.
    SourceBuffers(int pooled) {
        this(pooled, HEAP_ROOM_BYTES);
    }

    SourceBuffers(int pooled, AtomicLong heapRoomBytes) {
        this.heapRoomBytes = heapRoomBytes;
        this.isCounting = pooled > 0;
        this.unallocated = pooled;
    }

    @Override
    public @Nullable ByteBuffer tryAllocate(int sizeBytes) {
        if (sizeBytes > MAX_RESPONSE_BYTES) {
            rejectedSize = sizeBytes;
            throw new InvalidReceiveException("a response of " + sizeBytes + " bytes is too large");
        }
        if (sizeBytes <= SMALL_BYTES) return ByteBuffer.allocate(sizeBytes);
        if (sizeBytes > POOLED_BYTES) return onHeap(sizeBytes);
        ByteBuffer buffer = free.poll();
        if (buffer == null && unallocated > 0 && DIRECT_BUFFERS.tryAcquire()) {
            unallocated--;
            allocated++;
            buffer = ByteBuffer.allocateDirect(POOLED_BYTES);
        }
        return buffer == null ? onHeap(sizeBytes) : buffer.clear().limit(sizeBytes);
    }

    /// After null, Kafka's selector does not read the connection until [#isOutOfMemory] is false.
    private synchronized @Nullable ByteBuffer onHeap(int sizeBytes) {
        if (!isCounting) return ByteBuffer.allocate(sizeBytes);
        if (heapRoomBytes.addAndGet(-sizeBytes) < 0 && !counted.isEmpty()) {
            heapRoomBytes.addAndGet(sizeBytes);
            isWaiting = true;
            return null;
        }
        ByteBuffer buffer = ByteBuffer.allocate(sizeBytes);
        counted.add(buffer);
        return buffer;
    }

    @Override
    public void release(ByteBuffer buffer) {
        if (buffer.isDirect()) free.add(buffer);
        else uncount(buffer);
    }

    /// Unlike [#release], it may be repeated.
    synchronized void uncount(ByteBuffer buffer) {
        if (!counted.remove(buffer)) return;
        heapRoomBytes.addAndGet(buffer.capacity());
        isWaiting = false;
    }

    /// Leaves the direct buffers to the garbage collector: the client is closed, or its caller keeps the responses.
    synchronized void stopPooling() {
        isCounting = false;
        List.copyOf(counted).forEach(this::uncount);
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
    public synchronized boolean isOutOfMemory() {
        return isWaiting;
    }
}
