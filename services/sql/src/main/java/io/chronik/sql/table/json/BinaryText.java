package io.chronik.sql.table.json;

import java.util.Arrays;
import java.util.HexFormat;

/// Shows bytes as text. Bytes that are not text have DuckDB's notation for a BLOB, so that a cast restores them.
public final class BinaryText {
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private BinaryText() {}

    /// Valid UTF-8 without a zero byte stays as it is.
    public static byte[] of(byte[] in, int start, int end) {
        int at = start;
        while (at < end) {
            at = in[at] > 0 ? at + 1 : JsonStrings.multibyteCharacter(in, at, end);
            if (at < 0) return escaped(in, start, end);
        }
        return Arrays.copyOfRange(in, start, end);
    }

    /// Like [#of], but different bytes never have the same text: text that looks like an escape is escaped too.
    public static byte[] distinct(byte[] in, int start, int end) {
        for (int at = start; at + 3 < end; at++) {
            if (in[at] == '\\'
                    && in[at + 1] == 'x'
                    && HexFormat.isHexDigit(in[at + 2])
                    && HexFormat.isHexDigit(in[at + 3])) return escaped(in, start, end);
        }
        return of(in, start, end);
    }

    public static byte[] escaped(byte[] in, int start, int end) {
        TextBuffer out = new TextBuffer(2 * (end - start));
        for (int at = start; at < end; at++) {
            byte b = in[at];
            if (b >= ' ' && b <= '~' && b != '\\') out.append(b);
            else out.append('\\').append('x').append(HEX.toHighHexDigit(b)).append(HEX.toLowHexDigit(b));
        }
        return out.toArray();
    }
}
