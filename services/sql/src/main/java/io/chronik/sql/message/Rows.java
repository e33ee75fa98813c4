package io.chronik.sql.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The rows of a [SqlPage]: for each cell its length in four bytes, or -1 for NULL, and its text in UTF-8.
///
/// A scalar has the text of DuckDB's cast to VARCHAR, such as `true`, `1.50`, `inf`, `2026-01-31 12:00:00.5+00` or,
/// for a BLOB, `a\x00`. Lists, structs and maps are JSON.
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

    /// Decodes one row at a time, because rows as objects can take many times the memory of their page.
    static Stream<List<@Nullable String>> decode(byte[] data, int columns) {
        ByteBuffer in = ByteBuffer.wrap(data);
        return Stream.iterate(in, rest -> columns > 0 && rest.hasRemaining(), rest -> rest)
                .map(rest -> nextRow(rest, columns));
    }

    private static List<@Nullable String> nextRow(ByteBuffer in, int columns) {
        List<@Nullable String> row = new ArrayList<>(columns);
        while (row.size() < columns) {
            int length = in.getInt();
            row.add(length < 0 ? null : new String(in.array(), in.arrayOffset() + in.position(), length, UTF_8));
            in.position(in.position() + Math.max(length, 0));
        }
        return row;
    }
}
