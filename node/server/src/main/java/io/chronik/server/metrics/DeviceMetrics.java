package io.chronik.server.metrics;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.api.metrics.MetricFamilies.Family;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// The requests of the block device that holds the data directory, from all processes. A cloud volume limits these
/// rates. There are no samples on other operating systems than Linux, or on a file system without one such device.
record DeviceMetrics(Path statisticsFile) {
    private static final int SECTOR_BYTES = 512;

    /// A device's statistics have four fields for reads, and then the same for writes.
    private static final int FIELDS_PER_DIRECTION = 4;

    /// Looks the device up once, so that a stalled disk cannot block a scrape.
    static DeviceMetrics of(Path directory) {
        long device = 0;
        try {
            device = (Long) Files.getAttribute(directory, "unix:dev");
        } catch (IOException | UnsupportedOperationException _) {
            // No block device has the number 0.
        }
        long major = (device >> 8) & 0xfff;
        long minor = ((device >> 12) & 0xfff00) | (device & 0xff);
        return new DeviceMetrics(Path.of("/sys/dev/block", major + ":" + minor, "stat"));
    }

    void collect(MetricFamilies families) {
        Family operations = families.counter(
                "chronik_disk_operations",
                "Reads and writes of the data directory's block device (IOPS). Linux only.",
                "direction");
        Family bytes = families.counter(
                "chronik_disk_bytes",
                "Bytes read from and written to the data directory's block device (bandwidth). Linux only.",
                "direction");
        Family seconds = families.counter(
                "chronik_disk_operation_seconds",
                "The total duration of the reads and writes of the data directory's block device. Divided by their number, it is the latency. Linux only.",
                "direction");
        String[] fields = statistics().orElse("").strip().split("\\s+", -1);
        if (fields.length < 2 * FIELDS_PER_DIRECTION) return;
        for (int first : new int[] {0, FIELDS_PER_DIRECTION}) {
            String direction = first == 0 ? "read" : "write";
            operations.add(Long.parseLong(fields[first]), direction);
            bytes.add(Long.parseLong(fields[first + 2]) * SECTOR_BYTES, direction);
            seconds.add(Long.parseLong(fields[first + 3]) / 1e3, direction);
        }
    }

    private Optional<String> statistics() {
        try {
            return Optional.of(Files.readString(statisticsFile));
        } catch (IOException unavailable) {
            return Optional.empty();
        }
    }
}
