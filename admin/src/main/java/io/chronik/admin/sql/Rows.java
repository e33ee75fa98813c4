package io.chronik.admin.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The rows of a [SqlPage]: for each cell its length in four bytes, or -1 for NULL, and its text in UTF-8.
///
/// A scalar has the text of DuckDB's cast to VARCHAR, such as `true`, `1.50`, `inf`, `2026-01-31 12:00:00.5+00` or, for
/// a
/// BLOB, `a\x00`. Lists, structs and maps are JSON.
public final class Rows {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    /// Adds the next cell.
    public void add(@Nullable String cell) {
        byte[] text = cell == null ? new byte[0] : cell.getBytes(UTF_8);
        int length = cell == null ? -1 : text.length;
        for (int shift = 24; shift >= 0; shift -= 8) bytes.write(length >> shift);
        bytes.writeBytes(text);
    }

    public int sizeBytes() {
        return bytes.size();
    }

    /// Returns the cells that were added since the last call.
    public byte[] take() {
        byte[] all = bytes.toByteArray();
        bytes.reset();
        return all;
    }

    static List<List<@Nullable String>> decode(byte[] data, int columns) {
        List<List<@Nullable String>> rows = new ArrayList<>();
        for (ByteBuffer in = ByteBuffer.wrap(data); columns > 0 && in.hasRemaining(); ) {
            List<@Nullable String> row = new ArrayList<>(columns);
            while (row.size() < columns) {
                int length = in.getInt();
                row.add(length < 0 ? null : new String(data, in.position(), length, UTF_8));
                in.position(in.position() + Math.max(length, 0));
            }
            rows.add(row);
        }
        return rows;
    }
}
