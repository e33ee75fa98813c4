package io.chronik.it.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Looks at all files below a directory of a running node, which may delete some meanwhile.
public final class FileTrees {
    private FileTrees() {}

    public static List<Path> below(Path directory) {
        return below(directory.toFile()).map(File::toPath).toList();
    }

    public static long sizeBytes(Path directory) {
        return below(directory.toFile()).mapToLong(File::length).sum();
    }

    /// The files that have `text` among their bytes.
    public static List<Path> containing(Path directory, String text) {
        return below(directory).stream().filter(file -> contains(file, text)).toList();
    }

    private static Stream<File> below(File file) {
        File[] children = file.listFiles();
        return children == null
                ? Stream.of(file).filter(File::isFile)
                : Stream.of(children).flatMap(FileTrees::below);
    }

    private static boolean contains(Path file, String text) {
        try {
            return Files.readString(file, ISO_8859_1).contains(text);
        } catch (NoSuchFileException deleted) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
