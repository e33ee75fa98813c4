package io.chronik.sql.table.json;

import io.chronik.schemas.connect.ConnectDeletes;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Where the values of some members are in the object that was scanned last. If a name is repeated, its last value
/// is taken. Not thread-safe.
public final class MemberPositions {
    private static final int NAME_BYTES = 2 * Long.BYTES;
    private static final int REMEMBERED_NAMES = 64;
    private static final int IGNORED = -1;
    private static final int NEW = -2;

    /// The bytes from a name's opening quote to its colon, as two masked words.
    ///
    /// @param index into `names`, [#IGNORED] or [#NEW]
    private record Name(long low, long lowMask, long high, long highMask, int length, int index, boolean isMarker) {}

    private final byte[][] names;

    /// For each name, whether it is one of [ConnectDeletes#MARKERS].
    private final boolean[] markers;

    private final int[] starts;
    private final int[] ends;

    /// A hash table with linear probing. An entry is an index into `names` plus one, or 0 if it is free.
    private final int[] slots;

    private final @Nullable Name[] lastNames = new Name[REMEMBERED_NAMES];
    private final Predicate<String> isNew;
    private int current;
    private boolean isMarker;
    private boolean mayDelete;
    private boolean hasNew;
    private boolean hasRepeated;

    /// The names must be distinct.
    public MemberPositions(List<String> wanted) {
        this(wanted, List.of(), _ -> false);
    }

    /// @param known other names, which need no look
    /// @param isNew whether [#hasNew] reports a name that is in neither list
    public MemberPositions(List<String> wanted, List<String> known, Predicate<String> isNew) {
        this.isNew = isNew;
        names = Stream.concat(wanted.stream(), known.stream())
                .distinct()
                .map(name -> name.getBytes(StandardCharsets.UTF_8))
                .toArray(byte[][]::new);
        markers = new boolean[names.length];
        starts = new int[wanted.size()];
        ends = new int[wanted.size()];
        slots = new int[Integer.highestOneBit(names.length * 8 + 256)];
        for (int index = 0; index < names.length; index++) {
            int slot = hash(names[index], 0, names[index].length);
            while (slots[slot] != 0) slot = (slot + 1) & (slots.length - 1);
            slots[slot] = index + 1;
            markers[index] = ConnectDeletes.MARKERS.contains(new String(names[index], StandardCharsets.UTF_8));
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

    public boolean hasNew() {
        return hasNew;
    }

    /// Whether a wanted name has occurred twice.
    public boolean hasRepeated() {
        return hasRepeated;
    }

    /// False if the object is certainly not a [delete][ConnectDeletes].
    public boolean mayDelete() {
        return mayDelete;
    }

    void clear() {
        mayDelete = false;
        hasRepeated = false;
        hasNew = false;
        Arrays.fill(ends, 0);
    }

    /// Records usually repeat the names of the one before, so a comparison can replace their scan and lookup. Returns
    /// the position after the colon, which can be beyond the record, or [JsonScanner#INVALID] if the name differs.
    int skipRepeatedName(int member, byte[] in, int at) {
        Name last = member < lastNames.length ? lastNames[member] : null;
        if (last == null || at > in.length - NAME_BYTES) return JsonScanner.INVALID;
        long difference = ((JsonScanner.word(in, at) ^ last.low) & last.lowMask)
                | ((JsonScanner.word(in, at + Long.BYTES) ^ last.high) & last.highMask);
        if (difference != 0) return JsonScanner.INVALID;
        current = last.index;
        isMarker = last.isMarker;
        return at + last.length;
    }

    /// @param member counts the members of the object
    /// @param start at the opening quote
    /// @param isPlain whether the name is known to have no escapes
    void onName(int member, byte[] in, int start, int end, boolean isPlain, int afterColon) {
        if (isPlain) lookUp(in, start + 1, end - 1);
        else lookUp(JsonStrings.unquote(in, start, end));
        int length = afterColon - start;
        if (member >= lastNames.length || length > NAME_BYTES || start > in.length - NAME_BYTES) return;
        lastNames[member] = new Name(
                JsonScanner.word(in, start),
                mask(length),
                JsonScanner.word(in, start + Long.BYTES),
                mask(length - Long.BYTES),
                length,
                current,
                isMarker);
    }

    static long mask(int bytes) {
        return bytes >= Long.BYTES ? -1 : (1L << (Byte.SIZE * Math.max(0, bytes))) - 1;
    }

    /// The value of the last name.
    void onValue(byte[] in, int start, int end) {
        if (isMarker) mayDelete |= ConnectDeletes.mayMark(in, start);
        if (current < 0) {
            hasNew |= current == NEW;
            return;
        }
        hasRepeated |= ends[current] != 0;
        starts[current] = start;
        ends[current] = end;
    }

    private void lookUp(byte[] name) {
        lookUp(name, 0, name.length);
    }

    private void lookUp(byte[] in, int start, int end) {
        for (int slot = hash(in, start, end); slots[slot] != 0; slot = (slot + 1) & (slots.length - 1)) {
            int index = slots[slot] - 1;
            if (Arrays.equals(names[index], 0, names[index].length, in, start, end)) {
                current = index < ends.length ? index : IGNORED;
                isMarker = markers[index];
                return;
            }
        }
        String name = new String(in, start, end - start, StandardCharsets.UTF_8);
        current = isNew.test(name) ? NEW : IGNORED;
        isMarker = ConnectDeletes.MARKERS.contains(name);
    }

    private int hash(byte[] in, int start, int end) {
        int length = end - start;
        if (length < 3) return length == 0 ? 0 : (in[start] * 31 + in[end - 1]) & (slots.length - 1);
        int sample = length + (in[start] << 5) + (in[end - 3] << 11) + (in[end - 2] << 18) + (in[end - 1] << 25);
        return ((sample * 0x9E3779B1) >>> 15) & (slots.length - 1);
    }
}
