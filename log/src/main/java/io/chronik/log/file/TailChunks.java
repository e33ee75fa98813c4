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
    private final List<Chunk> chunks = new ArrayList<>();
    private long begin;
    private long capacity;

    /// The memory at `address` holds the file's bytes from `position` on. It is freed when the tail and all loans
    /// have released it.
    private record Chunk(long position, int address, int sizeBytes, AtomicInteger users) {
        long end() {
            return position + sizeBytes;
        }

        int addressOf(long filePosition) {
            return address + (int) (filePosition - position);
        }

        /// How many bytes of [from, to) it has. It must contain `from`.
        int count(long from, long to) {
            return (int) (Math.min(to, end()) - from);
        }

        void release(TailMemory memory) {
            if (users.decrementAndGet() == 0) memory.giveBack(address, sizeBytes);
        }
    }

    TailChunks(TailMemory memory, long begin) {
        this.memory = memory;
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
            capacity += chunkBytes;
        }
        return true;
    }

    /// Copies the remaining bytes of `source` to `position`, without changing `source`.
    void put(long position, ByteBuffer source) {
        long to = position + source.remaining();
        long at = position;
        for (int i = indexOf(position); at < to; i++) {
            Chunk chunk = chunks.get(i);
            int count = chunk.count(at, to);
            memory.bytes().put(chunk.addressOf(at), source, source.position() + (int) (at - position), count);
            at += count;
        }
    }

    /// Appends [from, to) to `target`.
    void get(long from, long to, ByteBuffer target) {
        long at = from;
        for (int i = indexOf(from); at < to; i++) {
            Chunk chunk = chunks.get(i);
            int count = chunk.count(at, to);
            target.put(target.position(), memory.bytes(), chunk.addressOf(at), count);
            target.position(target.position() + count);
            at += count;
        }
    }

    /// Views, not copies, of the memory for [from, to).
    List<ByteBuffer> views(long from, long to) {
        List<ByteBuffer> views = new ArrayList<>(2);
        long at = from;
        for (int i = indexOf(from); at < to; i++) {
            Chunk chunk = chunks.get(i);
            int count = chunk.count(at, to);
            views.add(memory.bytes().slice(chunk.addressOf(at), count));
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
        int count = 0;
        for (; count < chunks.size() && chunks.get(count).end() <= position; count++) {
            begin = chunks.get(count).end();
            chunks.get(count).release(memory);
        }
        chunks.subList(0, count).clear();
    }

    /// The index of the last chunk that starts at or below `position`.
    private int indexOf(long position) {
        int high = chunks.size() - 1;
        if (high <= 0 || chunks.get(high).position() <= position) return Math.max(0, high);
        int low = 0;
        while (high - low > 1) {
            int middle = (low + high) >>> 1;
            if (chunks.get(middle).position() <= position) low = middle;
            else high = middle;
        }
        return low;
    }
}
