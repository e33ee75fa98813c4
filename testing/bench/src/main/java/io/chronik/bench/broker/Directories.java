package io.chronik.bench.broker;

import io.chronik.log.disk.Disk;
import io.chronik.log.disk.FileDisk;
import io.chronik.log.sync.CommitJournal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// File operations on the brokers' directories.
public final class Directories {
    private Directories() {}

    /// Removes it with all that is in it, if it is there.
    public static void delete(Path directory) {
        if (!Files.exists(directory)) return;
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path path : files.sorted(Comparator.reverseOrder()).toList()) Files.deleteIfExists(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The bytes of its files, while a broker may be deleting them. It leaves out indexes, because Kafka's are sparse,
    /// and the commit journal, which grows under load and stays.
    public static long sizeBytes(Path directory) {
        long[] sum = {0};
        visit(directory, (file, attributes) -> {
            String name = file.getFileName().toString();
            if (!name.endsWith("index") && !name.startsWith(CommitJournal.FILE)) sum[0] += attributes.size();
        });
        return sum[0];
    }

    /// The same with indexes.
    public static long sizeWithIndexesBytes(Path directory) {
        long[] sum = {0};
        visit(directory, (file, attributes) -> {
            if (!file.getFileName().toString().startsWith(CommitJournal.FILE)) sum[0] += attributes.size();
        });
        return sum[0];
    }

    public static int fileCount(Path directory) {
        int[] count = {0};
        visit(directory, (_, _) -> count[0]++);
        return count[0];
    }

    /// The page cache no longer has what is in its files, as far as that is on disk.
    static void forgetPages(Path directory) {
        Disk disk = new FileDisk();
        visit(directory, (file, attributes) -> {
            try {
                disk.dropCached(file, 0, attributes.size());
            } catch (IOException e) {
                if (Files.exists(file)) throw new UncheckedIOException(e);
            }
        });
    }

    private static void visit(Path directory, BiConsumer<Path, BasicFileAttributes> visitor) {
        try {
            Files.walkFileTree(directory, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    visitor.accept(file, attributes);
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException gone) {
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult postVisitDirectory(
                        Path visited, @org.jspecify.annotations.Nullable IOException gone) {
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
