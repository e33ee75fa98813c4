package io.chronik.bench.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The resources that Linux has charged to one process, from `/proc`. A client on the same cores cannot distort
/// these figures.
public record ProcessFigures(double cpuSeconds, long residentBytes, int threads) {
    private static final double TICKS_PER_SECOND = 100;
    private static final int USER_TICKS = 11;
    private static final int SYSTEM_TICKS = 12;

    /// Throws when the process is gone.
    public static ProcessFigures of(long pid) {
        try {
            Path directory = Path.of("/proc", Long.toString(pid));
            return parse(Files.readString(directory.resolve("stat")), Files.readAllLines(directory.resolve("status")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The most resident memory that the process has had.
    public static long peakResidentBytes(long pid) throws IOException {
        return 1024 * number(Files.readAllLines(Path.of("/proc", Long.toString(pid), "status")), "VmHWM:");
    }

    /// What the process has passed to write calls, whether or not it has reached a disk.
    public static long writtenBytes(long pid) {
        return number(lines(pid, "io"), "wchar:");
    }

    public static long maxOpenFiles(long pid) {
        return number(lines(pid, "limits"), "Max open files");
    }

    public static int descriptors(long pid) {
        try (Stream<Path> open = Files.list(Path.of("/proc", Long.toString(pid), "fd"))) {
            return (int) open.count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> lines(long pid, String file) {
        try {
            return Files.readAllLines(Path.of("/proc", Long.toString(pid), file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Empty if the process is gone. Unlike `ProcessHandle`, it does not truncate a long one.
    public static String commandLine(long pid) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(pid), "cmdline"));
        } catch (IOException _) {
            return "";
        }
    }

    public static double compilerCpuSeconds(List<Long> pids) {
        return pids.stream().mapToDouble(ProcessFigures::compilerCpuSeconds).sum();
    }

    /// The CPU time of a JVM's JIT compiler threads.
    public static double compilerCpuSeconds(long pid) {
        try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(pid), "task"))) {
            return threads.mapToDouble(ProcessFigures::compilerCpuSeconds).sum();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static double compilerCpuSeconds(Path thread) {
        try {
            String stat = Files.readString(thread.resolve("stat"));
            // Linux truncates "C2 CompilerThread0" to 15 characters.
            return stat.contains(" CompilerThre)") ? cpuSeconds(stat) : 0;
        } catch (IOException endedMeanwhile) {
            return 0;
        }
    }

    static ProcessFigures parse(String stat, List<String> status) {
        return new ProcessFigures(cpuSeconds(stat), 1024 * number(status, "VmRSS:"), (int) number(status, "Threads:"));
    }

    private static double cpuSeconds(String stat) {
        // The name in parentheses may hold blanks.
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return (Long.parseLong(fields[USER_TICKS]) + Long.parseLong(fields[SYSTEM_TICKS])) / TICKS_PER_SECOND;
    }

    private static long number(List<String> status, String name) {
        for (String line : status) {
            if (line.startsWith(name))
                return Long.parseLong(line.substring(name.length()).strip().split(" ", -1)[0]);
        }
        return 0;
    }
}
