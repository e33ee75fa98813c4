package io.chronik.net.frame;

import io.chronik.net.NetworkSettings;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/// Splits the bytes of one connection into frames: `size int32 | size bytes`. Runs on the connection's event loop.
///
/// Memory is allocated for the bytes that have arrived, never for the declared size. A frame that fits in one read
/// buffer is a slice of that buffer. A longer frame is gathered in a buffer of its own, into which the socket then
/// reads directly (see [#receiveBuffer]). That buffer is at most `GROWTH` times the bytes received of this frame
/// and the previous one. A complete frame is always contiguous.
public final class FrameReader {
    private static final int GROWTH = 8;
    private static final int SIZE_UNKNOWN = -1;
    private static final int MIN_ROUNDED_BYTES = 32 << 10;
    private static final int MAX_POOLED_BYTES = 1 << 20;

    /// A complete frame without its size prefix. The receiver releases both the bytes and the grant.
    public record Frame(ByteBuf bytes, MemoryBudget.Grant grant) {
        public void release() {
            bytes.release();
            grant.release();
        }

        public boolean isProduce() {
            return bytes.readableBytes() >= Short.BYTES && bytes.getShort(bytes.readerIndex()) == ApiKeys.PRODUCE.id;
        }

        /// Copies the bytes and releases the frame.
        public byte[] taken() {
            try {
                return ByteBufUtil.getBytes(bytes);
            } finally {
                release();
            }
        }
    }

    private int maxRequestBytes;
    private final int maxOtherRequestBytes;
    private MemoryBudget budget;
    private boolean wholeFramesPass;
    private final ByteBufAllocator allocator;
    /// Read buffers with unprocessed bytes. There is more than one only while the connection is paused.
    private final ArrayDeque<ByteBuf> input = new ArrayDeque<>(2);

    private int size = SIZE_UNKNOWN;
    /// The size of the previous frame.
    private int sizeBefore;

    private int sizeWord;
    private int sizeWordBytes;
    private @Nullable ByteBuf partial;
    private MemoryBudget.@Nullable Grant grant;
    private boolean blocked;
    private boolean fromSocket = true;

    public FrameReader(NetworkSettings settings, MemoryBudget budget, ByteBufAllocator allocator) {
        this(settings.maxRequestBytes(), settings.maxOtherRequestBytes(), budget, allocator);
    }

    /// A reader for responses: accepts frames of any API up to `maxBytes`.
    public FrameReader(int maxBytes, MemoryBudget budget, ByteBufAllocator allocator) {
        this(maxBytes, maxBytes, budget, allocator);
    }

    private FrameReader(
            int maxRequestBytes, int maxOtherRequestBytes, MemoryBudget budget, ByteBufAllocator allocator) {
        this.maxRequestBytes = maxRequestBytes;
        this.maxOtherRequestBytes = maxOtherRequestBytes;
        this.budget = budget;
        this.allocator = allocator;
    }

    /// Sets the size limit for later frames.
    public void limit(int maxBytes) {
        maxRequestBytes = maxBytes;
    }

    /// Sets the budget for later frames. With `wholeFramesPass`, a frame that has arrived completely is accepted
    /// even when the budget is exhausted.
    public void takeMemoryFrom(MemoryBudget other, boolean wholeFramesPass) {
        budget = other;
        this.wholeFramesPass = wholeFramesPass;
    }

    /// Takes ownership of `bytes`: either a new read buffer, or the buffer from [#receiveBuffer] with more bytes in
    /// it.
    @SuppressWarnings("ReferenceEquality") // Buffers compare by content, but this needs identity.
    public void offer(ByteBuf bytes) {
        if (bytes == partial || !bytes.isReadable()) bytes.release();
        else input.add(bytes);
    }

    /// Where the socket should read to next: the rest of the frame that is being gathered, or null for a fresh buffer.
    /// The caller owns one reference.
    @Nullable
    ByteBuf receiveBuffer() {
        return fromSocket && partial != null && partial.isWritable() && input.isEmpty() ? partial.retain() : null;
    }

    /// How many more bytes the frame that is being gathered has room for.
    public int awaitedBytes() {
        return partial == null ? 0 : partial.writableBytes();
    }

    /// Disables direct reads into frames, because the socket's bytes must be decrypted first.
    public void behindTls() {
        fromSocket = false;
    }

    /// A frame has begun and is not complete.
    public boolean midFrame() {
        return sizeWordBytes > 0 || size != SIZE_UNKNOWN;
    }

    /// Whether bytes have arrived that [#next] has not processed.
    public boolean hasInput() {
        return !input.isEmpty();
    }

    /// A copy of the first unprocessed bytes, at most `maxBytes`.
    public ByteBuffer peek(int maxBytes) {
        ByteBuffer copy = ByteBuffer.allocate(maxBytes);
        for (ByteBuf bytes : input)
            copy.put(bytes.nioBuffer(bytes.readerIndex(), Math.min(bytes.readableBytes(), copy.remaining())));
        return copy.flip();
    }

    /// Whether the last [#next] returned null because the memory budget is exhausted.
    public boolean blocked() {
        return blocked;
    }

    /// The next whole frame, or null until more has arrived.
    public @Nullable Frame next() throws BadFrame {
        blocked = false;
        while (true) {
            if (size == SIZE_UNKNOWN && !readSize()) return null;
            if (partial == null) {
                ByteBuf head = input.peek();
                if (head == null) return null;
                if (head.readableBytes() >= size) return slice(head);
                if (!gather(head.readableBytes())) return null;
            }
            ByteBuf gathered = partial;
            if (gathered == null) return null;
            fill(gathered);
            if (gathered.readableBytes() == size) return completed(gathered);
            if (gathered.isWritable()) return null;
            if (!grow(gathered)) return null;
        }
    }

    /// Releases all buffers and grants.
    public void close() {
        for (ByteBuf bytes; (bytes = input.poll()) != null; ) bytes.release();
        if (partial != null) partial.release();
        partial = null;
        if (grant != null) grant.release();
        grant = null;
    }

    private boolean readSize() throws BadFrame {
        for (ByteBuf head; (head = input.peek()) != null; ) {
            while (sizeWordBytes < 4 && head.isReadable()) {
                sizeWord = sizeWord << 8 | head.readUnsignedByte();
                sizeWordBytes++;
            }
            dropIfRead(head);
            if (sizeWordBytes == 4) {
                if (sizeWord <= 0 || sizeWord > maxRequestBytes) throw BadFrame.size(sizeWord);
                size = sizeWord;
                return true;
            }
        }
        return false;
    }

    private @Nullable Frame slice(ByteBuf head) throws BadFrame {
        checkSizeFor(head);
        MemoryBudget.Grant share = budget.newGrant();
        if (wholeFramesPass) share.take(size);
        else if (!share.grow(size)) {
            blocked = true;
            return null;
        }
        ByteBuf bytes = head.readRetainedSlice(size);
        dropIfRead(head);
        reset();
        return new Frame(bytes, share);
    }

    private boolean gather(int arrived) {
        int capacity = capacityFor(arrived);
        MemoryBudget.Grant share = budget.newGrant();
        blocked = !share.grow(capacity);
        if (blocked) return false;
        grant = share;
        partial = allocate(capacity);
        return true;
    }

    private void fill(ByteBuf gathered) {
        for (ByteBuf head; gathered.isWritable() && (head = input.peek()) != null; ) {
            gathered.writeBytes(head, Math.min(head.readableBytes(), gathered.writableBytes()));
            dropIfRead(head);
        }
    }

    private boolean grow(ByteBuf full) throws BadFrame {
        checkSizeFor(full);
        int capacity = capacityFor(full.readableBytes());
        MemoryBudget.Grant share = grant;
        blocked = share == null || !share.grow(capacity - full.capacity());
        if (blocked) return false;
        partial = allocate(capacity).writeBytes(full);
        full.release();
        return true;
    }

    /// Netty's pool rounds a large buffer up to a power of two, but picks a chunk by the size that was asked for. If
    /// that chunk is too small, each frame gets new memory, which has to be zeroed.
    private ByteBuf allocate(int capacity) {
        if (capacity < MIN_ROUNDED_BYTES || capacity > MAX_POOLED_BYTES) return allocator.directBuffer(capacity, size);
        return allocator.directBuffer(Integer.highestOneBit(2 * capacity - 1)).capacity(capacity);
    }

    private int capacityFor(int arrived) {
        return (int) Math.min(size, Math.max(4096L, ((long) arrived + sizeBefore) * GROWTH));
    }

    private void checkSizeFor(ByteBuf frame) throws BadFrame {
        if (size > maxOtherRequestBytes && frame.getShort(frame.readerIndex()) != ApiKeys.PRODUCE.id)
            throw new BadFrame("request too large for its API", size);
    }

    private Frame completed(ByteBuf bytes) throws BadFrame {
        checkSizeFor(bytes);
        MemoryBudget.Grant share = grant == null ? budget.newGrant() : grant;
        partial = null;
        grant = null;
        reset();
        return new Frame(bytes, share);
    }

    private void reset() {
        sizeBefore = size;
        size = SIZE_UNKNOWN;
        sizeWord = 0;
        sizeWordBytes = 0;
    }

    private void dropIfRead(ByteBuf head) {
        if (head.isReadable()) return;
        input.remove();
        head.release();
    }
}
