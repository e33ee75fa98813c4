package io.chronik.sql.copies.disk;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

/// DuckDB writes Parquet without checksums, and would return a flipped bit as a value.
public final class Checksums {
    private Checksums() {}

    /// Whether the page cache has the whole file. It does not touch the mapping, so a bad sector is harmless.
    public static boolean isCached(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file);
                Arena arena = Arena.ofConfined()) {
            return channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), arena)
                    .isLoaded();
        }
    }

    public static int crc32c(Path file) throws IOException {
        try (var in = new CheckedInputStream(Files.newInputStream(file), new CRC32C())) {
            byte[] buffer = new byte[128 << 10];
            while (in.read(buffer) >= 0) {
                // Reading updates the checksum.
            }
            return (int) in.getChecksum().getValue();
        }
    }
}
