package io.chronik.cli.dev;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/// One node of a development cluster: its addresses, directory and process. `pid` is 0 after it was stopped.
/// `startedMs` distinguishes its process from a later one with the same PID.
record DevNode(int id, String kafka, String internal, String http, String directory, long pid, long startedMs) {
    Path data() {
        return Path.of(directory, "data");
    }

    Path log() {
        return Path.of(directory, "node.log");
    }

    /// This node's entry in `--cluster`.
    String member() {
        return id + "@" + internal;
    }

    DevNode started(ProcessHandle process) {
        return new DevNode(id, kafka, internal, http, directory, process.pid(), startOf(process));
    }

    DevNode stopped() {
        return new DevNode(id, kafka, internal, http, directory, 0, 0);
    }

    /// The node's process, if it is running. Excludes a later process that reuses the PID, and a zombie, which
    /// remains in a container whose init process does not reap children.
    Optional<ProcessHandle> process() {
        return pid == 0
                ? Optional.empty()
                : ProcessHandle.of(pid)
                        .filter(ProcessHandle::isAlive)
                        .filter(found -> startOf(found) == startedMs)
                        .filter(found -> !hasEnded(found));
    }

    /// Whether the process is a zombie. False on systems without /proc.
    private static boolean hasEnded(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
            // The format is `pid (name) state ...`, and the name may contain parentheses.
            String state = stat.substring(stat.lastIndexOf(')') + 1).strip();
            return state.startsWith("Z") || state.startsWith("X");
        } catch (IOException unknown) {
            return false;
        }
    }

    private static long startOf(ProcessHandle process) {
        return process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
    }
}
