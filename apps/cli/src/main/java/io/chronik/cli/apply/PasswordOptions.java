package io.chronik.cli.apply;

import io.chronik.cli.apply.file.DeclaredState.UserEntry;
import io.chronik.cli.security.user.PasswordGenerator;
import io.chronik.cli.security.user.PasswordSource;
import io.chronik.protocol.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// Finds the passwords of a file's users. No password is ever printed.
final class PasswordOptions {
    @Option(
            names = "--password-dir",
            paramLabel = "DIR",
            description =
                    "For users without passwordEnv or passwordFile: a directory with one file for each, named as the user.")
    private @Nullable Path directory;

    @Option(
            names = "--generate-passwords",
            description = "Write a random password into --password-dir for each new user that has none there.")
    private boolean generates;

    /// A password's file may be a pipe, which can be read only once.
    private final Map<String, String> known = new HashMap<>();

    boolean lacksDirectory() {
        return generates && directory == null;
    }

    boolean isSupplied(UserEntry user) {
        return user.passwordEnv().isPresent()
                || user.passwordFile().isPresent()
                || inDirectory(user).filter(Files::exists).isPresent();
    }

    /// Fails if [#get] would, and writes nothing.
    void check(PlannedChange.SetPassword change) {
        if (!needsGenerating(change)) known.computeIfAbsent(change.user().name(), _ -> read(change.user()));
    }

    /// A generated password is saved before it is used, so that an interrupted run loses none.
    String get(PlannedChange.SetPassword change) {
        if (needsGenerating(change)) generate(inDirectory(change.user()).orElseThrow());
        return known.computeIfAbsent(change.user().name(), _ -> read(change.user()));
    }

    private boolean needsGenerating(PlannedChange.SetPassword change) {
        return generates && change.isNew() && !isSupplied(change.user());
    }

    private String read(UserEntry user) {
        if (user.passwordEnv().isPresent()) {
            String password = System.getenv()
                    .getOrDefault(user.passwordEnv().get(), "")
                    .lines()
                    .findFirst()
                    .orElse("");
            if (password.isEmpty())
                throw new Failure("the variable " + user.passwordEnv().get() + " is not set, or empty");
            return password;
        }
        Path file = user.passwordFile()
                .or(() -> inDirectory(user))
                .orElseThrow(
                        () -> new Failure(
                                "it needs a password; add passwordEnv or passwordFile, or pass --password-dir DIR, with --generate-passwords for random ones"));
        String password = PasswordSource.inFile(file);
        if (password.isEmpty()) throw new Failure("the first line of " + file + " is empty");
        return password;
    }

    /// The name is escaped so that it cannot leave the directory.
    private Optional<Path> inDirectory(UserEntry user) {
        String name = user.name().replace("%", "%25").replace("/", "%2F").replaceFirst("^\\.", "%2E");
        return Optional.ofNullable(directory).map(parent -> parent.resolve(name));
    }

    private static void generate(Path file) {
        try {
            // Only its owner can read a temporary file.
            Path draft = Files.createTempFile(
                    Files.createDirectories(file.toAbsolutePath().getParent()), ".", "");
            Files.writeString(draft, PasswordGenerator.password() + "\n", StandardOpenOption.SYNC);
            Files.move(draft, file);
        } catch (IOException e) {
            throw new Failure("cannot write " + file + ": " + e, e);
        }
    }
}
