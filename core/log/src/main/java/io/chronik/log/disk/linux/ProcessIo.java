package io.chronik.log.disk.linux;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/// The bytes that this process or a thread has read from and written to storage, as Linux counts them.
public final class ProcessIo {
    private static final Path COUNTS = Path.of("/proc/self/io");
    private static final Path THREAD_COUNTS = Path.of("/proc/thread-self/io");

    private ProcessIo() {}

    /// Empty on other operating systems, and in containers that hide the file.
    public static OptionalLong count(String name) {
        return count(COUNTS, name);
    }

    public static OptionalLong countOfThisThread(String name) {
        return count(THREAD_COUNTS, name);
    }

    private static OptionalLong count(Path counts, String name) {
        try {
            return find(Files.readAllLines(counts), name);
        } catch (IOException unavailable) {
            return OptionalLong.empty();
        }
    }

    /// Lines are `name: number`.
    public static OptionalLong find(List<String> lines, String name) {
        return lines.stream()
                .filter(line -> line.startsWith(name + ": "))
                .mapToLong(
                        line -> Long.parseLong(line.substring(name.length() + 2).strip()))
                .findFirst();
    }
}
