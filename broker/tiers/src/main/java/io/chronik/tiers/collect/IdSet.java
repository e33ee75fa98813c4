package io.chronik.tiers.collect;

import java.util.Arrays;
import java.util.stream.LongStream;

/// A set of object ids, at 11 to 22 bytes each. Not thread-safe.
final class IdSet {
    /// Open addressing. A free slot is 0.
    private long[] slots = new long[16];

    private int used;
    private boolean hasZero;

    void add(long id) {
        if (id == 0) {
            hasZero = true;
            return;
        }
        int slot = slotOf(id);
        if (slots[slot] == id) return;
        slots[slot] = id;
        if (++used > slots.length / 4 * 3) grow();
    }

    boolean contains(long id) {
        return id == 0 ? hasZero : slots[slotOf(id)] == id;
    }

    int size() {
        return used + (hasZero ? 1 : 0);
    }

    long[] sorted() {
        LongStream zero = hasZero ? LongStream.of(0) : LongStream.empty();
        return LongStream.concat(zero, Arrays.stream(slots).filter(id -> id != 0))
                .sorted()
                .toArray();
    }

    private int slotOf(long id) {
        int mask = slots.length - 1;
        int slot = (int) ((id * 0x9E3779B97F4A7C15L) >>> 32) & mask;
        while (slots[slot] != 0 && slots[slot] != id) slot = (slot + 1) & mask;
        return slot;
    }

    private void grow() {
        long[] old = slots;
        slots = new long[2 * old.length];
        for (long id : old) {
            if (id != 0) slots[slotOf(id)] = id;
        }
    }
}
