package io.chronik.api.memory;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/// Measures the resident memory of a process that is not backed by files.
public final class ResidentMemory {
    private ResidentMemory() {}

    /// Empty after the process has ended, and on other systems than Linux.
    public static OptionalLong bytesOf(long pid) {
        try {
            for (String line : Files.readAllLines(Path.of("/proc/" + pid + "/status"))) {
                if (line.startsWith("RssAnon:"))
                    return OptionalLong.of(Long.parseLong(line.replaceAll("\\D", "")) << 10);
            }
        } catch (IOException _) {
            // The result says so.
        }
        return OptionalLong.empty();
    }
}
