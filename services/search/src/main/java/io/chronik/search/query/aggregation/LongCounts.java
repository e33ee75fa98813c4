package io.chronik.search.query.aggregation;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/// A positive `int` for each of some `long` keys, without an object for each.
final class LongCounts {
    /// The limit of a hash table, which then takes 24 MiB.
    static final int MAX_KEYS = 1_000_000;

    /// Null if the keys are the indexes of the counts.
    private long @Nullable [] keys;
    private int[] counts;
    private int size;

    interface Visitor {
        void visit(long key, int count);
    }

    LongCounts() {
        keys = new long[16];
        counts = new int[16];
    }

    private LongCounts(int keyLimit) {
        counts = new int[keyLimit];
    }

    /// The counts for the values that the documents have in the column.
    static LongCounts of(Column column, DocSet docs) throws IOException {
        int limit = column.denseLimit();
        return limit > 0 && limit / 8 <= docs.size() ? new LongCounts(limit) : new LongCounts();
    }

    int size() {
        return size;
    }

    /// 0 for an absent key.
    int get(long key) {
        return counts[slot(key)];
    }

    /// Returns false, and changes nothing, if there is no room for a new key.
    boolean add(long key, int amount) {
        int slot = slot(key);
        if (counts[slot] == 0) {
            if (keys != null && size == MAX_KEYS) return false;
            if (keys != null) keys[slot] = key;
            size++;
        }
        counts[slot] += amount;
        if (keys != null && size > keys.length / 2) grow(keys);
        return true;
    }

    void forEach(Visitor visitor) {
        for (int slot = 0; slot < counts.length; slot++) {
            if (counts[slot] != 0) visitor.visit(keys == null ? slot : keys[slot], counts[slot]);
        }
    }

    /// Spreads the bits of a key over all 64.
    static long hash(long key) {
        long mixed = (key ^ (key >>> 32)) * 0x9E3779B97F4A7C15L;
        mixed = (mixed ^ (mixed >>> 29)) * 0xBF58476D1CE4E5B9L;
        return mixed ^ (mixed >>> 32);
    }

    private int slot(long key) {
        long[] table = keys;
        if (table == null) return (int) key;
        int mask = table.length - 1;
        int slot = (int) hash(key) & mask;
        while (counts[slot] != 0 && table[slot] != key) slot = (slot + 1) & mask;
        return slot;
    }

    private void grow(long[] oldKeys) {
        int[] oldCounts = counts;
        long[] newKeys = new long[2 * oldKeys.length];
        keys = newKeys;
        counts = new int[newKeys.length];
        for (int old = 0; old < oldKeys.length; old++) {
            if (oldCounts[old] == 0) continue;
            int slot = slot(oldKeys[old]);
            newKeys[slot] = oldKeys[old];
            counts[slot] = oldCounts[old];
        }
    }
}
