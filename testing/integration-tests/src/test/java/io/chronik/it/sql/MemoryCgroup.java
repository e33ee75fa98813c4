package io.chronik.it.sql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;

/// A cgroup with a memory limit, beneath the one of this process.
record MemoryCgroup(Path directory, boolean isVersion1) {
    /// Empty if that is not permitted.
    static Optional<MemoryCgroup> create(long limitBytes) throws IOException {
        for (String line : Files.readAllLines(Path.of("/proc/self/cgroup"))) {
            String[] fields = line.split(":", 3);
            boolean isVersion1 = fields[1].equals("memory");
            Path own = Path.of("/sys/fs/cgroup", fields[1], fields[2]);
            String limit = isVersion1 ? "memory.limit_in_bytes" : "memory.max";
            if (!Files.exists(own.resolve(limit))) continue;
            Path directory = own.resolve("chronik-it-" + ProcessHandle.current().pid());
            try {
                Files.createDirectory(directory);
                Files.writeString(directory.resolve(limit), Long.toString(limitBytes), StandardOpenOption.WRITE);
                return Optional.of(new MemoryCgroup(directory, isVersion1));
            } catch (IOException _) {
                if (Files.exists(directory)) Files.delete(directory);
            }
        }
        return Optional.empty();
    }

    /// Runs the command that follows it in this cgroup.
    List<String> prefix() {
        return List.of("sh", "-c", "echo $$ >\"$0\"/cgroup.procs && exec \"$@\"", directory.toString());
    }

    /// Has a line `oom_kill COUNT`.
    List<String> events() throws IOException {
        return Files.readAllLines(directory.resolve(isVersion1 ? "memory.oom_control" : "memory.events"));
    }

    /// Waits until its processes have ended.
    void delete() {
        SqlNode.eventually(() -> Files.delete(directory));
    }
}
