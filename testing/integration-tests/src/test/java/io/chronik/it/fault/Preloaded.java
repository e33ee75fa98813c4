package io.chronik.it.fault;

import io.chronik.it.node.Command;
import io.chronik.it.node.Prerequisites;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/// Builds a library for `LD_PRELOAD` from a C file among the test's resources.
public final class Preloaded {
    private Preloaded() {}

    /// Returns `NAME.so` in `directory`.
    public static Path compile(String name, Path directory) {
        Prerequisites.program("cc");
        Path source = directory.resolve(name + ".c");
        Path library = directory.resolve(name + ".so");
        try (InputStream in = Objects.requireNonNull(Preloaded.class.getResourceAsStream("/" + name + ".c"))) {
            Files.createDirectories(directory);
            Files.copy(in, source);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Command.run(
                        Duration.ofSeconds(60),
                        List.of(
                                "cc",
                                "-std=gnu23",
                                "-shared",
                                "-fPIC",
                                "-O1",
                                "-o",
                                library.toString(),
                                source.toString(),
                                "-ldl"))
                .expectSuccess();
        return library;
    }
}
