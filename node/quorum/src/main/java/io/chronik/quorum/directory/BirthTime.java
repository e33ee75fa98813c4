package io.chronik.quorum.directory;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A file that contains its own birth time, and so shows whether its directory was unpacked or copied. Where Java gets
/// no birth time, it reports the modification time. The file has the same value there, so it counts as the original.
final class BirthTime {
    private static final Logger LOG = LoggerFactory.getLogger(BirthTime.class);

    private final Path file;

    BirthTime(Path dataDir) {
        file = dataDir.resolve("birth-time");
    }

    /// False if the file is missing or damaged.
    boolean isCopy() {
        return matches().filter(isSame -> !isSame).isPresent();
    }

    /// Makes this directory the original. A failure costs at most another skip of schema ids, or an unnoticed copy.
    void renew() {
        if (matches().orElse(false)) return;
        Path next = file.resolveSibling(file.getFileName() + ".tmp");
        try {
            Files.deleteIfExists(next);
            FileTime born = bornOf(Files.createFile(next));
            Files.writeString(next, born.toMillis() + "\n");
            Files.setLastModifiedTime(next, born);
            try (FileChannel channel = FileChannel.open(next, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            LOG.atWarn()
                    .addKeyValue("file", file)
                    .addKeyValue("error", e.toString())
                    .log(
                            "cannot write the file by which a restored cold backup is noticed; the next start tries again");
        }
    }

    private Optional<Boolean> matches() {
        try {
            long storedMs = Long.parseLong(Files.readString(file).strip());
            return Optional.of(storedMs == bornOf(file).toMillis());
        } catch (IOException | NumberFormatException _) {
            return Optional.empty();
        }
    }

    private static FileTime bornOf(Path path) throws IOException {
        return Files.readAttributes(path, BasicFileAttributes.class).creationTime();
    }
}
