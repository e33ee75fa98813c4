package io.chronik.sql.table.json;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/// Checks JSON (RFC 8259, in UTF-8) and finds where its values end. It also accepts `NaN`, `Infinity` and `-Infinity`,
/// which Python writes. The methods read `in` from `at` up to `end`, and return the position after what they have
/// read, or [#INVALID].
public final class JsonScanner {
    public static final int INVALID = -1;
    public static final int MAX_DEPTH = 500;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long ONES = 0x0101010101010101L;
    private static final long HIGH_BITS = ONES << 7;
    private static final byte[] TRUE = {'t', 'r', 'u', 'e'};
    private static final byte[] FALSE = {'f', 'a', 'l', 's', 'e'};
    private static final byte[] NULL = {'n', 'u', 'l', 'l'};

    private static final byte[] NAN = {'N', 'a', 'N'};
    private static final byte[] INFINITY = {'I', 'n', 'f', 'i', 'n', 'i', 't', 'y'};

    public interface ElementVisitor {
        void visit(int start, int end);
    }

    public interface MemberVisitor {
        void visit(String name, int start, int end);
    }

    private JsonScanner() {}

    /// Skips whitespace.
    public static int space(byte[] in, int at, int end) {
        while (at < end && in[at] <= ' ' && (in[at] == ' ' || in[at] == '\n' || in[at] == '\r' || in[at] == '\t')) at++;
        return at;
    }

    public static int value(byte[] in, int at, int end) {
        return value(in, at, end, 0);
    }

    /// Reads the object whose brace is at `at`, and tells `found` where its members are.
    public static int object(byte[] in, int at, int end, MemberPositions found) {
        return found.scan(in, at, end);
    }

    /// The array must be valid.
    public static void forEachElement(byte[] in, int start, int end, ElementVisitor visitor) {
        int at = space(in, start + 1, end);
        while (at < end - 1) {
            int valueEnd = value(in, at, end);
            visitor.visit(at, valueEnd);
            at = afterSeparator(in, valueEnd, end);
        }
    }

    /// The object must be valid.
    public static void forEachMember(byte[] in, int start, int end, MemberVisitor visitor) {
        int at = space(in, start + 1, end);
        while (at < end - 1) {
            int nameEnd = string(in, at, end);
            int valueStart = afterSeparator(in, nameEnd, end);
            int valueEnd = value(in, valueStart, end);
            visitor.visit(
                    new String(JsonStrings.unquote(in, at, nameEnd), StandardCharsets.UTF_8), valueStart, valueEnd);
            at = afterSeparator(in, valueEnd, end);
        }
    }

    /// Skips a comma or a colon, and the whitespace around it.
    public static int afterSeparator(byte[] in, int at, int end) {
        return space(in, space(in, at, end) + 1, end);
    }

    static int value(byte[] in, int at, int end, int depth) {
        if (at >= end) return INVALID;
        return switch (in[at]) {
            case '"' -> string(in, at, end);
            case '{' -> nestedObject(in, at, end, depth + 1);
            case '[' -> array(in, at, end, depth + 1);
            case 't' -> literal(in, at, end, TRUE);
            case 'f' -> literal(in, at, end, FALSE);
            case 'n' -> literal(in, at, end, NULL);
            default -> anyNumber(in, at, end);
        };
    }

    /// Reads a number, which may be one that is not finite.
    public static int anyNumber(byte[] in, int at, int end) {
        int after = number(in, at, end);
        if (after >= 0 || at >= end) return after;
        if (in[at] == 'N') return literal(in, at, end, NAN);
        int word = in[at] == '-' ? at + 1 : at;
        return word < end && in[word] == 'I' ? literal(in, word, end, INFINITY) : INVALID;
    }

    private static int nestedObject(byte[] in, int at, int end, int depth) {
        if (depth > MAX_DEPTH) return INVALID;
        at = space(in, at + 1, end);
        if (at < end && in[at] == '}') return at + 1;
        while (true) {
            at = afterColon(in, name(in, at, end), end);
            if (at < 0) return INVALID;
            at = value(in, at, end, depth);
            if (at < 0) return INVALID;
            at = space(in, at, end);
            if (at >= end) return INVALID;
            if (in[at] != ',') return in[at] == '}' ? at + 1 : INVALID;
            at = space(in, at + 1, end);
        }
    }

    static int name(byte[] in, int at, int end) {
        return at < end && in[at] == '"' ? string(in, at, end) : INVALID;
    }

    /// Skips a colon and the whitespace around it. `at` may be [#INVALID].
    static int afterColon(byte[] in, int at, int end) {
        int colon = at < 0 ? end : space(in, at, end);
        return colon < end && in[colon] == ':' ? space(in, colon + 1, end) : INVALID;
    }

    /// Reads a [plain][MemberPositions#isPlain] value of a member. For any other, the result is [#INVALID].
    static int plainValue(byte[] in, int at, int end) {
        if (in[at] != '"') return at <= in.length - Long.BYTES ? fewDigits(in, at, end) : INVALID;
        int quote = plainWords(in, at + 1, end);
        return quote < end && in[quote] == '"' ? quote + 1 : INVALID;
    }

    private static int fewDigits(byte[] in, int at, int end) {
        int count = leadingDigits(word(in, at));
        int after = at + count;
        if (count == 0 || count == Long.BYTES || after >= end || (in[at] == '0' && count > 1)) return INVALID;
        return in[after] == ',' || in[after] == '}' ? after : INVALID;
    }

    private static int leadingDigits(long word) {
        long values = word ^ ('0' * ONES);
        return Long.numberOfTrailingZeros(((values + (0x80 - 10) * ONES) | values) & HIGH_BITS) >>> 3;
    }

    private static int array(byte[] in, int at, int end, int depth) {
        if (depth > MAX_DEPTH) return INVALID;
        at = space(in, at + 1, end);
        if (at < end && in[at] == ']') return at + 1;
        while (true) {
            at = value(in, at, end, depth);
            if (at < 0) return INVALID;
            at = space(in, at, end);
            if (at >= end) return INVALID;
            if (in[at] != ',') return in[at] == ']' ? at + 1 : INVALID;
            at = space(in, at + 1, end);
        }
    }

    private static int string(byte[] in, int at, int end) {
        at = plainText(in, at + 1, end);
        while (at < end) {
            if (in[at] == '"') return at + 1;
            at = in[at] == '\\' ? escape(in, at, end) : JsonStrings.multibyteCharacter(in, at, end);
            if (at < 0) return INVALID;
            at = plainText(in, at, end);
        }
        return INVALID;
    }

    /// Stops at a quote, a backslash, a control character or a byte above 127. The result can be beyond `end`.
    private static int plainText(byte[] in, int at, int end) {
        at = plainWords(in, at, end);
        while (at < end && in[at] >= ' ' && in[at] != '"' && in[at] != '\\') at++;
        return at;
    }

    /// Like [#plainText], but also stops near the end of the array.
    private static int plainWords(byte[] in, int at, int end) {
        for (; at < end && at <= in.length - 2 * Long.BYTES; at += 2 * Long.BYTES) {
            long first = stops(word(in, at));
            long second = stops(word(in, at + Long.BYTES));
            if ((first | second) == 0) continue;
            // Without a branch on the length, which the processor could not predict.
            int bits = Long.numberOfTrailingZeros(first);
            return at + ((bits + (bits >>> 6) * Long.numberOfTrailingZeros(second)) >>> 3);
        }
        return at;
    }

    /// A subtraction sets the high bit of each byte that is too small, and one of the two keeps a high bit. Borrows
    /// affect only later bytes. Flipping a bit makes the quote the neighbour of the control characters.
    private static long stops(long word) {
        return (((word ^ (2 * ONES)) - '!' * ONES) | ((word ^ ('\\' * ONES)) - ONES)) & HIGH_BITS;
    }

    /// The position of the next backslash. If there is none, the result is `end` or beyond.
    public static int backslash(byte[] in, int at, int end) {
        while (at < end && at <= in.length - Long.BYTES) {
            long word = word(in, at) ^ ('\\' * ONES);
            long zeros = (word - ONES) & ~word & HIGH_BITS;
            if (zeros != 0) return at + (Long.numberOfTrailingZeros(zeros) >>> 3);
            at += Long.BYTES;
        }
        while (at < end && in[at] != '\\') at++;
        return at;
    }

    /// Eight bytes, the first one lowest.
    static long word(byte[] in, int at) {
        return (long) LONGS.get(in, at);
    }

    private static int escape(byte[] in, int at, int end) {
        if (at + 1 >= end) return INVALID;
        if (in[at + 1] != 'u') return "\"\\/bfnrt".indexOf(in[at + 1]) >= 0 ? at + 2 : INVALID;
        if (at + 6 > end) return INVALID;
        for (int digit = at + 2; digit < at + 6; digit++) {
            if (!HexFormat.isHexDigit(in[digit])) return INVALID;
        }
        return at + 6;
    }

    private static int number(byte[] in, int at, int end) {
        if (at < end && in[at] == '-') at++;
        at = at < end && in[at] == '0' ? at + 1 : digits(in, at, end);
        if (at < 0 || at >= end) return at;
        if (in[at] == '.') at = digits(in, at + 1, end);
        if (at < 0 || at >= end || (in[at] | 0x20) != 'e') return at;
        at++;
        return digits(in, at < end && (in[at] == '+' || in[at] == '-') ? at + 1 : at, end);
    }

    private static int digits(byte[] in, int start, int end) {
        int at = start;
        while (at < end && (char) (in[at] - '0') <= 9) at++;
        return at == start ? INVALID : at;
    }

    private static int literal(byte[] in, int at, int end, byte[] word) {
        if (end - at < word.length) return INVALID;
        for (int i = 1; i < word.length; i++) {
            if (in[at + i] != word[i]) return INVALID;
        }
        return at + word.length;
    }
}
