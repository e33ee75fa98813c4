package io.chronik.sql.table.json;

import java.util.Arrays;
import java.util.HexFormat;

/// Converts between JSON strings and UTF-8. Half of a surrogate pair, which JSON allows as an escape but UTF-8 and
/// DuckDB do not, becomes U+FFFD.
public final class JsonStrings {
    private static final int REPLACEMENT = 0xFFFD;
    private static final int ESCAPE_BYTES = 6;

    private JsonStrings() {}

    /// Whether a valid value is a string without escapes, whose content is thus the bytes between its quotes.
    public static boolean isPlain(byte[] in, int start, int end) {
        return in[start] == '"' && JsonScanner.backslash(in, start + 1, end) >= end;
    }

    /// The content of a valid string, whose quotes are at `start` and before `end`.
    public static byte[] unquote(byte[] in, int start, int end) {
        int at = JsonScanner.backslash(in, start + 1, end);
        if (at >= end) return Arrays.copyOfRange(in, start + 1, end - 1);
        TextBuffer out = new TextBuffer(end - start).append(in, start + 1, at);
        while (at < end - 1) {
            if (in[at] != '\\') {
                out.append(in[at++]);
            } else if (in[at + 1] != 'u') {
                int control = "bfnrt".indexOf(in[at + 1]);
                out.append(control < 0 ? in[at + 1] : "\b\f\n\r\t".charAt(control));
                at += 2;
            } else {
                int codePoint = codePoint(in, at, end);
                out.append(Character.toString(codePoint));
                at += ESCAPE_BYTES * Character.charCount(codePoint);
            }
        }
        return out.toArray();
    }

    /// Appends a valid JSON value of any kind.
    public static void copyValue(byte[] in, int start, int end, TextBuffer out) {
        int copied = start;
        int at = start;
        while (at < end) {
            if (in[at] != '\\') {
                at++;
            } else if (in[at + 1] != 'u') {
                at += 2;
            } else {
                int codePoint = codePoint(in, at, end);
                if (codePoint == REPLACEMENT) {
                    out.append(in, copied, at).append(Character.toString(REPLACEMENT));
                    copied = at + ESCAPE_BYTES;
                }
                at += ESCAPE_BYTES * Character.charCount(codePoint);
            }
        }
        out.append(in, copied, end);
    }

    /// Appends valid UTF-8 as a JSON string.
    public static void quote(byte[] text, TextBuffer out) {
        out.append('"');
        for (byte b : text) {
            if (b == '"' || b == '\\') out.append('\\').append(b);
            else if (b >= 0 && b < ' ')
                out.append("\\u00").append(HexFormat.of().toHexDigits(b));
            else out.append(b);
        }
        out.append('"');
    }

    /// The position after the UTF-8 sequence of two to four bytes at `at`, or [JsonScanner#INVALID].
    public static int multibyteCharacter(byte[] in, int at, int end) {
        int first = in[at] & 0xFF;
        int length = first < 0xE0 ? 2 : first < 0xF0 ? 3 : 4;
        if (first < 0xC2 || first > 0xF4 || end - at < length) return JsonScanner.INVALID;
        // These bounds exclude overlong forms, surrogates, and code points above U+10FFFF.
        int lowest = first == 0xE0 ? 0xA0 : first == 0xF0 ? 0x90 : 0x80;
        int highest = first == 0xED ? 0x9F : first == 0xF4 ? 0x8F : 0xBF;
        int second = in[at + 1] & 0xFF;
        if (second < lowest || second > highest) return JsonScanner.INVALID;
        for (int i = 2; i < length; i++) {
            if ((in[at + i] & 0xC0) != 0x80) return JsonScanner.INVALID;
        }
        return at + length;
    }

    private static int codePoint(byte[] in, int at, int end) {
        char unit = unit(in, at);
        if (!Character.isSurrogate(unit)) return unit;
        int next = at + ESCAPE_BYTES;
        boolean isPair = next + ESCAPE_BYTES <= end
                && in[next] == '\\'
                && in[next + 1] == 'u'
                && Character.isSurrogatePair(unit, unit(in, next));
        return isPair ? Character.toCodePoint(unit, unit(in, next)) : REPLACEMENT;
    }

    private static char unit(byte[] in, int at) {
        int unit = 0;
        for (int digit = at + 2; digit < at + ESCAPE_BYTES; digit++)
            unit = unit * 16 + HexFormat.fromHexDigit(in[digit]);
        return (char) unit;
    }
}
