package io.chronik.queues.partition.ranges;

import java.util.Arrays;
import java.util.function.LongConsumer;

/// A binary min-heap of (rank, offset) in one array, at 16 bytes per record.
public final class OffsetHeap {
    private static final int MIN_CAPACITY = 16;

    private long[] slots = new long[2 * MIN_CAPACITY];
    private int size;

    public int size() {
        return size;
    }

    public long heapBytes() {
        return 8L * slots.length;
    }

    /// `Long.MAX_VALUE` if the heap is empty.
    public long firstRank() {
        return size == 0 ? Long.MAX_VALUE : slots[0];
    }

    public long firstOffset() {
        return slots[1];
    }

    /// It visits only the records that it counts, and their children.
    public long countUpTo(long rank) {
        return countUpTo(rank, 0);
    }

    private long countUpTo(long rank, int at) {
        return at >= size || slots[2 * at] > rank ? 0 : 1 + countUpTo(rank, 2 * at + 1) + countUpTo(rank, 2 * at + 2);
    }

    public void add(long rank, long offset) {
        if (2 * size == slots.length) slots = Arrays.copyOf(slots, 2 * (size + size / 2));
        int at = size++;
        for (int parent = (at - 1) / 2; at > 0 && precedes(rank, offset, parent); parent = (at - 1) / 2) {
            set(at, slots[2 * parent], slots[2 * parent + 1]);
            at = parent;
        }
        set(at, rank, offset);
    }

    public void removeFirst() {
        size--;
        siftDown(0, slots[2 * size], slots[2 * size + 1]);
        shrink();
    }

    /// Removes the records below `offset`, and passes their offsets to `removed`.
    public void removeBelow(long offset, LongConsumer removed) {
        int kept = 0;
        for (int at = 0; at < size; at++) {
            if (slots[2 * at + 1] < offset) removed.accept(slots[2 * at + 1]);
            else set(kept++, slots[2 * at], slots[2 * at + 1]);
        }
        size = kept;
        for (int at = size / 2 - 1; at >= 0; at--) siftDown(at, slots[2 * at], slots[2 * at + 1]);
        shrink();
    }

    private void siftDown(int from, long rank, long offset) {
        int at = from;
        for (int child = 2 * at + 1; child < size; child = 2 * at + 1) {
            if (child + 1 < size && precedes(slots[2 * child + 2], slots[2 * child + 3], child)) child++;
            if (precedes(rank, offset, child)) break;
            set(at, slots[2 * child], slots[2 * child + 1]);
            at = child;
        }
        set(at, rank, offset);
    }

    private boolean precedes(long rank, long offset, int index) {
        long otherRank = slots[2 * index];
        return rank < otherRank || (rank == otherRank && offset < slots[2 * index + 1]);
    }

    private void set(int index, long rank, long offset) {
        slots[2 * index] = rank;
        slots[2 * index + 1] = offset;
    }

    private void shrink() {
        int needed = Math.max(MIN_CAPACITY, size);
        if (slots.length > 8L * needed) slots = Arrays.copyOf(slots, 4 * needed);
    }
}
