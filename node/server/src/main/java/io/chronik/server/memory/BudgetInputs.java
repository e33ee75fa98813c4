package io.chronik.server.memory;

import io.chronik.api.memory.ProcessBudget;
import io.chronik.log.config.TailOptions;
import io.chronik.net.NetworkSettings;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import javax.management.JMException;
import javax.management.ObjectName;

/// Reads what a [ProcessBudget] is computed from: the settings, and the memory of the container or the machine. It
/// works without the module `jdk.management`.
final class BudgetInputs {
    /// The default limit for requests grows with the heap, but the requests in flight do not.
    private static final long MAX_DEFAULT_REQUEST_BYTES = 256L << 20;

    /// More than any machine has, and small enough for sums not to overflow.
    private static final long MAX_SETTING = 1L << 50;

    private static final Pattern MAX_RAM = Pattern.compile("-XX:MaxRAM=(\\d{1,18})([kKmMgGtT]?)");

    private BudgetInputs() {}

    /// `properties` are the validated settings that the node was started with.
    static ProcessBudget read(long heapBytes, Map<String, String> properties) {
        long totalBytes = number(properties, ProcessBudget.TOTAL, 0);
        if (totalBytes == 0)
            totalBytes = limitBytes(
                            Path.of("/"), ManagementFactory.getRuntimeMXBean().getInputArguments())
                    .orElseGet(() -> bytesWithoutProcFs(heapBytes));
        long requestBytes = number(properties, "queued.max.request.bytes", -1);
        if (requestBytes < 0)
            requestBytes = Math.min(NetworkSettings.defaults().requestMemoryBytes(), MAX_DEFAULT_REQUEST_BYTES);
        TailOptions tails = TailOptions.of((int) number(properties, "chronik.tail.memory.bytes", -1), false);
        return new ProcessBudget(
                totalBytes,
                heapBytes,
                tails.memoryBytes() + requestBytes,
                new ProcessBudget.Explicit(
                        number(properties, ProcessBudget.SQL_MEMORY, 0),
                        (int) number(properties, ProcessBudget.SQL_CONCURRENCY, 0),
                        number(properties, ProcessBudget.SEARCH_HEAP, 0)));
    }

    private static long number(Map<String, String> properties, String name, long unset) {
        String value = properties.getOrDefault(name, "").strip();
        return value.isEmpty() ? unset : Math.min(Long.parseLong(value), MAX_SETTING);
    }

    /// The least of the machine's memory, the limits of this process's cgroup and its ancestors, and `-XX:MaxRAM`.
    static OptionalLong limitBytes(Path root, List<String> jvmFlags) {
        LongStream.Builder limits = LongStream.builder();
        for (String line : lines(root.resolve("proc/meminfo"))) {
            if (line.startsWith("MemTotal:")) limits.add(Long.parseLong(line.replaceAll("\\D", "")) << 10);
        }
        for (String line : lines(root.resolve("proc/self/cgroup"))) {
            // ID:CONTROLLERS:PATH, without controllers in version 2.
            String[] fields = line.split(":", 3);
            if (fields.length < 3) continue;
            Path mount = root.resolve("sys/fs/cgroup").resolve(fields[1]);
            if (fields[1].isEmpty()) addLimits(limits, mount, fields[2], "memory.max");
            else if (fields[1].contains("memory")) addLimits(limits, mount, fields[2], "memory.limit_in_bytes");
        }
        jvmFlags.reversed().stream()
                .map(MAX_RAM::matcher)
                .filter(Matcher::matches)
                .findFirst()
                .ifPresent(flag -> limits.add(Long.parseLong(flag.group(1))
                        << (10 * " kmgt".indexOf(flag.group(2).toLowerCase(Locale.ROOT)))));
        return limits.build().filter(bytes -> bytes > 0).min();
    }

    /// A container may see the host's path of its cgroup, which is mounted at `mount` itself.
    private static void addLimits(LongStream.Builder limits, Path mount, String group, String file) {
        for (Path at = Path.of(mount + group); at != null && at.startsWith(mount); at = at.getParent()) {
            for (String line : lines(at.resolve(file))) {
                // No limit is `max`, or a number of 19 digits.
                if (line.matches("\\d{1,18}")) limits.add(Long.parseLong(line));
            }
        }
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException _) {
            return List.of();
        }
    }

    private static long bytesWithoutProcFs(long heapBytes) {
        try {
            ObjectName system = new ObjectName(ManagementFactory.OPERATING_SYSTEM_MXBEAN_NAME);
            return (Long) ManagementFactory.getPlatformMBeanServer().getAttribute(system, "TotalMemorySize");
        } catch (JMException _) {
            return 4 * heapBytes; // The default heap is a quarter of the memory.
        }
    }
}
