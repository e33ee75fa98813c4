package io.chronik.bench.report;

import static io.chronik.bench.load.Metric.CPU_PERCENT;
import static io.chronik.bench.load.Metric.RECORDS_PER_SECOND;
import static io.chronik.bench.load.Metric.RESIDENT_MB;
import static io.chronik.bench.load.Metric.THREADS;
import static io.chronik.bench.report.Goal.atLeast;
import static io.chronik.bench.report.Goal.atMost;
import static io.chronik.bench.report.Goal.below;

import io.chronik.bench.cases.Cases;
import io.chronik.bench.load.Metric;
import java.util.ArrayList;
import java.util.List;

/// All performance targets. Rows without a goal are for information.
public final class TargetRows {
    private static final Goal TOLD = new Goal.Told();

    private TargetRows() {}

    public static List<TargetRow> all() {
        List<TargetRow> bars = new ArrayList<>();
        VolumeTargets.addTo(bars);
        ApplicationTargets.addTo(bars);
        waitingProducers(bars);
        TransactionTargets.addTo(bars);
        SecurityTargets.addTo(bars);
        ProductionTargets.addTo(bars);
        QuotaTargets.addTo(bars);
        RegistryTargets.addTo(bars);
        LinkTargets.addTo(bars);
        QueueTargets.addTo(bars);
        TierTargets.addTo(bars);
        QueryTargets.addTo(bars);
        lifecycle(bars);
        ClusterTargets.addTo(bars);
        ScaleTargets.addTo(bars);
        return bars;
    }

    private static void waitingProducers(List<TargetRow> bars) {
        bars.add(TargetRow.kafka(
                "one producer that waits for each ack: acks/s", Cases.SYNC_ONE, RECORDS_PER_SECOND, TOLD));
        bars.add(TargetRow.writesAboveKafka(
                "one producer that waits for each ack: p50 ms, and synced writes above Kafka's",
                Cases.SYNC_ONE,
                Metric.P50_MS,
                atMost(1.2, 1)));
        String many = "64 producers that wait for each ack: acks/s";
        bars.add(TargetRow.kafka(many, Cases.SYNC_MANY, RECORDS_PER_SECOND, atLeast(1.3, 2)));
        bars.add(TargetRow.kafkaFsync(many, Cases.SYNC_MANY, RECORDS_PER_SECOND, atLeast(8, 20)));
    }

    private static void lifecycle(List<TargetRow> bars) {
        bars.add(TargetRow.kafka("start: s to the first response", "start-stop", "startSeconds", atMost(0.2, 0.1)));
        bars.add(TargetRow.alone("start: the same, in s", "start-stop", "startSeconds", below(1.0, 0.5)));
        bars.add(TargetRow.alone("start: CPU s", "start-stop", "startCpuSeconds", atMost(1.0, 0.5)));
        bars.add(TargetRow.alone("clean stop, s", "start-stop", "stopSeconds", below(1)));
        bars.add(TargetRow.alone("the first start after unpacking, s", "first-start", "startSeconds", below(1.0, 0.5)));
        bars.add(TargetRow.alone("idle resident memory, MB", "idle", RESIDENT_MB, atMost(180, 120)));
        bars.add(TargetRow.alone("idle threads", "idle", THREADS, below(40)));
        bars.add(TargetRow.alone("idle CPU, % of a core", "idle", CPU_PERCENT, atMost(0.5, 0.2)));
        bars.add(TargetRow.alone(
                "10,000 partitions in one topic: created, s", "partitions-10000", "createSeconds", below(10, 2)));
        bars.add(TargetRow.alone(
                "10,000 written partitions: served again after kill -9, s",
                "partitions-10000",
                "servedAgainSeconds",
                below(5, 1)));
        bars.add(TargetRow.alone(
                "10,000 written partitions: clean stop, s", "partitions-10000", "stopSeconds", below(2)));
        bars.add(TargetRow.alone(
                "20,000 written partitions: served again after kill -9, s",
                "partitions-20000",
                "servedAgainSeconds",
                TOLD));
        bars.add(TargetRow.alone(
                "20,000 written partitions: served again after a clean stop, s",
                "partitions-20000",
                "servedAfterStopSeconds",
                TOLD));
        bars.add(TargetRow.alone("1,000 topics created one call each, s", "topics-1000", "createSeconds", below(5, 2)));
        bars.add(TargetRow.alone(
                "idle partition: open files of 2,000", "idle-partitions", "openPartitionFiles", atMost(0)));
        bars.add(TargetRow.alone(
                "idle partition: heap bytes", "idle-partitions", "heapBytesPerPartition", below(32_768, 8_192)));
        bars.add(TargetRow.alone(
                "10 GiB log: served again after kill -9, s", "recovery-10gib", "servedAgainSeconds", atMost(5, 1)));
        bars.add(TargetRow.alone("chronik version, by java -version: time", "commands", "versionRatio", atMost(3)));
        bars.add(TargetRow.alone(
                "a command against a running node, the slowest of four: s", "commands", "slowestSeconds", atMost(0.5)));
        beside(bars);
    }

    /// Sizes that Kafka can do in the time, too.
    private static void beside(List<TargetRow> bars) {
        bars.add(
                TargetRow.kafka("1,000 partitions in one topic: created, s", "partitions-1000", "createSeconds", TOLD));
        bars.add(TargetRow.kafka(
                "1,000 written partitions: served again after kill -9, s",
                "partitions-1000",
                "servedAgainSeconds",
                TOLD));
        bars.add(TargetRow.kafka("1,000 written partitions: clean stop, s", "partitions-1000", "stopSeconds", TOLD));
        bars.add(TargetRow.kafka(
                "1 GiB log: served again after kill -9, s", "recovery-1gib", "servedAgainSeconds", TOLD));
    }
}
