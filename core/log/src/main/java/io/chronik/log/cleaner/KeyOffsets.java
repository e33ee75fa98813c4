package io.chronik.log.cleaner;

import com.dynatrace.hash4j.hashing.HashStream64;
import com.dynatrace.hash4j.hashing.Hasher64;
import com.dynatrace.hash4j.hashing.Hashing;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Arrays;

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
    /// The end of the key that is being fed. Only a longer key goes through the streams, which are slower.
    private final byte[] piece = new byte[256];

    private int pieceBytes;
    private boolean isStreamed;
    /// For each slot, 0 if it is free, and else some bits of its key's hash. They take a 25th of the map, so most
    /// lookups of an unknown key end in the CPU cache.
    private final byte[][] tags = new byte[TABLES][FIRST_SLOTS];

    /// A slot has both hashes, and the offset plus one, which is 0 if it is free.
    private final long[][] tables = new long[TABLES][FIRST_SLOTS * SLOT_LONGS];

    private final int[] counts = new int[TABLES];
    private int count;
    private long replacedEndOffset;
    private long foundHash;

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

    /// No offset from here on was replaced by a later [#put] of its key.
    long replacedEndOffset() {
        return replacedEndOffset;
    }

    /// Keeps the memory.
    void clear() {
        for (long[] table : tables) Arrays.fill(table, 0);
        for (byte[] table : tags) Arrays.fill(table, (byte) 0);
        Arrays.fill(counts, 0);
        count = 0;
        replacedEndOffset = 0;
    }

    /// Feeds the next key, piece by piece, for the following call of [#put], [#skip] or [#find].
    void add(ByteBuffer source, int at, int length) {
        for (int done = 0; done < length; ) {
            if (pieceBytes == piece.length) stream();
            int part = Math.min(piece.length - pieceBytes, length - done);
            source.get(at + done, piece, pieceBytes, part);
            pieceBytes += part;
            done += part;
        }
    }

    private void stream() {
        high.putBytes(piece, 0, pieceBytes);
        low.putBytes(piece, 0, pieceBytes);
        pieceBytes = 0;
        isStreamed = true;
    }

    private long hash(Hasher64 hasher, HashStream64 ofLongKey) {
        if (!isStreamed) return hasher.hashBytesToLong(piece, 0, pieceBytes);
        stream();
        return ofLongKey.getAsLong();
    }

    void put(long offset) {
        long keyHigh = hash(HIGH, high);
        int table = tableOf(keyHigh);
        if (counts[table] >= tags[table].length * 7 / 8) grow(table);
        int index = indexOfFed(keyHigh);
        if (tags[table][index] == 0) {
            counts[table]++;
            count++;
        } else replacedEndOffset = Math.max(replacedEndOffset, tables[table][index * SLOT_LONGS + 2]);
        store(index, keyHigh, hash(LOW, low), offset + 1);
        skip();
    }

    void skip() {
        pieceBytes = 0;
        if (!isStreamed) return;
        isStreamed = false;
        high.reset();
        low.reset();
    }

    /// The slot of the key that was just fed. It is valid until the next [#put]. Unknown keys share slots.
    int find() {
        long keyHigh = hash(HIGH, high);
        foundHash = keyHigh;
        int index = indexOfFed(keyHigh);
        skip();
        return index * TABLES + tableOf(keyHigh);
    }

    /// One of the two hashes of the key of the last [#find]. It is the same in all maps of this process.
    long foundHash() {
        return foundHash;
    }

    /// False if no key has this [#foundHash].
    boolean mayHave(long keyHigh) {
        byte[] tagged = tags[tableOf(keyHigh)];
        int index = (int) Math.unsignedMultiplyHigh(keyHigh, tagged.length);
        while (tagged[index] != 0) {
            if (tagged[index] == tagOf(keyHigh) && tables[tableOf(keyHigh)][index * SLOT_LONGS] == keyHigh) return true;
            if (++index == tagged.length) index = 0;
        }
        return false;
    }

    /// The newest offset of the slot's key, or -1 if that key is unknown.
    long offsetIn(int slot) {
        if (tags[slot % TABLES][slot / TABLES] == 0) return -1;
        return tables[slot % TABLES][slot / TABLES * SLOT_LONGS + 2] - 1;
    }

    private static int tableOf(long keyHigh) {
        return (int) keyHigh & (TABLES - 1);
    }

    private static byte tagOf(long keyHigh) {
        return (byte) Math.max(1, (keyHigh >>> Byte.SIZE) & 0xff);
    }

    /// Where the key that was just fed is in its table, or else the free slot that it would get.
    private int indexOfFed(long keyHigh) {
        byte[] tagged = tags[tableOf(keyHigh)];
        long[] table = tables[tableOf(keyHigh)];
        byte tag = tagOf(keyHigh);
        int index = (int) Math.unsignedMultiplyHigh(keyHigh, tagged.length);
        while (tagged[index] != 0) {
            int at = index * SLOT_LONGS;
            if (tagged[index] == tag && table[at] == keyHigh && table[at + 1] == hash(LOW, low)) break;
            if (++index == tagged.length) index = 0;
        }
        return index;
    }

    private void store(int index, long keyHigh, long keyLow, long value) {
        long[] table = tables[tableOf(keyHigh)];
        tags[tableOf(keyHigh)][index] = tagOf(keyHigh);
        table[index * SLOT_LONGS] = keyHigh;
        table[index * SLOT_LONGS + 1] = keyLow;
        table[index * SLOT_LONGS + 2] = value;
    }

    /// A table stops at the size that the limit fills to 80 %, unless it gets more than its share.
    private void grow(int table) {
        int slots = tags[table].length;
        int planned = limit / TABLES * 5 / 4;
        int next = slots < planned ? Math.min(2 * slots, planned) : slots + slots / 4;
        long[] old = tables[table];
        tables[table] = new long[next * SLOT_LONGS];
        tags[table] = new byte[next];
        for (int at = 0; at < old.length; at += SLOT_LONGS) {
            if (old[at + 2] == 0) continue;
            int index = (int) Math.unsignedMultiplyHigh(old[at], next);
            while (tags[table][index] != 0) index = (index + 1) % next;
            store(index, old[at], old[at + 1], old[at + 2]);
        }
    }
}
