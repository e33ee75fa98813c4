package io.chronik.server.disk;

import io.chronik.log.file.PartitionDirectory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;

/// Measures the files of a data directory, apart from those of partitions, whose sizes their owners know.
final class DataFiles extends SimpleFileVisitor<Path> {
    private final Path partitions;
    private final Path quarantine;
    private long sizeBytes;

    private DataFiles(Path directory) {
        this.partitions = directory.resolve(PartitionDirectory.PARENT);
        this.quarantine = directory.resolve(PartitionDirectory.QUARANTINE);
    }

    /// Blocks on the disk.
    static long sizeBytes(Path directory) {
        try {
            Path real = directory.toRealPath();
            DataFiles files = new DataFiles(real);
            Files.walkFileTree(real, files);
            return files.sizeBytes;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
        return directory.equals(partitions) || directory.equals(quarantine)
                ? FileVisitResult.SKIP_SUBTREE
                : FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
        sizeBytes += attributes.size();
        return FileVisitResult.CONTINUE;
    }

    /// It has just been deleted, or is another user's, like `lost+found`.
    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) {
        return FileVisitResult.CONTINUE;
    }
}
