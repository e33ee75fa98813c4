package io.chronik.admin.load;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/// Recognizes a file by its first bytes.
public final class FileSignature {
    private static final String COMPRESSED = "; decompress it first";
    private static final String SPREADSHEET = "; save the sheet as CSV, or extract the archive";

    private static final Map<String, String> BINARY = Map.of(
            "504b0304", "a ZIP file, such as an .xlsx or .ods spreadsheet" + SPREADSHEET,
            "d0cf11e0", "an .xls spreadsheet; save the sheet as CSV",
            "1f8b08", "compressed with gzip" + COMPRESSED,
            "28b52ffd", "compressed with zstd" + COMPRESSED,
            "fd377a58", "compressed with xz" + COMPRESSED,
            "5041523115", "a Parquet file; convert it to CSV or JSON Lines");

    private FileSignature() {}

    /// What the file is, and what to do about it, if it has a well-known format that is not text.
    public static Optional<String> binaryFormat(byte[] start) {
        String hex = hex(start);
        return BINARY.entrySet().stream()
                .filter(format -> hex.startsWith(format.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /// The encoding that a byte-order mark names, or that the zero bytes of UTF-16 show.
    public static Optional<Charset> charset(byte[] start) {
        String hex = hex(start);
        if (hex.startsWith("efbbbf")) return Optional.of(StandardCharsets.UTF_8);
        if (hex.startsWith("fffe0000")) return Optional.of(StandardCharsets.UTF_32LE);
        if (hex.startsWith("0000feff")) return Optional.of(StandardCharsets.UTF_32BE);
        if (hex.matches("(fffe|([2-7].00){2}).*")) return Optional.of(StandardCharsets.UTF_16LE);
        if (hex.matches("(feff|(00[2-7].){2}).*")) return Optional.of(StandardCharsets.UTF_16BE);
        return Optional.empty();
    }

    private static String hex(byte[] start) {
        return HexFormat.of().formatHex(start, 0, Math.min(start.length, 8));
    }
}
