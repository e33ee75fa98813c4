package io.chronik.it.node;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Skips a test on a machine that lacks what it needs. With `CI=true` the test fails instead.
public final class Prerequisites {
    private static final Map<List<String>, Command.Result> INSTALLED = new ConcurrentHashMap<>();

    private Prerequisites() {}

    public static void program(String name) {
        if (Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .noneMatch(directory -> Files.isExecutable(Path.of(directory, name)))) missing(name);
    }

    /// Runs `installer` once in this JVM, and returns what it printed.
    public static String install(String what, String... installer) {
        Command.Result result =
                INSTALLED.computeIfAbsent(List.of(installer), command -> Command.run(Duration.ofMinutes(5), command));
        if (result.exitCode() != 0) missing(what + ", which could not be installed\n" + result.err());
        return result.out().strip();
    }

    public static void seaweedFs() {
        install("SeaweedFS", "./seaweedfs.sh");
    }

    public static void missing(String what) {
        if ("true".equals(System.getenv("CI"))) throw new AssertionError("needs " + what);
        abort("needs " + what);
    }
}
