package io.chronik.log.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// How many segment files may be open: half of the process's descriptor limit, since connections need descriptors
/// too.
final class OpenFilesLimit {
    static final int LEAST = 100;

    /// Used when the process's limit is unknown.
    static final int USUAL = 1_000;

    static final int MOST = 10_000;

    private OpenFilesLimit() {}

    static int ofThisProcess() {
        try {
            return of(Files.readAllLines(Path.of("/proc/self/limits")));
        } catch (IOException notLinux) {
            return USUAL;
        }
    }

    /// `limits` are the lines of `/proc/self/limits`. The JVM raises the soft limit to the hard limit at startup.
    static int of(List<String> limits) {
        for (String line : limits) {
            if (!line.startsWith("Max open files")) continue;
            String values = line.substring("Max open files".length()).strip();
            String soft = values.substring(0, values.indexOf(' '));
            long most = soft.equals("unlimited") ? 2L * MOST : Long.parseLong(soft);
            return Math.clamp(most / 2, LEAST, MOST);
        }
        return USUAL;
    }
}
