package io.chronik.sql.copies.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// A file that had this size and checksum at this modification time.
public record VerifiedFile(Path path, long sizeBytes, int crc32c, long modifiedNs) {
    /// Reads the whole file. Empty if it is missing or damaged.
    public static Optional<VerifiedFile> verify(Path path, int crc32c) {
        try {
            long modifiedNs = Files.getLastModifiedTime(path).to(TimeUnit.NANOSECONDS);
            var file = new VerifiedFile(path, Files.size(path), crc32c, modifiedNs);
            return Checksums.crc32c(path) == crc32c ? Optional.of(file) : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    public boolean isUnchanged() {
        try {
            BasicFileAttributes found = Files.readAttributes(path, BasicFileAttributes.class);
            return found.size() == sizeBytes && found.lastModifiedTime().to(TimeUnit.NANOSECONDS) == modifiedNs;
        } catch (IOException _) {
            return false;
        }
    }

    /// Reads the file again if it has changed. A query may only have suspected it.
    public Optional<VerifiedFile> ifIntact() {
        return isUnchanged() ? Optional.of(this) : verify(path, crc32c);
    }
}
