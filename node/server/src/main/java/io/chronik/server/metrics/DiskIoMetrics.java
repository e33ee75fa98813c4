package io.chronik.server.metrics;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.api.metrics.MetricFamilies.Family;
import io.chronik.log.disk.linux.ProcessIo;

/// The bytes that this process has read from and written to storage, as Linux counts them.
final class DiskIoMetrics {
    private static final String PREFIX = "kafka_server_kafkaserver_linux_disk_";

    private DiskIoMetrics() {}

    /// Adds no samples on other operating systems, or in containers that hide the file.
    static void collect(MetricFamilies families) {
        Family read =
                families.localGauge(PREFIX + "read_bytes", "Bytes that the process has read from disk. Linux only.");
        Family written =
                families.localGauge(PREFIX + "write_bytes", "Bytes that the process has written to disk. Linux only.");
        ProcessIo.count("read_bytes").ifPresent(read::add);
        ProcessIo.count("write_bytes").ifPresent(written::add);
    }
}
