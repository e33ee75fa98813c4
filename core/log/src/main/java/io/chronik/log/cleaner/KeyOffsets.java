package io.chronik.log.cleaner;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;

/// The cleaner's offset map: the newest offset of each key. Keys are stored as the first 128 bits of their SHA-256,
/// so an entry takes three longs whatever the key's length. Callers enforce the size limit with [#hasRoomFor]. Not
/// thread-safe.
final class KeyOffsets {
    private static final int FIRST_SLOTS = 1024;
    private static final long FREE = -1;

    private final int limit;
    private final MessageDigest digest;
    private long[] high = new long[FIRST_SLOTS];
    private long[] low = new long[FIRST_SLOTS];
    private long[] offsets = filled(FIRST_SLOTS);
    private int count;

    KeyOffsets(int limit) {
        this.limit = limit;
        try {
            this.digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException everyJdkHasIt) {
            throw new IllegalStateException(everyJdkHasIt);
        }
    }

    private static long[] filled(int slots) {
        long[] offsets = new long[slots];
        Arrays.fill(offsets, FREE);
        return offsets;
    }

    boolean isAtMostHalfFull() {
        return count <= limit / 2;
    }

    /// Whether `keys` more keys fit within the limit.
    boolean hasRoomFor(int keys) {
        return count + (long) keys <= limit;
    }

    /// Feeds the next key, piece by piece, for the following call of [#put], [#skip] or [#find].
    void add(ByteBuffer pieceOfKey) {
        digest.update(pieceOfKey);
    }

    void put(long offset) {
        if (count * 2 >= offsets.length) grow();
        ByteBuffer hash = ByteBuffer.wrap(digest.digest());
        int slot = slot(hash.getLong(0), hash.getLong(Long.BYTES));
        if (offsets[slot] == FREE) count++;
        high[slot] = hash.getLong(0);
        low[slot] = hash.getLong(Long.BYTES);
        offsets[slot] = offset;
    }

    void skip() {
        digest.reset();
    }

    /// The slot of the key that was just fed. It is valid until the next [#put].
    int find() {
        ByteBuffer hash = ByteBuffer.wrap(digest.digest());
        return slot(hash.getLong(0), hash.getLong(Long.BYTES));
    }

    /// The newest offset of the slot's key, or -1 if that key is unknown.
    long offsetIn(int slot) {
        return offsets[slot];
    }

    private int slot(long keyHigh, long keyLow) {
        int slot = (int) keyHigh & (offsets.length - 1);
        while (offsets[slot] != FREE && (high[slot] != keyHigh || low[slot] != keyLow)) {
            slot = (slot + 1) & (offsets.length - 1);
        }
        return slot;
    }

    private void grow() {
        long[] oldHigh = high;
        long[] oldLow = low;
        long[] oldOffsets = offsets;
        high = new long[oldHigh.length * 2];
        low = new long[oldLow.length * 2];
        offsets = filled(oldOffsets.length * 2);
        for (int i = 0; i < oldOffsets.length; i++) {
            if (oldOffsets[i] == FREE) continue;
            int slot = slot(oldHigh[i], oldLow[i]);
            high[slot] = oldHigh[i];
            low[slot] = oldLow[i];
            offsets[slot] = oldOffsets[i];
        }
    }
}
