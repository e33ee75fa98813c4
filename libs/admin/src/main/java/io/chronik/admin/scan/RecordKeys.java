package io.chronik.admin.scan;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import io.chronik.base.JsonFactories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HexFormat;

/// The definition of a key for SQL's `latest.TOPIC`, Iceberg's mode `latest` and search in a compacted topic.
///
/// Two records have the same key if their keys have the same text, whatever their partitions and schema ids are. In a
/// partition, the record with the highest offset is a key's last. [#PRECEDENCE] decides between the partitions.
public final class RecordKeys {
    /// Of the last records of a key in its partitions, the greatest is the latest.
    public static final Comparator<Last> PRECEDENCE =
            Comparator.comparingLong(Last::timestampMs).thenComparingInt(Last::partition);

    private static final JsonFactory JSON = JsonFactories.create();
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    /// The last record of a key in one partition.
    public interface Last {
        int partition();

        /// -1 if the record has none.
        long timestampMs();
    }

    private RecordKeys() {}

    /// [#PRECEDENCE] over the columns of a topic, with the latest record first.
    public static String precedenceInSql(String partitionColumn) {
        return "_timestamp DESC NULLS LAST, " + partitionColumn + " DESC";
    }

    /// The text of a key that has a schema, in UTF-8: its JSON, except that a string has no quotes.
    public static byte[] ofJson(byte[] json) {
        if (json[0] != '"') return json;
        try (JsonParser in = JSON.createParser(json)) {
            in.nextToken();
            return in.getText().getBytes(UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The text of any other key, in UTF-8. Different bytes never have the same text, so text that looks like an escape
    /// is [escaped][#escaped] like bytes that are not text.
    public static byte[] ofBytes(byte[] in, int start, int end) {
        boolean isAscii = true;
        for (int at = start; at < end; at++) {
            if (in[at] == 0 || isEscape(in, at, end)) return escaped(in, start, end);
            isAscii &= in[at] > 0;
        }
        byte[] bytes = Arrays.copyOfRange(in, start, end);
        boolean isText = isAscii || Arrays.equals(new String(bytes, UTF_8).getBytes(UTF_8), bytes);
        return isText ? bytes : escaped(in, start, end);
    }

    /// DuckDB's notation for a BLOB, so that a cast restores the bytes.
    public static byte[] escaped(byte[] in, int start, int end) {
        StringBuilder out = new StringBuilder(2 * (end - start));
        for (int at = start; at < end; at++) {
            byte b = in[at];
            if (b >= ' ' && b <= '~' && b != '\\') out.append((char) b);
            else HEX.toHexDigits(out.append("\\x"), b);
        }
        return out.toString().getBytes(UTF_8);
    }

    private static boolean isEscape(byte[] in, int at, int end) {
        return in[at] == '\\'
                && at + 3 < end
                && in[at + 1] == 'x'
                && HexFormat.isHexDigit(in[at + 2])
                && HexFormat.isHexDigit(in[at + 3]);
    }
}
