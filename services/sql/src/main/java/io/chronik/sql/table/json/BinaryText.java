package io.chronik.sql.table.json;

import io.chronik.admin.scan.RecordKeys;
import java.util.Arrays;

/// Shows bytes as text. Bytes that are not text have DuckDB's notation for a BLOB, so that a cast restores them.
public final class BinaryText {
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

    public static byte[] escaped(byte[] in, int start, int end) {
        return RecordKeys.escaped(in, start, end);
    }
}
