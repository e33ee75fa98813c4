package io.chronik.bench.report;

import static io.chronik.bench.load.Metric.MIB_PER_SECOND;
import static io.chronik.bench.report.Goal.atLeast;
import static io.chronik.bench.report.Goal.atMost;

import io.chronik.bench.cases.Volumes;
import io.chronik.bench.load.Metric;
import java.util.List;

/// The performance targets on models of cloud volumes.
final class VolumeTargets {
    private static final Goal TOLD = new Goal.Told();

    private VolumeTargets() {}

    static void addTo(List<TargetRow> rows) {
        String full = "volume, 16 partitions: ";
        rows.add(TargetRow.kafka(full + "MiB/s", Volumes.FULL_16, MIB_PER_SECOND, TOLD));
        rows.add(TargetRow.alone(
                full + "share of its bandwidth", Volumes.FULL_16, Metric.SHARE_OF_BANDWIDTH, atLeast(0.85, 0.95)));
        rows.add(TargetRow.alone(
                full + "bytes to disk per byte", Volumes.FULL_16, Metric.DISK_PER_PAYLOAD_BYTE, atMost(1.2, 1.05)));
        rows.add(TargetRow.kafka("volume, 1 partition: MiB/s", Volumes.FULL_1, MIB_PER_SECOND, atLeast(0.75, 1)));
        rows.add(TargetRow.kafka("volume, 1,000 partitions: MiB/s", Volumes.FULL_1000, MIB_PER_SECOND, TOLD));
        rows.add(TargetRow.kafka("volume of 500 IOPS, 16 partitions: MiB/s", Volumes.FEW_IOPS, MIB_PER_SECOND, TOLD));
        String rate = "volume, 10,000/s";
        rows.add(TargetRow.kafka(rate + ": end-to-end p50 ms", Volumes.RATE_16, Metric.P50_MS, TOLD));
        rows.add(TargetRow.kafka(rate + ": end-to-end p99 ms", Volumes.RATE_16, Metric.P99_MS, TOLD));
        rows.add(TargetRow.otherCase(
                rate + ", with a catch-up against without: producer's p99 ms",
                Volumes.CATCH_UP,
                Volumes.RATE_16,
                Metric.ACK_P99_MS,
                atMost(3, 1.5)));
        rows.add(TargetRow.kafka(
                "three nodes on volumes, full speed: MiB/s", Volumes.CLUSTER_FULL_16, MIB_PER_SECOND, atLeast(1.3, 2)));
    }
}
