package io.chronik.sql.cli;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The file of the shell's history. Only its owner may read it, because queries name customers and the like.
final class HistoryFile {
    static final String VARIABLE = "CHRONIK_SQL_HISTORY";

    private HistoryFile() {}

    /// Empty if the user has turned the history file off.
    static Optional<Path> location(Map<String, String> environment) {
        String chosen = environment.get(VARIABLE);
        if (chosen != null) return chosen.matches("|off|/dev/null") ? Optional.empty() : Optional.of(Path.of(chosen));
        String state = environment.getOrDefault("XDG_STATE_HOME", "");
        String home = environment.getOrDefault("HOME", System.getProperty("user.home"));
        Path directory = state.startsWith("/") ? Path.of(state) : Path.of(home, ".local", "state");
        return Optional.of(directory.resolve("chronik").resolve("sql_history"));
    }

    static void prepare(Path file) throws IOException {
        Set<PosixFilePermission> ownerOnly = PosixFilePermissions.fromString("rw-------");
        Files.createDirectories(
                requireNonNull(file.toAbsolutePath().getParent()),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        try {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(ownerOnly));
        } catch (FileAlreadyExistsException _) {
            if (!Files.isRegularFile(file)) throw new IOException("it is not a regular file");
            Files.setPosixFilePermissions(file, ownerOnly);
        }
    }
}
