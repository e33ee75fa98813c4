package io.chronik.log.file;

import io.chronik.log.disk.Disk;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/// The memory of all tails of a data directory, handed out in chunks whose sizes are powers of two (a buddy
/// allocator). Low addresses are used first, so memory that is never needed never becomes resident. Thread-safe.
final class TailMemory {
    static final int NONE = -1;

    /// The first use of a page can take milliseconds on a virtual machine, so this much is made resident in the
    /// background before an append needs it.
    private static final int PREPARED_BYTES = 4 << 20;

    private final Disk.Memory memory;
    private final ByteBuffer bytes;
    private final Executor background;
    private final int blockBytes;

    /// `free[order]` has bit `i` if the `i`th chunk of `blockBytes << order` bytes is free.
    private final BitSet[] free;

    private final AtomicInteger lentBytes = new AtomicInteger();
    private int usedBytes;
    private int preparedTo;

    TailMemory(Disk.Memory memory, TailLimits limits, Executor background) {
        this.memory = memory;
        this.bytes = memory.bytes();
        this.background = background;
        this.blockBytes = limits.blockBytes();
        this.free = new BitSet[orderOf(limits.pieceBytes()) + 1];
        // The largest chunks first, and smaller ones for the remainder.
        for (int order = free.length - 1, covered = 0; order >= 0; order--) {
            int sizeBytes = blockBytes << order;
            free[order] = new BitSet();
            free[order].set(covered / sizeBytes, bytes.capacity() / sizeBytes);
            covered = bytes.capacity() / sizeBytes * sizeBytes;
        }
    }

    /// All of the memory. Use only its absolute methods.
    ByteBuffer bytes() {
        return bytes;
    }

    synchronized int usedBytes() {
        return usedBytes;
    }

    /// Returns the address of a chunk, or [#NONE] if there is no free one of that size.
    synchronized int take(int sizeBytes) {
        int wanted = orderOf(sizeBytes);
        int order = wanted;
        while (order < free.length && free[order].isEmpty()) order++;
        if (order == free.length) return NONE;
        int index = free[order].nextSetBit(0);
        free[order].clear(index);
        for (; order > wanted; order--) {
            index *= 2;
            free[order - 1].set(index + 1);
        }
        usedBytes += sizeBytes;
        prepareBeyond((index + 1) * sizeBytes);
        return index * sizeBytes;
    }

    private void prepareBeyond(int address) {
        if (address + PREPARED_BYTES / 2 <= preparedTo || preparedTo == bytes.capacity()) return;
        int from = preparedTo;
        int to = Math.min(bytes.capacity(), from + PREPARED_BYTES);
        preparedTo = to;
        background.execute(() -> memory.makeResident(from, to));
    }

    synchronized void giveBack(int address, int sizeBytes) {
        usedBytes -= sizeBytes;
        int order = orderOf(sizeBytes);
        int index = address / sizeBytes;
        for (; order < free.length - 1 && free[order].get(index ^ 1); order++) {
            free[order].clear(index ^ 1);
            index /= 2;
        }
        free[order].set(index);
    }

    private int orderOf(int sizeBytes) {
        return Integer.numberOfTrailingZeros(sizeBytes / blockBytes);
    }

    /// Returns the memory to the operating system if no chunk is in use, and says whether that is so.
    synchronized boolean releaseIfUnused() {
        if (usedBytes > 0) return false;
        if (preparedTo > 0) memory.release();
        preparedTo = 0;
        return true;
    }

    /// Counts chunks that a response holds. Consumers that stop reading may hold at most a quarter of the memory.
    boolean tryLend(int sizeBytes) {
        if (lentBytes.addAndGet(sizeBytes) <= bytes.capacity() / 4) return true;
        onReturned(sizeBytes);
        return false;
    }

    void onReturned(int sizeBytes) {
        lentBytes.addAndGet(-sizeBytes);
    }
}
