package io.chronik.bench.cases;

import static io.chronik.bench.cases.FirstContact.awaitMetadata;

import io.chronik.admin.link.LinkClient;
import io.chronik.admin.link.LinkSpec;
import io.chronik.bench.broker.BrokerProcess;
import io.chronik.bench.broker.KafkaRecipe;
import io.chronik.bench.broker.MirrorMakerRecipe;
import io.chronik.bench.broker.Recipe;
import io.chronik.bench.load.JavaProducer;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import io.chronik.bench.load.Topics;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToDoubleFunction;

/// A cluster link and MirrorMaker 2 copy the same backlog from one Kafka broker, each into a Chronik node of its own.
///
/// In each round both are paused while the backlog is produced. They then copy it one after the other, in alternating
/// order, until the target has committed every record.
///
/// @param loadSeconds how long the Java producer writes each backlog
public record LinkAgainstMirrorMaker(int warmUpRounds, int rounds, double loadSeconds) {
    public static final String NAME = "link-against-mirrormaker";

    public static final String MIRROR_MAKER_MIB_PER_SECOND = "mirrorMakerMibPerSecond";

    /// Of MirrorMaker's process and its target node together.
    public static final String MIRROR_MAKER_AND_NODE_CPU_PER_GIB = "mirrorMakerAndNodeCpuSecondsPerGib";

    public static final String MIRROR_MAKER_CPU_PER_GIB = "mirrorMakerCpuSecondsPerGib";

    /// The CPU time of the node with the link, by that of MirrorMaker's process without its target node.
    public static final String CPU_RATIO_TO_MIRROR_MAKER_ALONE = "cpuRatioToMirrorMakerAlone";

    static final LinkAgainstMirrorMaker FULL_SIZE = new LinkAgainstMirrorMaker(2, 5, 2);

    private static final String TOPIC = "backlog";
    private static final String LINK = "bench";
    private static final int PARTITIONS = 12;
    private static final int RECORD_BYTES = 1024;
    private static final int BATCH_BYTES = 64 << 10;
    private static final int LINGER_MS = 5;
    /// The target's CPU time includes these requests, so they are rare.
    private static final long POLL_NS = 25_000_000;

    /// One copy of one backlog. `copierCpuSeconds` is that of MirrorMaker's process, and 0 for the link.
    private record Copy(double gib, double seconds, double nodeCpuSeconds, double copierCpuSeconds) {}

    /// One way to copy. `copiers` are its processes apart from the target.
    private record Side(BrokerProcess target, List<BrokerProcess> copiers, Runnable resume, Runnable pause) {}

    public Measured measure(Recipe chronik, Path work) {
        try (BrokerProcess source = started(KafkaRecipe.of(Cases.KAFKA, Map.of()), work);
                BrokerProcess linked = started(chronik, work);
                BrokerProcess mirrored = started(chronik, work);
                Topics atSource = new Topics(source.target());
                LinkClient links = new LinkClient(Map.of("bootstrap.servers", linked.bootstrap()))) {
            var _ = atSource.create(TOPIC, PARTITIONS);
            atSource.awaitLeaders(TOPIC, PARTITIONS);
            JavaProducer producer = new JavaProducer(source.target(), TOPIC, RECORD_BYTES, BATCH_BYTES, LINGER_MS);
            var _ = producer.asFastAsPossible(0, loadSeconds / 10);
            links.create(LINK, LinkSpec.of(source.bootstrap(), Map.of()).withTopics(List.of(TOPIC), List.of()));
            Recipe recipe = MirrorMakerRecipe.copying(TOPIC, source.bootstrap(), mirrored.bootstrap());
            try (BrokerProcess mirrorMaker = BrokerProcess.start(recipe, work)) {
                return compare(
                        producer,
                        new Side(
                                linked,
                                List.of(),
                                () -> links.resume(LINK, List.of()),
                                () -> links.pause(LINK, List.of())),
                        new Side(mirrored, List.of(mirrorMaker), mirrorMaker::resume, mirrorMaker::pause));
            }
        }
    }

    private Measured compare(JavaProducer producer, Side link, Side mirrorMaker) {
        for (Side side : List.of(link, mirrorMaker)) {
            try (Topics topics = new Topics(side.target().target())) {
                Topics.await(() -> topics.exists(TOPIC));
                topics.awaitLeaders(TOPIC, PARTITIONS);
                awaitRecords(topics, producer.acknowledged());
            }
            side.pause().run();
        }
        List<Copy> ofLink = new ArrayList<>();
        List<Copy> ofMirrorMaker = new ArrayList<>();
        for (int round = -warmUpRounds; round < rounds; round++) {
            long before = producer.acknowledged();
            var _ = producer.asFastAsPossible(0, loadSeconds);
            long records = producer.acknowledged();
            if (round % 2 == 0) ofLink.add(copy(link, before, records));
            ofMirrorMaker.add(copy(mirrorMaker, before, records));
            if (round % 2 != 0) ofLink.add(copy(link, before, records));
            System.out.printf(
                    "  %s: %.0f MiB, link %.2f s, MirrorMaker %.2f s%n",
                    round < 0 ? "warm-up" : "round " + (round + 1),
                    ofLink.getLast().gib() * 1024,
                    ofLink.getLast().seconds(),
                    ofMirrorMaker.getLast().seconds());
        }
        return figures(ofLink.subList(warmUpRounds, ofLink.size()), ofMirrorMaker.subList(warmUpRounds, ofLink.size()));
    }

    private static Copy copy(Side side, long recordsBefore, long records) {
        sync();
        try (Topics topics = new Topics(side.target().target())) {
            if (topics.count(TOPIC, PARTITIONS) != recordsBefore)
                throw new IllegalStateException("records were copied during the pause");
            double nodeCpu = cpuSeconds(List.of(side.target()));
            double copierCpu = cpuSeconds(side.copiers());
            long beginNs = System.nanoTime();
            side.resume().run();
            awaitRecords(topics, records);
            Copy copy = new Copy(
                    (double) (records - recordsBefore) * RECORD_BYTES / (1 << 30),
                    (System.nanoTime() - beginNs) / 1e9,
                    cpuSeconds(List.of(side.target())) - nodeCpu,
                    cpuSeconds(side.copiers()) - copierCpu);
            side.pause().run();
            return copy;
        }
    }

    private static void awaitRecords(Topics topics, long records) {
        Topics.await(() -> {
            if (topics.endOffsets(TOPIC, PARTITIONS) >= records) return true;
            LockSupport.parkNanos(POLL_NS);
            return false;
        });
        if (topics.count(TOPIC, PARTITIONS) != records)
            throw new IllegalStateException("the target has more records than the source");
    }

    private static Measured figures(List<Copy> link, List<Copy> mirrorMaker) {
        double linkRate = median(link, copy -> copy.gib() * 1024 / copy.seconds());
        double rate = median(mirrorMaker, copy -> copy.gib() * 1024 / copy.seconds());
        double linkCpu = median(link, copy -> copy.nodeCpuSeconds() / copy.gib());
        double bothCpu = median(mirrorMaker, copy -> (copy.nodeCpuSeconds() + copy.copierCpuSeconds()) / copy.gib());
        double aloneCpu = median(mirrorMaker, copy -> copy.copierCpuSeconds() / copy.gib());
        return Measured.of(Metric.RATE_RATIO, linkRate / rate)
                .with(Metric.CPU_RATIO, linkCpu / bothCpu)
                .with(CPU_RATIO_TO_MIRROR_MAKER_ALONE, linkCpu / aloneCpu)
                .with(Metric.MIB_PER_SECOND, linkRate)
                .with(MIRROR_MAKER_MIB_PER_SECOND, rate)
                .with(Metric.CPU_PER_GIB, linkCpu)
                .with(MIRROR_MAKER_AND_NODE_CPU_PER_GIB, bothCpu)
                .with(MIRROR_MAKER_CPU_PER_GIB, aloneCpu);
    }

    private static double median(List<Copy> copies, ToDoubleFunction<Copy> figure) {
        double[] sorted = copies.stream().mapToDouble(figure).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }

    private static double cpuSeconds(List<BrokerProcess> processes) {
        return processes.stream()
                .mapToDouble(process -> process.figures().cpuSeconds())
                .sum();
    }

    /// The next broker gets other ports only once this one listens.
    private static BrokerProcess started(Recipe recipe, Path work) {
        BrokerProcess broker = BrokerProcess.start(recipe, work);
        var _ = awaitMetadata(broker);
        return broker;
    }

    /// Neither side pays for writing back what the source has just received.
    private static void sync() {
        try {
            new ProcessBuilder("sync").start().waitFor();
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
