package io.chronik.log.cleaner;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.nio.ByteBuffer;
import java.security.SecureRandom;

/// The cleaner's offset map: the newest offset of each key. A key is stored as two universal hashes with secret
/// seeds, so an entry takes three longs whatever the key's length, and no client can choose keys that collide. The map
/// consists of many tables, so that growing needs little extra memory. Callers enforce the size limit with
/// [#hasRoomFor]. Not thread-safe.
final class KeyOffsets {
    private static final int TABLES = 256;
    private static final int FIRST_SLOTS = 4;
    private static final int SLOT_LONGS = 3;
    private static final Hasher64 HIGH = secretHasher();
    private static final Hasher64 LOW = secretHasher();

    private final int limit;
    private final HashStream64 high = HIGH.hashStream();
    private final HashStream64 low = LOW.hashStream();
    private final byte[] piece = new byte[256];

    /// A slot has both hashes, and the offset plus one, which is 0 if it is free.
    private final long[][] tables = new long[TABLES][FIRST_SLOTS * SLOT_LONGS];

    private final int[] counts = new int[TABLES];
    private int count;

    KeyOffsets(int limit) {
        this.limit = limit;
    }

    private static Hasher64 secretHasher() {
        SecureRandom random = new SecureRandom();
        return Hashing.polymurHash2_0(0, random.nextLong(), random.nextLong());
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
        while (pieceOfKey.hasRemaining()) {
            int length = Math.min(piece.length, pieceOfKey.remaining());
            pieceOfKey.get(piece, 0, length);
            high.putBytes(piece, 0, length);
            low.putBytes(piece, 0, length);
        }
    }

    void put(long offset) {
        long keyHigh = take(high);
        int table = tableOf(keyHigh);
        int slots = tables[table].length / SLOT_LONGS;
        if (counts[table] >= slots * 7 / 8) grow(table, slots);
        if (!store(tables[table], keyHigh, take(low), offset + 1)) return;
        counts[table]++;
        count++;
    }

    void skip() {
        high.reset();
        low.reset();
    }

    /// The slot of the key that was just fed. It is valid until the next [#put].
    int find() {
        long keyHigh = take(high);
        int table = tableOf(keyHigh);
        return position(tables[table], keyHigh, take(low)) / SLOT_LONGS * TABLES + table;
    }

    /// The newest offset of the slot's key, or -1 if that key is unknown.
    long offsetIn(int slot) {
        return tables[slot % TABLES][slot / TABLES * SLOT_LONGS + 2] - 1;
    }

    private static long take(HashStream64 stream) {
        long hash = stream.getAsLong();
        stream.reset();
        return hash;
    }

    private static int tableOf(long keyHigh) {
        return (int) keyHigh & (TABLES - 1);
    }

    /// Where the key is, or else the free slot that it would get.
    private static int position(long[] table, long keyHigh, long keyLow) {
        int at = (int) Math.unsignedMultiplyHigh(keyHigh, table.length / SLOT_LONGS) * SLOT_LONGS;
        while (table[at + 2] != 0 && (table[at] != keyHigh || table[at + 1] != keyLow)) {
            at += SLOT_LONGS;
            if (at == table.length) at = 0;
        }
        return at;
    }

    /// Returns whether the key is new.
    private static boolean store(long[] table, long keyHigh, long keyLow, long value) {
        int at = position(table, keyHigh, keyLow);
        boolean isNew = table[at + 2] == 0;
        table[at] = keyHigh;
        table[at + 1] = keyLow;
        table[at + 2] = value;
        return isNew;
    }

    /// A table stops at the size that the limit fills to 80 %, unless it gets more than its share.
    private void grow(int table, int slots) {
        int planned = limit / TABLES * 5 / 4;
        int next = slots < planned ? Math.min(4 * slots, planned) : slots + slots / 4;
        long[] old = tables[table];
        tables[table] = new long[next * SLOT_LONGS];
        for (int at = 0; at < old.length; at += SLOT_LONGS)
            if (old[at + 2] != 0) store(tables[table], old[at], old[at + 1], old[at + 2]);
    }
}
