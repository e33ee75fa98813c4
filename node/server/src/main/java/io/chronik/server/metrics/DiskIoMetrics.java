package io.chronik.server.metrics;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.api.metrics.MetricFamilies.Family;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/// The bytes that this process has read from and written to storage, as Linux counts them.
final class DiskIoMetrics {
    private static final Path COUNTS = Path.of("/proc/self/io");
    private static final String PREFIX = "kafka_server_kafkaserver_linux_disk_";

    private DiskIoMetrics() {}

    /// Adds no samples on other operating systems, or in containers that hide the file.
    static void collect(MetricFamilies families) {
        Family read = families.gauge(PREFIX + "read_bytes", "Bytes that the process has read from disk. Linux only.");
        Family written =
                families.gauge(PREFIX + "write_bytes", "Bytes that the process has written to disk. Linux only.");
        List<String> lines;
        try {
            lines = Files.readAllLines(COUNTS);
        } catch (IOException unavailable) {
            return;
        }
        find(lines, "read_bytes").ifPresent(read::add);
        find(lines, "write_bytes").ifPresent(written::add);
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
