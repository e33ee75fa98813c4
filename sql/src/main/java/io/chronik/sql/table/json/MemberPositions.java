package io.chronik.sql.table.json;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/// Where the values of some members are in the object that was scanned last. If a name is repeated, its last value
/// is taken. Not thread-safe.
public final class MemberPositions {
    private final byte[][] names;
    private final int[] starts;
    private final int[] ends;

    /// A hash table with linear probing. An entry is an index into `names` plus one, or 0 if it is free.
    private final int[] slots;

    /// The names must be distinct.
    public MemberPositions(List<String> wanted) {
        names = wanted.stream()
                .map(name -> name.getBytes(StandardCharsets.UTF_8))
                .toArray(byte[][]::new);
        starts = new int[names.length];
        ends = new int[names.length];
        slots = new int[Integer.highestOneBit(names.length * 8 + 256)];
        for (int index = 0; index < names.length; index++) {
            int slot = hash(names[index], 0, names[index].length);
            while (slots[slot] != 0) slot = (slot + 1) & (slots.length - 1);
            slots[slot] = index + 1;
        }
    }

    public boolean has(int index) {
        return ends[index] != 0;
    }

    public int start(int index) {
        return starts[index];
    }

    public int end(int index) {
        return ends[index];
    }

    void clear() {
        Arrays.fill(ends, 0);
    }

    /// @param nameStart at the opening quote
    /// @param isPlain whether the name is known to have no escapes
    void offer(byte[] in, int nameStart, int nameEnd, boolean isPlain, int valueStart, int valueEnd) {
        int index = isPlain
                ? indexOf(in, nameStart + 1, nameEnd - 1)
                : indexOf(JsonStrings.unquote(in, nameStart, nameEnd));
        if (index < 0) return;
        starts[index] = valueStart;
        ends[index] = valueEnd;
    }

    private int indexOf(byte[] name) {
        return indexOf(name, 0, name.length);
    }

    private int indexOf(byte[] in, int start, int end) {
        for (int slot = hash(in, start, end); slots[slot] != 0; slot = (slot + 1) & (slots.length - 1)) {
            byte[] name = names[slots[slot] - 1];
            if (Arrays.equals(name, 0, name.length, in, start, end)) return slots[slot] - 1;
        }
        return -1;
    }

    private int hash(byte[] in, int start, int end) {
        int length = end - start;
        if (length < 3) return length == 0 ? 0 : (in[start] * 31 + in[end - 1]) & (slots.length - 1);
        int sample = length + (in[start] << 5) + (in[end - 3] << 11) + (in[end - 2] << 18) + (in[end - 1] << 25);
        return ((sample * 0x9E3779B1) >>> 15) & (slots.length - 1);
    }
}
