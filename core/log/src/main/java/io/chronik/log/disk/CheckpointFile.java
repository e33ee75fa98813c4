package io.chronik.log.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/// A small text file that is replaced atomically. Its last line is `crc <CRC-32C of the other lines, in hex>`, so a
/// read returns either exactly what was written or nothing.
public record CheckpointFile(Disk disk, Path path) {
    private static final String CRC = "crc ";

    /// Whether the new content is fsynced before it replaces the old file.
    public enum Sync {
        BEFORE_RENAME,
        LATER
    }

    /// Replaces the content. The rename is durable only after the directory is fsynced.
    public void write(List<String> lines, Sync sync) throws IOException {
        StringBuilder text = new StringBuilder();
        for (String line : lines) text.append(line).append('\n');
        ByteBuffer body = StandardCharsets.UTF_8.encode(text.toString());
        int crc = checksum(body);
        text.append(CRC).append(Integer.toHexString(crc)).append('\n');
        replace(disk, path, StandardCharsets.UTF_8.encode(text.toString()), sync);
    }

    private static int checksum(ByteBuffer body) {
        CRC32C crc = new CRC32C();
        crc.update(body);
        return (int) crc.getValue();
    }

    /// Writes `content` to a temporary file and renames it to `path`.
    public static void replace(Disk disk, Path path, ByteBuffer content, Sync sync) throws IOException {
        Path temporary = path.resolveSibling(path.getFileName() + ".tmp");
        disk.delete(temporary);
        try (Disk.DiskFile file = disk.open(temporary, true)) {
            file.write(content, 0);
            if (sync == Sync.BEFORE_RENAME) FsyncFailure.check(file::sync);
        }
        disk.rename(temporary, path);
    }

    public void sync() throws IOException {
        try (Disk.DiskFile file = disk.open(path, false)) {
            FsyncFailure.check(file::sync);
        }
    }

    /// The lines without the CRC line. Empty if the file is missing or corrupt.
    public Optional<List<String>> read() throws IOException {
        Optional<ByteBuffer> bytes = readAll(disk, path);
        if (bytes.isEmpty()) return Optional.empty();
        String text = StandardCharsets.UTF_8.decode(bytes.get()).toString();
        int crcAt = text.startsWith(CRC) ? 0 : text.lastIndexOf("\n" + CRC) + 1;
        if (!text.startsWith(CRC, crcAt) || !text.endsWith("\n")) return Optional.empty();
        ByteBuffer body = StandardCharsets.UTF_8.encode(text.substring(0, crcAt));
        String expected = CRC + Integer.toHexString(checksum(body)) + "\n";
        if (!text.substring(crcAt).equals(expected)) return Optional.empty();
        return Optional.of(new ArrayList<>(text.substring(0, crcAt).lines().toList()));
    }

    /// Reads a small file completely. Empty if it is missing.
    public static Optional<ByteBuffer> readAll(Disk disk, Path path) throws IOException {
        try (Disk.DiskFile file = disk.open(path, false)) {
            ByteBuffer bytes = ByteBuffer.allocate(Math.toIntExact(file.size()));
            file.read(bytes, 0);
            return Optional.of(bytes.flip());
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        }
    }
}
