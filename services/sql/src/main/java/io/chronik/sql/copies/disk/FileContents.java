package io.chronik.sql.copies.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.protocol.extension.MalformedMessage;
import io.chronik.protocol.extension.RecordCodec;
import io.chronik.sql.table.ColumnFacts;
import io.chronik.sql.table.DecodingCounts;
import io.chronik.sql.table.TableColumn;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32C;

/// The columns of a local copy, and what could not be decoded in it. It is stored beside the copy, as a CRC-32C in
/// hexadecimal and JSON.
///
/// @param columns as the table has them, in the file's order
public record FileContents(List<TableColumn> columns, DecodingCounts counts, ColumnFacts facts) {
    private static final int CHECKSUM_CHARS = 8;

    /// @throws IOException also if it is damaged
    public static FileContents beside(Path copy) throws IOException {
        String text = Files.readString(pathBeside(copy));
        byte[] json = text.substring(Math.min(CHECKSUM_CHARS, text.length())).getBytes(UTF_8);
        if (!text.startsWith(checksum(json))) throw new IOException("the checksum of its description is wrong");
        try {
            return RecordCodec.read(FileContents.class, json);
        } catch (MalformedMessage e) {
            throw new IOException("its description is of another release", e);
        }
    }

    static Path pathBeside(Path copy) {
        return copy.resolveSibling(copy.getFileName() + ".columns");
    }

    void writeBeside(Path copy) throws IOException {
        byte[] json = RecordCodec.write(FileContents.class, this);
        Files.writeString(pathBeside(copy), checksum(json) + new String(json, UTF_8));
    }

    private static String checksum(byte[] json) {
        CRC32C crc = new CRC32C();
        crc.update(json);
        return HexFormat.of().toHexDigits((int) crc.getValue());
    }
}
