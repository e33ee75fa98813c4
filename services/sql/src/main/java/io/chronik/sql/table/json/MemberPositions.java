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
    private static final int HEAD_BYTES = 2 * Long.BYTES;
    private static final int MIN_LABELS = 64;
    private static final int MAX_LABEL_BYTES = 128;
    private static final int IGNORED = -1;
    private static final int NEW = -2;

    /// The bytes that precede a member's value, such as `, "id": `. Records usually repeat those of the one before, so
    /// a comparison can replace their scan and the lookup of the name.
    private static final class Label {
        /// Into `names`, or [#IGNORED] or [#NEW].
        final int index;

        /// Whether the name is one of [ConnectDeletes#MARKERS].
        final boolean isMarker;

        final int length;
        private final byte[] bytes;
        private final long low;
        private final long lowMask;
        private final long high;
        private final long highMask;

        Label(byte[] in, int start, int end, int index, boolean isMarker) {
            this.index = index;
            this.isMarker = isMarker;
            length = end - start;
            bytes = Arrays.copyOfRange(in, start, Math.max(end, start + HEAD_BYTES));
            low = JsonScanner.word(bytes, 0);
            high = JsonScanner.word(bytes, Long.BYTES);
            lowMask = mask(length);
            highMask = mask(length - Long.BYTES);
        }

        /// Whether the label is at `at`, and a value follows it directly.
        boolean isAt(byte[] in, int at, int end) {
            return length < end - at
                    && at <= in.length - HEAD_BYTES
                    && hasHead(in, at)
                    && (length <= HEAD_BYTES || Arrays.equals(bytes, 0, length, in, at, at + length))
                    && in[at + length] > ' ';
        }

        private boolean hasHead(byte[] in, int at) {
            return (((JsonScanner.word(in, at) ^ low) & lowMask)
                            | ((JsonScanner.word(in, at + Long.BYTES) ^ high) & highMask))
                    == 0;
        }

        private static long mask(int bytes) {
            return bytes >= Long.BYTES ? -1 : (1L << (Byte.SIZE * Math.max(0, bytes))) - 1;
        }
    }

    private final byte[][] names;

    /// For each name, whether it is one of [ConnectDeletes#MARKERS].
    private final boolean[] markers;

    private final int[] starts;
    private final int[] ends;
    private final boolean[] arePlain;

    /// A hash table with linear probing. An entry is an index into `names` plus one, or 0 if it is free.
    private final int[] slots;

    private final @Nullable Label[] labels;
    private final Predicate<String> isNew;
    private boolean mayDelete;
    private boolean hasNew;
    private boolean hasRepeated;
    private boolean hasSeenEscapedName;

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
        arePlain = new boolean[wanted.size()];
        labels = new Label[Math.max(MIN_LABELS, names.length)];
        slots = new int[Integer.highestOneBit(names.length * 8 + 256)];
        for (int index = 0; index < names.length; index++) {
            int slot = hash(names[index]);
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

    /// If true, the value is a string of ASCII without escapes, or one to seven digits.
    public boolean isPlain(int index) {
        return arePlain[index];
    }

    public boolean hasNew() {
        return hasNew;
    }

    /// Whether a wanted name has occurred twice.
    public boolean hasRepeated() {
        return hasRepeated;
    }

    /// Whether a name had an escape, in this object or in an earlier one.
    public boolean hasSeenEscapedName() {
        return hasSeenEscapedName;
    }

    /// False if the object is certainly not a [delete][ConnectDeletes].
    public boolean mayDelete() {
        return mayDelete;
    }

    /// See [JsonScanner#object].
    int scan(byte[] in, int start, int end) {
        mayDelete = false;
        hasRepeated = false;
        hasNew = false;
        Arrays.fill(ends, 0);
        int at = start + 1;
        for (int member = 0; at < end; member++) {
            if (in[at] == '}') return at + 1;
            Label label = member < labels.length ? labels[member] : null;
            if (label == null || !label.isAt(in, at, end)) label = readLabel(member, in, at, end);
            if (label == null) break;
            int valueStart = at + label.length;
            at = JsonScanner.plainValue(in, valueStart, end);
            boolean isPlain = at >= 0;
            if (!isPlain) at = JsonScanner.value(in, valueStart, end, 1);
            if (at < 0) return JsonScanner.INVALID;
            if (label.isMarker) mayDelete |= ConnectDeletes.mayMark(in, valueStart);
            if (label.index >= 0) onValue(label.index, valueStart, at, isPlain);
            else if (label.index == NEW) hasNew = true;
        }
        at = JsonScanner.space(in, at, end);
        return at < end && in[at] == '}' ? at + 1 : JsonScanner.INVALID;
    }

    private void onValue(int index, int start, int end, boolean isPlain) {
        if (ends[index] != 0) hasRepeated = true;
        starts[index] = start;
        ends[index] = end;
        arePlain[index] = isPlain;
    }

    /// Null if no member follows.
    private @Nullable Label readLabel(int member, byte[] in, int start, int end) {
        int quote = JsonScanner.space(in, start, end);
        if (member > 0) {
            if (quote >= end || in[quote] != ',') return null;
            quote = JsonScanner.space(in, quote + 1, end);
        }
        int nameEnd = JsonScanner.name(in, quote, end);
        int valueStart = JsonScanner.afterColon(in, nameEnd, end);
        if (valueStart < 0 || valueStart >= end) return null;
        hasSeenEscapedName |= JsonScanner.backslash(in, quote, nameEnd) < nameEnd;
        Label label = labelOf(JsonStrings.unquote(in, quote, nameEnd), in, start, valueStart);
        if (member < labels.length && label.length <= MAX_LABEL_BYTES) labels[member] = label;
        return label;
    }

    private Label labelOf(byte[] name, byte[] in, int start, int end) {
        for (int slot = hash(name); slots[slot] != 0; slot = (slot + 1) & (slots.length - 1)) {
            int index = slots[slot] - 1;
            if (Arrays.equals(names[index], name))
                return new Label(in, start, end, index < ends.length ? index : IGNORED, markers[index]);
        }
        String text = new String(name, StandardCharsets.UTF_8);
        return new Label(in, start, end, isNew.test(text) ? NEW : IGNORED, ConnectDeletes.MARKERS.contains(text));
    }

    private int hash(byte[] in) {
        int end = in.length;
        if (end < 3) return end == 0 ? 0 : (in[0] * 31 + in[end - 1]) & (slots.length - 1);
        int sample = end + (in[0] << 5) + (in[end - 3] << 11) + (in[end - 2] << 18) + (in[end - 1] << 25);
        return ((sample * 0x9E3779B1) >>> 15) & (slots.length - 1);
    }
}
