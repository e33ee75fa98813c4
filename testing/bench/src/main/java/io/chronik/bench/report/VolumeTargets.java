package io.chronik.bench.report;

import static io.chronik.bench.load.Metric.MIB_PER_SECOND;
import static io.chronik.bench.report.Goal.atLeast;
import static io.chronik.bench.report.Goal.atMost;

import io.chronik.bench.cases.Volumes;
import io.chronik.bench.load.Metric;
import io.chronik.bench.machine.Volume.Profile;
import io.chronik.bench.report.TargetRow.Against;
import java.util.List;

/// The performance targets on models of cloud volumes.
final class VolumeTargets {
    private static final Goal TOLD = new Goal.Told();

    private VolumeTargets() {}

    static void addTo(List<TargetRow> rows) {
        String cluster = "three nodes on volumes, full speed";
        rows.add(TargetRow.kafka(cluster + ": MiB/s", Volumes.CLUSTER_FULL_16, MIB_PER_SECOND, atLeast(1.3, 2)));
        rows.add(ApplicationTargets.compilers(cluster, Volumes.CLUSTER_FULL_16));
        String full = "volume, 16 partitions: ";
        rows.add(TargetRow.alone(full + "MiB/s", Volumes.FULL_16, MIB_PER_SECOND, TOLD));
        rows.add(TargetRow.alone(
                full + "share of its bandwidth", Volumes.FULL_16, Metric.SHARE_OF_BANDWIDTH, atLeast(0.85, 0.95)));
        rows.add(TargetRow.alone(
                full + "bytes to disk per byte", Volumes.FULL_16, Metric.DISK_PER_PAYLOAD_BYTE, atMost(1.2, 1.05)));
        rows.add(TargetRow.kafka("volume, 1 partition: MiB/s", Volumes.FULL_1, MIB_PER_SECOND, atLeast(0.75, 1)));
        journaled(rows, "volume, 1,000 partitions", Volumes.FULL_1000, Profile.STANDARD);
        journaled(rows, "volume of 500 IOPS, 16 partitions", Volumes.FEW_IOPS, Profile.FEW_IOPS);
        latency(rows);
    }

    /// These loads lack the IOPS to sync each partition's file, so every byte also goes to the journal.
    private static void journaled(List<TargetRow> rows, String load, String name, Profile volume) {
        rows.add(TargetRow.alone(load + ": MiB/s", name, MIB_PER_SECOND, TOLD));
        Against limit = new Against.Limit("written twice", volume.maxMibPerSecond() / 2);
        rows.add(TargetRow.of(load + ": against its limit", name, MIB_PER_SECOND, limit, TOLD));
    }

    private static void latency(List<TargetRow> rows) {
        String load = "volume, 10,000/s: ";
        String above = " ms; above Kafka's, in writes";
        rows.add(TargetRow.writesAboveKafka(
                load + "end-to-end p50" + above, Volumes.RATE_16, Metric.P50_MS, atMost(1.25, 1.05)));
        rows.add(TargetRow.writesAboveKafka(
                load + "end-to-end p99" + above, Volumes.RATE_16, Metric.P99_MS, atMost(2, 1.5)));
        Against quiet = new Against.OwnFigure("without", Metric.QUIET_ACK_P99_MS);
        rows.add(TargetRow.of(
                load + "producer's p99 ms while a consumer catches up",
                Volumes.CATCH_UP,
                Metric.ACK_P99_MS,
                quiet,
                atMost(3, 1.5)));
        rows.add(TargetRow.of(
                load + "producer's p99 ms during a compaction",
                Volumes.COMPACTION,
                Metric.ACK_P99_MS,
                quiet,
                atMost(3, 1.5)));
        for (int rate : Volumes.CHART_RATES) {
            String name = Volumes.atRate(rate);
            if (!name.equals(Volumes.RATE_16))
                rows.add(TargetRow.kafka(
                        "volume, " + Numbers.plain(rate) + "/s: end-to-end p99 ms", name, Metric.P99_MS, TOLD));
        }
    }
}
