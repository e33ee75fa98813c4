package io.chronik.admin.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Decodes the escape sequences of JSON strings (RFC 8259, section 7), so that a search finds text however its producer
/// wrote it. The bytes need not be valid JSON: a backslash that starts no escape sequence is kept.
final class JsonEscapes {
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long LOW_BITS = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;
    private static final String SHORT_ESCAPES = "\"\\/bfnrt";
    private static final String SHORT_MEANINGS = "\"\\/\b\f\n\r\t";
    private static final int UNICODE_ESCAPE_BYTES = 6;

    private JsonEscapes() {}

    /// Whether `test` accepts the bytes as they are stored, or after decoding.
    static boolean eitherForm(@Nullable ByteRange run, Predicate<ByteRange> test) {
        return run != null && (test.test(run) || (hasBackslash(run) && test.test(decode(run))));
    }

    /// Runs on every record that does not match, so it tests eight bytes at a time.
    static boolean hasBackslash(ByteRange run) {
        byte[] bytes = run.array();
        int at = run.from();
        for (; at + Long.BYTES <= run.to(); at += Long.BYTES) {
            long zeroAtBackslash = (long) LONGS.get(bytes, at) ^ (LOW_BITS * '\\');
            if (((zeroAtBackslash - LOW_BITS) & ~zeroAtBackslash & HIGH_BITS) != 0) return true;
        }
        for (; at < run.to(); at++) if (bytes[at] == '\\') return true;
        return false;
    }

    /// The result is UTF-8, and never longer than the input.
    static ByteRange decode(ByteRange run) {
        byte[] bytes = run.array();
        byte[] decoded = new byte[run.size()];
        int size = 0;
        for (int at = run.from(); at < run.to(); ) {
            boolean isEscape = bytes[at] == '\\' && at + 1 < run.to();
            int shortEscape = isEscape ? SHORT_ESCAPES.indexOf(bytes[at + 1]) : -1;
            int codePoint = isEscape && shortEscape < 0 ? codePointAt(run, at) : -1;
            if (shortEscape >= 0) {
                decoded[size++] = (byte) SHORT_MEANINGS.charAt(shortEscape);
                at += 2;
            } else if (codePoint >= 0) {
                for (byte next : Character.toString(codePoint).getBytes(UTF_8)) decoded[size++] = next;
                at += Character.charCount(codePoint) * UNICODE_ESCAPE_BYTES;
            } else {
                decoded[size++] = bytes[at++];
            }
        }
        return new ByteRange(decoded, 0, size);
    }

    /// Reads one Unicode escape, or a surrogate pair of them. Returns -1 for anything else.
    private static int codePointAt(ByteRange run, int at) {
        int first = codeUnitAt(run, at);
        if (first < 0 || !Character.isSurrogate((char) first)) return first;
        int second = codeUnitAt(run, at + UNICODE_ESCAPE_BYTES);
        return second >= 0 && Character.isSurrogatePair((char) first, (char) second)
                ? Character.toCodePoint((char) first, (char) second)
                : -1;
    }

    private static int codeUnitAt(ByteRange run, int at) {
        byte[] bytes = run.array();
        if (at + UNICODE_ESCAPE_BYTES > run.to() || bytes[at] != '\\' || bytes[at + 1] != 'u') return -1;
        int unit = 0;
        for (int i = 2; i < UNICODE_ESCAPE_BYTES; i++) {
            int digit = Character.digit(bytes[at + i] & 0xff, 16);
            if (digit < 0) return -1;
            unit = 16 * unit + digit;
        }
        return unit;
    }
}
