package io.chronik.log.file;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// Chunks of [TailMemory] for a contiguous, block-aligned range of a file, addressed by file position. Guarded by
/// the monitor of their [Tail].
final class TailChunks {
    private final TailMemory memory;
    private final ByteBuffer bytes;
    private final List<Chunk> chunks = new ArrayList<>();
    private long begin;
    private long capacity;

    /// Where the last chunk starts, in the file and in memory. Nearly every access is within it, and then needs no
    /// other object.
    private long lastPosition;

    private int lastAddress;

    /// The memory at `address` holds the file's bytes from `position` on. It is freed when the tail and all loans
    /// have released it.
    private record Chunk(long position, int address, int sizeBytes, AtomicInteger users) {
        long end() {
            return position + sizeBytes;
        }

        void release(TailMemory memory) {
            if (users.decrementAndGet() == 0) memory.giveBack(address, sizeBytes);
        }
    }

    TailChunks(TailMemory memory, long begin) {
        this.memory = memory;
        this.bytes = memory.bytes();
        this.begin = begin;
        this.capacity = begin;
    }

    long begin() {
        return begin;
    }

    /// The position after the last chunk.
    long capacity() {
        return capacity;
    }

    /// Adds chunks of `chunkBytes` until they reach `position`. Returns false if the memory runs out first.
    boolean growTo(long position, int chunkBytes) {
        while (capacity < position) {
            int address = memory.take(chunkBytes);
            if (address == TailMemory.NONE) return false;
            chunks.add(new Chunk(capacity, address, chunkBytes, new AtomicInteger(1)));
            lastPosition = capacity;
            lastAddress = address;
            capacity += chunkBytes;
        }
        return true;
    }

    /// Copies the remaining bytes of `source` to `position`, without changing `source`.
    void put(long position, ByteBuffer source) {
        long to = position + source.remaining();
        for (long at = position; at < to; ) {
            int count = contiguousBytes(at, to);
            bytes.put(addressOf(at), source, source.position() + (int) (at - position), count);
            at += count;
        }
    }

    /// Appends [from, to) to `target`.
    void get(long from, long to, ByteBuffer target) {
        for (long at = from; at < to; ) {
            int count = contiguousBytes(at, to);
            target.put(target.position(), bytes, addressOf(at), count).position(target.position() + count);
            at += count;
        }
    }

    /// Views, not copies, of the memory for [from, to).
    List<ByteBuffer> views(long from, long to) {
        List<ByteBuffer> views = new ArrayList<>(2);
        for (long at = from; at < to; ) {
            int count = contiguousBytes(at, to);
            views.add(bytes.slice(addressOf(at), count));
            at += count;
        }
        return views;
    }

    /// Views of [from, to) that stay valid after their chunks are dropped. Null if too much memory is lent.
    Tail.@Nullable Loan lend(long from, long to) {
        List<Chunk> lent = List.copyOf(chunks.subList(indexOf(from), indexOf(to - 1) + 1));
        int lentBytes = (int) (lent.getLast().end() - lent.getFirst().position());
        if (!memory.tryLend(lentBytes)) return null;
        for (Chunk chunk : lent) chunk.users().incrementAndGet();
        return new Tail.Loan(views(from, to), () -> {
            for (Chunk chunk : lent) chunk.release(memory);
            memory.onReturned(lentBytes);
        });
    }

    /// Drops the chunks that end at or below `position`.
    void dropBelow(long position) {
        if (position <= begin) return;
        int count = 0;
        for (; count < chunks.size() && chunks.get(count).end() <= position; count++) {
            begin = chunks.get(count).end();
            chunks.get(count).release(memory);
        }
        chunks.subList(0, count).clear();
    }

    private int addressOf(long position) {
        if (position >= lastPosition) return lastAddress + (int) (position - lastPosition);
        Chunk chunk = chunks.get(indexOf(position));
        return chunk.address() + (int) (position - chunk.position());
    }

    /// How many bytes of [from, to) are in the chunk that contains `from`.
    private int contiguousBytes(long from, long to) {
        long end = from >= lastPosition ? capacity : chunks.get(indexOf(from)).end();
        return (int) (Math.min(to, end) - from);
    }

    /// The index of the last chunk that starts at or below `position`.
    private int indexOf(long position) {
        int high = chunks.size();
        int low = 0;
        while (high - low > 1) {
            int middle = (low + high) >>> 1;
            if (chunks.get(middle).position() <= position) low = middle;
            else high = middle;
        }
        return low;
    }
}
