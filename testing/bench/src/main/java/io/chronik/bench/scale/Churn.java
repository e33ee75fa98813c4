package io.chronik.bench.scale;

import io.chronik.bench.broker.BrokerProcess;
import io.chronik.bench.broker.Directories;
import io.chronik.bench.load.Measured;
import io.chronik.bench.machine.HeapHistogram;
import io.chronik.bench.machine.ProcessFigures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Repeats [ChurnRound] on three nodes, and fails if a node ends with more than it held in the tenth minute.
public final class Churn implements Scenario {
    public static final String HEAP_GROWTH_MB = "heapGrowthMb";
    public static final String THREAD_GROWTH = "threadGrowth";
    public static final String DESCRIPTOR_GROWTH = "descriptorGrowth";
    public static final String DISK_GROWTH_MB = "diskGrowthMb";
    private static final int STEADY_MINUTE = 10;
    private static final int ROUND_SECONDS = 10;

    private static final Map<String, String> SHORT_LIVED = Map.ofEntries(
            Map.entry("chronik.trash.retention.ms", "60000"),
            // Clients are listed for 15 minutes, unless the list is full.
            Map.entry("chronik.memory.clients.percent", "0.05"),
            Map.entry("offsets.retention.minutes", "1"),
            Map.entry("offsets.retention.check.interval.ms", "10000"),
            Map.entry("producer.id.expiration.ms", "60000"),
            Map.entry("transactional.id.expiration.ms", "60000"),
            Map.entry("transaction.remove.expired.transaction.cleanup.interval.ms", "10000"),
            Map.entry("log.roll.ms", "30000"),
            Map.entry("log.retention.ms", "120000"),
            Map.entry("log.retention.check.interval.ms", "10000"),
            Map.entry("log.cleaner.delete.retention.ms", "30000"),
            Map.entry("log.cleaner.min.cleanable.ratio", "0.1"),
            // With 50 partitions each, some would be written for the first time after the tenth minute.
            Map.entry("offsets.topic.num.partitions", "3"),
            Map.entry("transaction.state.log.num.partitions", "3"),
            Map.entry("share.coordinator.state.topic.num.partitions", "3"),
            // A new share consumer gets its partitions with a later heartbeat.
            Map.entry("group.share.min.heartbeat.interval.ms", "500"),
            Map.entry("group.share.heartbeat.interval.ms", "500"),
            Map.entry("auto.create.topics.enable", "false"));

    private final Testbed testbed;
    private final int minutes;
    private final String lastingTopic;
    private int rounds;

    public Churn(Testbed testbed, int minutes) {
        this.testbed = testbed;
        this.minutes = minutes;
        testbed.start(3, 256, SHORT_LIVED);
        lastingTopic = PartitionSet.create(testbed, "lasting", 3, 3, Map.of()).topic(0);
    }

    @Override
    public Measured measure() {
        List<List<Footprint>> samples = new ArrayList<>();
        long beginNs = System.nanoTime();
        for (int minute = 1; minute <= minutes; minute++) {
            int endSecond = 60 * minute;
            double cpuBefore = cpuSeconds();
            testbed.phase("minute " + minute, () -> {
                while (Testbed.secondsSince(beginNs) < endSecond) {
                    new ChurnRound(testbed, lastingTopic, rounds++).run();
                    Testbed.sleep(ROUND_SECONDS - Testbed.secondsSince(beginNs) % ROUND_SECONDS);
                }
            });
            samples.add(List.of(sample(1, minute), sample(2, minute), sample(3, minute)));
            testbed.print(rounds + " rounds; " + Math.round(cpuSeconds() - cpuBefore) + " CPU s in this minute");
        }
        if (minutes > STEADY_MINUTE) return compare(samples.get(STEADY_MINUTE - 1), samples.getLast());
        testbed.print("growth was not checked: that needs more than " + STEADY_MINUTE + " minutes");
        return Measured.of("rounds", rounds);
    }

    /// Of the clients, the nodes, and their running children.
    private static double cpuSeconds() {
        return Stream.concat(
                        Stream.of(ProcessHandle.current()),
                        ProcessHandle.current().descendants())
                .mapToDouble(each ->
                        each.info().totalCpuDuration().orElse(Duration.ZERO).toMillis() / 1e3)
                .sum();
    }

    private Footprint sample(int id, int minute) {
        BrokerProcess node = testbed.cluster().node(id);
        HeapHistogram heap = HeapHistogram.of(node.pid());
        if (minute == STEADY_MINUTE || minute == minutes)
            heap.write(testbed.keptFile(node, "node" + id + "-minute" + minute + ".histogram"));
        Footprint footprint = new Footprint(
                heap.liveBytes() / 1e6,
                node.figures().threads(),
                ProcessFigures.descriptors(node.pid()),
                Directories.sizeWithIndexesBytes(node.directory().resolve("data")) / 1e6);
        testbed.print("minute " + minute + ", node " + id + ": " + footprint);
        return footprint;
    }

    private Measured compare(List<Footprint> steady, List<Footprint> end) {
        List<String> leaks = new ArrayList<>();
        for (int i = 0; i < end.size(); i++) {
            for (String leak : end.get(i).leaksSince(steady.get(i))) leaks.add("on node " + (i + 1) + ", " + leak);
        }
        if (!leaks.isEmpty())
            throw new IllegalStateException("since minute " + STEADY_MINUTE + ": " + String.join("; ", leaks));
        return Measured.of("rounds", rounds)
                .with(HEAP_GROWTH_MB, growth(steady, end, Footprint::heapMb))
                .with(THREAD_GROWTH, growth(steady, end, Footprint::threads))
                .with(DESCRIPTOR_GROWTH, growth(steady, end, Footprint::descriptors))
                .with(DISK_GROWTH_MB, growth(steady, end, Footprint::diskMb));
    }

    private static double growth(List<Footprint> steady, List<Footprint> end, ToDoubleFunction<Footprint> figure) {
        return IntStream.range(0, end.size())
                .mapToDouble(i -> figure.applyAsDouble(end.get(i)) - figure.applyAsDouble(steady.get(i)))
                .max()
                .orElseThrow();
    }
}
