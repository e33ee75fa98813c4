package io.chronik.log.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// How many segment files may be open: half of the process's descriptor limit, since connections need descriptors
/// too.
public final class OpenFilesLimit {
    static final int LEAST = 100;

    /// Used when the process's limit is unknown.
    static final int USUAL = 1_000;

    /// An open file takes up to a few KiB of heap, with the positions of its newest batches.
    static final int MOST = Math.clamp(Runtime.getRuntime().maxMemory() >> 16, 10_000, 500_000);

    /// Jars, event loops and the connections between nodes.
    private static final int OF_THE_JVM = 150;

    private static final int LEAST_CONNECTIONS = 16;

    private OpenFilesLimit() {}

    static int ofThisProcess() {
        return of(limits());
    }

    /// How many connections leave the process a quarter of its descriptors for files.
    public static int connectionsOfThisProcess() {
        return connections(limits());
    }

    static int connections(List<String> limits) {
        return descriptors(limits)
                .map(count -> Math.clamp(count / 4 * 3 - OF_THE_JVM, LEAST_CONNECTIONS, Integer.MAX_VALUE))
                .orElse(Integer.MAX_VALUE);
    }

    private static List<String> limits() {
        try {
            return Files.readAllLines(Path.of("/proc/self/limits"));
        } catch (IOException notLinux) {
            return List.of();
        }
    }

    /// `limits` are the lines of `/proc/self/limits`. The JVM raises the soft limit to the hard limit at startup.
    static int of(List<String> limits) {
        return descriptors(limits)
                .map(count -> Math.clamp(count / 2, LEAST, MOST))
                .orElse(USUAL);
    }

    private static Optional<Long> descriptors(List<String> limits) {
        for (String line : limits) {
            if (!line.startsWith("Max open files")) continue;
            String values = line.substring("Max open files".length()).strip();
            String soft = values.substring(0, values.indexOf(' '));
            return Optional.of(soft.equals("unlimited") ? Long.MAX_VALUE : Long.parseLong(soft));
        }
        return Optional.empty();
    }
}
