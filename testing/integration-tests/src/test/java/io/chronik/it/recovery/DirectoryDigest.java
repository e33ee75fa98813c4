package io.chronik.it.recovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/// Tells whether a directory has changed.
final class DirectoryDigest {
    private DirectoryDigest() {}

    /// The checksum of every file, by its path. A directory has the checksum 0.
    static Map<String, Long> of(Path directory) throws IOException {
        Map<String, Long> sums = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.toList()) {
                CRC32C crc = new CRC32C();
                if (Files.isRegularFile(file)) crc.update(Files.readAllBytes(file));
                sums.put(directory.relativize(file).toString(), crc.getValue());
            }
        }
        return sums;
    }
}
