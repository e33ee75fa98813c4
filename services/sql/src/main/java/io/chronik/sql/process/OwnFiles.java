package io.chronik.sql.process;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Measures the files that deleting would free. A query takes a cached file by a hard link, and so keeps its blocks.
public final class OwnFiles {
    private OwnFiles() {}

    /// The files in and below `directory`. They may be deleted meanwhile.
    public static Stream<Path> below(Path directory) {
        File[] children = directory.toFile().listFiles();
        return children == null
                ? Stream.empty()
                : Stream.of(children)
                        .flatMap(child -> child.isDirectory() ? below(child.toPath()) : Stream.of(child.toPath()));
    }

    public static long sizeBytes(Stream<Path> files) {
        return files.mapToLong(file -> file.toFile().length()).sum();
    }

    /// False if the file has another link, or is gone.
    public static boolean isUnshared(Path file) {
        try {
            return Files.getAttribute(file, "unix:nlink").equals(1);
        } catch (IOException _) {
            return false;
        } catch (UnsupportedOperationException _) {
            return true;
        }
    }

    /// Deletes the unshared ones of `files`, in order, until `bytes` are free. Returns how much it has freed.
    public static long delete(List<Path> files, long bytes) {
        long freedBytes = 0;
        for (Path file : files) {
            if (freedBytes >= bytes) break;
            long sizeBytes = file.toFile().length();
            if (isUnshared(file) && file.toFile().delete()) freedBytes += sizeBytes;
        }
        return freedBytes;
    }
}
