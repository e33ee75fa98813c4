package io.chronik.it.sql;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The peaks of resident memory, for each kind of process and for their sum. Thread-safe.
final class MemoryPeaks {
    static final String ALL = "all";

    /// By a part of the command line.
    private static final Map<String, String> KINDS = Map.of(
            "Chronik start", "node",
            "Chronik cluster", "command",
            "sentinel.Sentinel", "sentinel",
            "SqlChild", "query",
            "CopyChild", "copier",
            "SearchChild", "search");

    private final Map<String, Long> anonymousBytes = new TreeMap<>();
    private final Map<String, Long> withFilesBytes = new TreeMap<>();
    private final Set<String> combinations = new TreeSet<>();

    synchronized void sample(Stream<ProcessHandle> processes) {
        long anonymous = 0;
        long withFiles = 0;
        List<String> children = new ArrayList<>();
        List<String> seen = new ArrayList<>();
        for (ProcessHandle process : processes.toList()) {
            String command = read(process, "cmdline").replace('\0', ' ');
            // Until it calls exec, a new child shows the command and the memory of its parent.
            if (seen.contains(command)) continue;
            seen.add(command);
            String status = read(process, "status");
            for (var kind : KINDS.entrySet()) {
                if (!command.contains(kind.getKey())) continue;
                add(kind.getValue(), bytes(status, "RssAnon:"), bytes(status, "VmRSS:"));
                anonymous += bytes(status, "RssAnon:");
                withFiles += bytes(status, "VmRSS:");
                if (kind.getKey().endsWith("Child")) children.add(kind.getValue());
            }
        }
        add(ALL, anonymous, withFiles);
        combinations.add(String.join("+", children.stream().sorted().toList()));
    }

    /// Without mapped files, which processes share and the kernel can reclaim.
    synchronized long peakBytes(String kind) {
        return anonymousBytes.getOrDefault(kind, 0L);
    }

    /// The children that were seen at the same time, such as `query+query+search`.
    synchronized List<String> combinations() {
        return List.copyOf(combinations);
    }

    @Override
    public synchronized String toString() {
        List<String> peaks = new ArrayList<>();
        withFilesBytes.forEach(
                (kind, bytes) -> peaks.add("%s %d (%d)".formatted(kind, peakBytes(kind) >> 20, bytes >> 20)));
        return "peak MiB (with mapped files): " + String.join(", ", peaks);
    }

    private void add(String kind, long anonymous, long withFiles) {
        anonymousBytes.merge(kind, anonymous, Math::max);
        withFilesBytes.merge(kind, withFiles, Math::max);
    }

    private static long bytes(String status, String field) {
        return status.lines()
                .filter(line -> line.startsWith(field))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) << 10)
                .sum();
    }

    private static String read(ProcessHandle process, String file) {
        try {
            return Files.readString(Path.of("/proc/" + process.pid(), file));
        } catch (IOException _) {
            return ""; // It has ended.
        }
    }
}
