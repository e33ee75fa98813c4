package io.chronik.junit.bridge;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;

/// Removes temporary directories.
public final class Directories {
    private Directories() {}

    /// Deletes as much as it can, without following links. Returns whether `path` is gone.
    public static boolean delete(Path path) {
        File file = path.toFile();
        File[] children = Files.isSymbolicLink(path) ? null : file.listFiles();
        if (children != null) for (File child : children) delete(child.toPath());
        return file.delete() || !file.exists();
    }
}
