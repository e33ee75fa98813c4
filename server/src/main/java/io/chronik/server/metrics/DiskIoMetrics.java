package io.chronik.server.metrics;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/// What this process had the disk read and write, as Linux counts it.
final class DiskIoMetrics {
    private static final Path COUNTS = Path.of("/proc/self/io");
    private static final String PREFIX = "kafka_server_kafkaserver_linux_disk_";

    private DiskIoMetrics() {}

    /// Other systems have no such file, and some containers do not let it be read.
    static void collect(MetricFamilies families) {
        List<String> lines;
        try {
            lines = Files.readAllLines(COUNTS);
        } catch (IOException notHere) {
            return;
        }
        find(lines, "read_bytes")
                .ifPresent(bytes -> families.gauge(PREFIX + "read_bytes", "Read from the disk.", bytes));
        find(lines, "write_bytes")
                .ifPresent(bytes -> families.gauge(PREFIX + "write_bytes", "Written to the disk.", bytes));
    }

    /// Lines are `name: number`.
    static OptionalLong find(List<String> lines, String name) {
        return lines.stream()
                .filter(line -> line.startsWith(name + ": "))
                .mapToLong(
                        line -> Long.parseLong(line.substring(name.length() + 2).strip()))
                .findFirst();
    }
}
