package io.chronik.bench.cases;

import static io.chronik.bench.cases.FirstContact.pause;

import io.chronik.bench.broker.BrokerCluster;
import io.chronik.bench.broker.BrokerProcess;
import io.chronik.bench.broker.Recipe;
import io.chronik.bench.load.JavaProducer;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import io.chronik.bench.load.Topics;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;

/// Three nodes grow to four, with the balancer's default settings, while a producer sends as fast as it can with
/// acks=all. Retention bounds the partitions, so that the moves are of the same size on every machine.
final class Rebalances {
    private static final int PARTITIONS = 12;
    private static final int RECORD_BYTES = 1_024;
    private static final int FEWEST_MOVES = PARTITIONS * Clusters.NODES / (Clusters.NODES + 1);
    private static final long POLL_NS = 200_000_000;

    /// On two cores, the nodes take about a minute to compile their code. A cold baseline would flatter the ratio.
    private static final int WARM_UP_PHASES = 4;

    private final Topics topics;
    private final String topic;
    private final JavaProducer producer;

    private Rebalances(Topics topics, String topic, JavaProducer producer) {
        this.topics = topics;
        this.topic = topic;
        this.producer = producer;
    }

    /// [Metric#RATE_RATIO] is the throughput from the first move to the last, by that in `phaseSeconds` before the
    /// fourth node starts. `movesRatio` is the replicas that have changed their node, by the fewest that must.
    static Case.LifecycleRun threeToFour(int partitionMib, int phaseSeconds) {
        return (defaults, work) -> {
            Recipe recipe = defaults.with(Map.of("log.retention.check.interval.ms", "1000"));
            try (BrokerCluster cluster = BrokerCluster.start(recipe, work, Clusters.NODES)) {
                Clusters.awaitService(cluster);
                try (Topics topics = new Topics(cluster.target())) {
                    String topic = topics.createReplicated(PARTITIONS, Clusters.NODES, retention(partitionMib));
                    JavaProducer producer = new JavaProducer(cluster.target(), topic, RECORD_BYTES, 64 << 10, 5);
                    return new Rebalances(topics, topic, producer)
                            .underLoad(() -> cluster.startJoining(recipe, work), phaseSeconds);
                }
            }
        };
    }

    private static Map<String, String> retention(int partitionMib) {
        long bytes = (long) partitionMib << 20;
        return Map.of("retention.bytes", Long.toString(bytes), "segment.bytes", Long.toString(bytes / 4));
    }

    private Measured underLoad(Supplier<BrokerProcess> join, int phaseSeconds) {
        AtomicBoolean running = new AtomicBoolean(true);
        CompletableFuture<Void> load = CompletableFuture.runAsync(() -> producer.sendWhile(running::get));
        try {
            pause(WARM_UP_PHASES * phaseSeconds);
            double before = mibPerSecond(() -> pause(phaseSeconds));
            List<TopicPartitionInfo> original = partitions();
            try (BrokerProcess _ = join.get()) {
                Measured measured = duringMoves(before, original, phaseSeconds);
                running.set(false);
                load.join();
                return measured;
            }
        } finally {
            running.set(false);
        }
    }

    private Measured duringMoves(double before, List<TopicPartitionInfo> original, int phaseSeconds) {
        await(() -> counts(TopicPartitionInfo::replicas).size() > Clusters.NODES);
        long beginNs = System.nanoTime();
        double during = mibPerSecond(() -> await(this::isBalanced));
        double seconds = (System.nanoTime() - beginNs) / 1e9;
        double after = mibPerSecond(() -> pause(phaseSeconds));
        long moves = partitions().stream()
                .mapToLong(now -> now.replicas().stream()
                        .filter(node ->
                                !original.get(now.partition()).replicas().contains(node))
                        .count())
                .sum();
        return Measured.of(Metric.RATE_RATIO, during / before)
                .with(Metric.SECONDS, seconds)
                .with("movesRatio", (double) moves / FEWEST_MOVES)
                .with("mibPerSecondBefore", before)
                .with("mibPerSecondDuring", during)
                .with("mibPerSecondAfter", after);
    }

    private boolean isBalanced() {
        Collection<Long> leaders = counts(one -> one.leader() == null ? List.of() : List.of(one.leader()));
        return counts(TopicPartitionInfo::replicas).stream().allMatch(count -> count == FEWEST_MOVES)
                && leaders.stream().allMatch(count -> count == PARTITIONS / (Clusters.NODES + 1));
    }

    private Collection<Long> counts(Function<TopicPartitionInfo, List<Node>> holders) {
        return partitions().stream()
                .flatMap(partition -> holders.apply(partition).stream())
                .collect(Collectors.groupingBy(Node::id, Collectors.counting()))
                .values();
    }

    private List<TopicPartitionInfo> partitions() {
        return topics.describe(topic).partitions();
    }

    private double mibPerSecond(Runnable phase) {
        long beginNs = System.nanoTime();
        long before = producer.acknowledged();
        phase.run();
        double mib = (producer.acknowledged() - before) * (double) RECORD_BYTES / (1 << 20);
        return mib / ((System.nanoTime() - beginNs) / 1e9);
    }

    /// Asks rarely, so that it adds no load.
    private static void await(Topics.Condition condition) {
        Topics.await(() -> {
            LockSupport.parkNanos(POLL_NS);
            return condition.holds();
        });
    }
}
