package io.chronik.bench.report;

import static io.chronik.bench.load.Metric.CPU_PERCENT;
import static io.chronik.bench.load.Metric.CPU_PER_GIB;
import static io.chronik.bench.load.Metric.MIB_PER_SECOND;
import static io.chronik.bench.load.Metric.P50_MS;
import static io.chronik.bench.load.Metric.P99_MS;
import static io.chronik.bench.load.Metric.RECORDS_PER_SECOND;
import static io.chronik.bench.load.Metric.RESIDENT_MB;
import static io.chronik.bench.load.Metric.THREADS;
import static io.chronik.bench.report.Goal.atLeast;
import static io.chronik.bench.report.Goal.atMost;
import static io.chronik.bench.report.Goal.below;

import io.chronik.bench.cases.Cases;
import java.util.ArrayList;
import java.util.List;

/// All performance targets. Rows without a goal are for information.
public final class TargetRows {
    private static final Goal TOLD = new Goal.Told();

    private TargetRows() {}

    public static List<TargetRow> all() {
        List<TargetRow> bars = new ArrayList<>();
        ApplicationTargets.addTo(bars);
        VolumeTargets.addTo(bars);
        for (int recordBytes : new int[] {1024, 100}) {
            for (int partitions : new int[] {1, 12}) {
                for (int batchKib : new int[] {16, 64}) produce(bars, recordBytes, batchKib, partitions);
            }
        }
        rawProduce(bars);
        syncOnOne(bars);
        syncOnMany(bars);
        latencyAndConsume(bars);
        TransactionTargets.addTo(bars);
        SecurityTargets.addTo(bars);
        QuotaTargets.addTo(bars);
        RegistryTargets.addTo(bars);
        LinkTargets.addTo(bars);
        QueueTargets.addTo(bars);
        TierTargets.addTo(bars);
        QueryTargets.addTo(bars);
        lifecycle(bars);
        ClusterTargets.addTo(bars);
        return bars;
    }

    private static void produce(List<TargetRow> bars, int recordBytes, int batchKib, int partitions) {
        String shape = Cases.shape(recordBytes, batchKib, partitions);
        String load = recordBytes + " B, batch " + batchKib + " KiB, " + count(partitions, "partition");
        String name = Cases.PRODUCE + shape;
        String what = load + ": ";
        bars.add(TargetRow.kafka(what + "MiB/s", name, MIB_PER_SECOND, atLeast(1.0, 1.5)));
        bars.add(TargetRow.kafka(what + "broker CPU s per GiB", name, CPU_PER_GIB, atMost(0.6, 0.4)));

        if (recordBytes == 1024) bars.add(TargetRow.kafkaFsync(what + "MiB/s", name, MIB_PER_SECOND, atLeast(3, 10)));
        sustained(bars, load + ", for 60 s: ", Cases.SUSTAINED + shape);
    }

    private static void sustained(List<TargetRow> bars, String what, String name) {
        bars.add(TargetRow.kafka(what + "MiB/s", name, MIB_PER_SECOND, atLeast(1.3, 2)));
    }

    /// One of the first two is enough.
    private static void rawProduce(List<TargetRow> bars) {
        String name = "raw-64kib-12-partitions";
        String what = "1024 B records from raw producers, batch 64 KiB, 12 partitions: ";
        bars.add(TargetRow.kafka(what + "MiB/s (this or the next row)", name, MIB_PER_SECOND, atLeast(1.0)));
        bars.add(TargetRow.syncedWrites(
                what + "MiB/s, of synced writes of 64 KiB", name, MIB_PER_SECOND, 64, atLeast(0.9)));
        bars.add(TargetRow.kafka(what + "broker CPU s per GiB", name, CPU_PER_GIB, TOLD));
    }

    private static void syncOnOne(List<TargetRow> bars) {
        bars.add(TargetRow.kafkaFsync(acks(1, 1), "sync-1-on-1", RECORDS_PER_SECOND, atLeast(1.5)));
        bars.add(TargetRow.kafkaFsync(acks(8, 1), "sync-8-on-1", RECORDS_PER_SECOND, atLeast(3)));
        bars.add(TargetRow.kafkaFsync(acks(64, 1), "sync-64-on-1", RECORDS_PER_SECOND, atLeast(8, 20)));
        bars.add(TargetRow.fsyncs(
                "1 producer that waits for each ack: p50 ms; in fsyncs", "sync-1-on-1", P50_MS, atMost(1.2)));
        bars.add(TargetRow.kafka(acks(1, 1), "sync-1-on-1", RECORDS_PER_SECOND, TOLD));
        bars.add(TargetRow.kafka(acks(8, 1), "sync-8-on-1", RECORDS_PER_SECOND, TOLD));
        bars.add(TargetRow.kafka(acks(64, 1), "sync-64-on-1", RECORDS_PER_SECOND, atLeast(1.3, 2)));
    }

    private static void syncOnMany(List<TargetRow> bars) {
        bars.add(TargetRow.kafkaFsync(acks(1, 64), "sync-1-on-64", RECORDS_PER_SECOND, TOLD));
        bars.add(TargetRow.kafkaFsync(acks(8, 64), "sync-8-on-64", RECORDS_PER_SECOND, TOLD));
        bars.add(TargetRow.kafkaFsync(acks(64, 64), "sync-64-on-64", RECORDS_PER_SECOND, atLeast(3, 6)));
        bars.add(TargetRow.kafka(acks(64, 64), "sync-64-on-64", RECORDS_PER_SECOND, atLeast(1.3, 2)));
        bars.add(TargetRow.otherCase(
                "64 such producers on 64 partitions, against 1 partition: acks/s",
                "sync-64-on-64",
                "sync-64-on-1",
                RECORDS_PER_SECOND,
                atLeast(0.5, 0.9)));
        bars.add(TargetRow.kafkaFsync(
                "64 pipelining producers, 5 requests in flight, 1,000 partitions: acks/s",
                "pipelined-64x5-on-1000",
                RECORDS_PER_SECOND,
                atLeast(8, 20)));
        bars.add(TargetRow.kafkaFsync(
                "64 producers that wait for each ack, 1,000 partitions: p99 ms",
                "sync-64-on-1000",
                P99_MS,
                atMost(0.5, 0.2)));
    }

    private static void latencyAndConsume(List<TargetRow> bars) {
        bars.add(TargetRow.fsyncsMore(
                "1,000 records/s of 1 KiB, open loop: p99 ms; more, in fsyncs",
                "latency-1000-per-second",
                P99_MS,
                atMost(2, 0)));
        bars.add(TargetRow.kafka("consume 2 GiB, warm: MiB/s", "consume-2gib", MIB_PER_SECOND, atLeast(1.2, 2)));
        bars.add(
                TargetRow.kafka("consume 2 GiB, warm: broker CPU s per GiB", "consume-2gib", CPU_PER_GIB, atMost(0.4)));
        bars.add(TargetRow.kafka(
                "consume 2 GiB, not in the page cache: MiB/s", "consume-2gib-cold", MIB_PER_SECOND, atLeast(1.0)));
        bars.add(TargetRow.fsyncsMore(
                "produced to consumed, 100/s: p50 ms; more, in fsyncs",
                "end-to-end-100-per-second",
                P50_MS,
                atMost(1)));
        for (String percentile : List.of(P50_MS, P99_MS)) {
            bars.add(TargetRow.fsyncsMore(
                    "produced to consumed, 1,000/s: " + (percentile.equals(P50_MS) ? "p50" : "p99")
                            + " ms; more, in fsyncs",
                    "end-to-end-1000-per-second",
                    percentile,
                    atMost(1, 0)));
        }
    }

    private static void lifecycle(List<TargetRow> bars) {
        bars.add(TargetRow.kafka(
                "start to the first Metadata response, s", "start-stop", "startSeconds", atMost(0.2, 0.1)));
        bars.add(TargetRow.alone("CPU of such a start, s", "start-stop", "startCpuSeconds", atMost(1.0, 0.5)));
        bars.add(TargetRow.alone(
                "start of the distribution to the first Metadata response, s",
                "start-stop",
                "startSeconds",
                below(1.0, 0.5)));
        bars.add(TargetRow.alone(
                "the same, the very first time after unpacking, s", "first-start", "startSeconds", below(1.0, 0.5)));
        bars.add(TargetRow.alone("idle resident memory, MB", "idle", RESIDENT_MB, below(200, 120)));
        bars.add(TargetRow.alone("idle threads", "idle", THREADS, below(40)));
        bars.add(TargetRow.alone("idle CPU, % of a core", "idle", CPU_PERCENT, below(0.5)));
        bars.add(TargetRow.alone("clean stop, s", "start-stop", "stopSeconds", below(1)));
        bars.add(TargetRow.alone(
                "10,000 partitions in one topic: created, s", "partitions-10000", "createSeconds", below(10, 2)));
        bars.add(TargetRow.alone(
                "10,000 written partitions: served again after kill -9, s",
                "partitions-10000",
                "servedAgainSeconds",
                below(5, 1)));
        bars.add(TargetRow.alone(
                "10,000 written partitions: clean stop, s", "partitions-10000", "stopSeconds", below(2)));
        bars.add(TargetRow.alone("1,000 topics created one call each, s", "topics-1000", "createSeconds", below(5, 2)));
        bars.add(TargetRow.alone(
                "idle partition: open files of 2,000", "idle-partitions", "openPartitionFiles", atMost(0)));
        bars.add(TargetRow.alone(
                "idle partition: heap bytes", "idle-partitions", "heapBytesPerPartition", below(32_768, 8_192)));
        bars.add(TargetRow.otherCase(
                "growth, 1,000 active partitions against 10: MiB/s",
                "active-partitions-1000",
                "active-partitions-10",
                MIB_PER_SECOND,
                atLeast(0.8)));
        bars.add(TargetRow.otherCase(
                "growth, 500 connections against 5: MiB/s",
                "connections-500",
                "connections-5",
                MIB_PER_SECOND,
                atLeast(0.8)));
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

    private static String acks(int producers, int partitions) {
        return count(producers, "producer") + (producers == 1 ? " that waits" : " that wait") + " for each ack, "
                + count(partitions, "partition") + ": acks/s";
    }

    private static String count(int count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }
}
