package io.chronik.bench.machine;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/// Confines running processes to cores, with `taskset`.
public final class Affinity {
    private static final String ALLOWED = "Cpus_allowed_list:";

    /// `taskset` fails if a thread ends while it is at work.
    private static final int ATTEMPTS = 5;

    private Affinity() {}

    /// Runs `work` while `brokers` share the first core of this process, and this process has only the others.
    public static <T> T apart(List<Long> brokers, Supplier<T> work) {
        List<Integer> cores = ownCores();
        if (brokers.isEmpty() || cores.size() < 2)
            throw new IllegalStateException("this case needs two cores, and the broker's pid");
        long own = ProcessHandle.current().pid();
        try {
            for (long pid : brokers) confine(pid, cores.subList(0, 1));
            confine(own, cores.subList(1, cores.size()));
            return work.get();
        } finally {
            confine(own, cores);
            for (long pid : brokers) confine(pid, cores);
        }
    }

    /// Reads a list such as `0-2,5`.
    static List<Integer> parse(String list) {
        return Arrays.stream(list.strip().split(",", -1))
                .map(range -> range.split("-", -1))
                .flatMapToInt(ends ->
                        IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1])))
                .boxed()
                .toList();
    }

    private static List<Integer> ownCores() {
        try {
            return Files.readAllLines(Path.of("/proc/self/status")).stream()
                    .filter(line -> line.startsWith(ALLOWED))
                    .map(line -> parse(line.substring(ALLOWED.length())))
                    .findFirst()
                    .orElseThrow();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void confine(long pid, List<Integer> cores) {
        String list = String.join(",", cores.stream().map(String::valueOf).toList());
        ProcessBuilder taskset = new ProcessBuilder("taskset", "--all-tasks", "--pid", "--cpu-list", list, "" + pid)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        try {
            for (int i = 0; i < ATTEMPTS; i++)
                if (taskset.start().onExit().join().exitValue() == 0) return;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        throw new IllegalStateException("taskset cannot move process " + pid + " to the cores " + list);
    }
}
