package io.chronik.objectstore.directory;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// Gives what is written to a store the permissions of the store's directory, whatever the umask. So the operator
/// decides there whether other users can read it.
record StoreModes(Path root) {
    private static final String MODE = "unix:mode";
    /// The bits are setgid, and rwx for the owner, the group and others.
    private static final int OF_DIRECTORY = 0b10_111_111_101;
    private static final int OF_FILE = 0b110_110_100;
    private static final int OF_NEW_ROOT = 0b10_111_000_000;

    void onRootCreated() {
        inherit(root, OF_NEW_ROOT);
    }

    void onFileCreated(Path file) {
        inherit(file, OF_FILE);
    }

    /// `directory` is in the store.
    void createDirectories(Path directory) throws IOException {
        if (directory.equals(root) || Files.isDirectory(directory)) return;
        createDirectories(requireNonNull(directory.getParent()));
        Files.createDirectories(directory);
        inherit(directory, OF_DIRECTORY);
    }

    private void inherit(Path path, int bits) {
        try {
            Files.setAttribute(path, MODE, (int) Files.getAttribute(root, MODE) & bits);
        } catch (IOException | UnsupportedOperationException _) {
            // Some network file systems have fixed modes.
        }
    }
}
