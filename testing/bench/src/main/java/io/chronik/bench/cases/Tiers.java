package io.chronik.bench.cases;

import static io.chronik.bench.cases.FirstContact.awaitMetadata;

import io.chronik.bench.broker.BrokerCluster;
import io.chronik.bench.broker.BrokerProcess;
import io.chronik.bench.broker.Recipe;
import io.chronik.bench.load.CpuSeconds;
import io.chronik.bench.load.JavaConsumer;
import io.chronik.bench.load.JavaProducer;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import io.chronik.bench.load.Target;
import io.chronik.bench.load.Topics;
import io.chronik.bench.store.S3Server;
import io.chronik.bench.store.SlowProxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;

/// Tiered storage on one node, with SeaweedFS on the same machine. Each case compares a tiered topic with an untiered
/// one on the same node.
///
/// @param gb the size of the topics that a joining node gets. The other cases grow with it.
public record Tiers(double gb) {
    public static final double FULL_GB = 10;

    public static final String STORE_DOWN = "tiers-store-down";
    public static final String UPLOAD = "tiers-upload";
    public static final String COLD_READ = "tiers-cold-read";
    public static final String SLOW_STORE = "tiers-slow-store";
    public static final String JOIN = "tiers-join";

    public static final String P99_RATIO = "p99Ratio";
    public static final String TIME_RATIO = "timeRatio";
    public static final String RATIO_TO_LOCAL = "rateRatioToLocal";
    public static final String REQUESTS_PER_GIB = "storeRequestsPerGib";
    public static final String ADVANCED = "advancedPartitions";
    public static final int COLD_PARTITIONS = 100;

    private static final int RECORD_BYTES = 1_024;
    private static final int BATCH_BYTES = 64 << 10;
    private static final long MIB = 1 << 20;
    private static final double GIB = 1 << 30;
    private static final int RATE = 10_000;
    private static final Duration ADDED_LATENCY = Duration.ofSeconds(2);
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Map<String, String> TIERED = Map.of("remote.storage.enable", "true");

    /// Tiered, and the replicas keep only the active segment.
    private static final Map<String, String> COLD =
            Map.of("remote.storage.enable", "true", "local.retention.bytes", "1");

    Case uploadCase(List<String> brokers) {
        return new Case.Lifecycle(UPLOAD, brokers, 1, onNode(this::upload));
    }

    void addOthersTo(List<Case> cases, List<String> brokers) {
        cases.add(new Case.Lifecycle(STORE_DOWN, brokers, 3, onNode(this::storeDown)));
        cases.add(new Case.Lifecycle(COLD_READ, brokers, 3, onNode(this::coldRead)));
        cases.add(new Case.Lifecycle(SLOW_STORE, brokers, 1, Tiers::slowStore));
        cases.add(new Case.Lifecycle(JOIN, brokers, 1, this::join));
    }

    private static Case.LifecycleRun onNode(BiFunction<Setup, S3Server, Measured> run) {
        return (recipe, work) -> {
            try (S3Server store = S3Server.start(work);
                    Setup setup = new Setup(recipe, work, store.settings(store.port()))) {
                return run.apply(setup, store);
            }
        };
    }

    /// The throughput at full speed, and the p99 at a fixed rate, after the store's process was killed.
    private Measured storeDown(Setup setup, S3Server store) {
        String proof = setup.create(1, MIB, TIERED);
        setup.write(proof, 2 * MIB);
        Topics.await(() -> setup.topics.uploadedOffsets(proof, 1) > 0);
        store.kill();
        double seconds = Math.clamp(gb, 1, 5);
        AlternatingRuns.Turn fullSpeed = (tiered, length) ->
                produce(setup, tiered, producer -> producer.asFastAsPossible(AlternatingRuns.WARM_UP_SECONDS, length));
        fullSpeed.take(false, seconds);
        fullSpeed.take(true, seconds);
        Measured throughput = AlternatingRuns.compare(seconds, fullSpeed);
        List<List<Measured>> paced = inTurns(
                4,
                tiered -> produce(
                        setup,
                        tiered,
                        producer -> producer.atRate(RATE, AlternatingRuns.WARM_UP_SECONDS, seconds / 2)));
        double untiered = Measured.meanOf(paced.getFirst()).get(Metric.P99_MS);
        double tiered = Measured.meanOf(paced.getLast()).get(Metric.P99_MS);
        return Measured.of(Metric.MIB_PER_SECOND, throughput.get(Metric.MIB_PER_SECOND))
                .with(Metric.RATE_RATIO, throughput.get(Metric.RATE_RATIO))
                .with(Metric.P99_MS, tiered)
                .with(P99_RATIO, tiered / untiered);
    }

    /// The segments are small enough for a short turn to close some.
    private static Measured produce(Setup setup, boolean tiered, Function<JavaProducer, Measured> load) {
        String topic = setup.create(1, 16 * MIB, tiered ? TIERED : Map.of());
        try {
            return load.apply(setup.producer(topic));
        } finally {
            setup.topics.delete(topic);
        }
    }

    /// The node's CPU time from the first record until the last closed segment is uploaded. The first turns warm
    /// up.
    private Measured upload(Setup setup, S3Server store) {
        long segmentBytes = Math.min(segmentBytes(), 64 * MIB);
        long bytes = 8 * segmentBytes;
        Function<Boolean, Measured> turn = tiered -> {
            String topic = setup.create(1, segmentBytes, tiered ? TIERED : Map.of());
            double requests = store.requests();
            CpuSeconds before = setup.target.cpu();
            long beginNs = System.nanoTime();
            long records = setup.write(topic, bytes);
            // The batches' overhead of 1 % is what has spilled into the active segment.
            if (tiered) awaitRarely(() -> setup.topics.uploadedOffsets(topic, 1) > 0.95 * records);
            Measured measured = Measured.of(
                            records,
                            bytes,
                            secondsSince(beginNs),
                            setup.target.cpu().minus(before))
                    .with(REQUESTS_PER_GIB, (store.requests() - requests) / (bytes / GIB));
            setup.topics.delete(topic);
            return measured;
        };
        var _ = inTurns(4, turn);
        List<List<Measured>> turns = inTurns(5, turn);
        Measured tiered = Measured.meanOf(turns.getLast());
        double untiered = Measured.meanOf(turns.getFirst()).get(Metric.CPU_PER_GIB);
        return tiered.with(Metric.CPU_RATIO, tiered.get(Metric.CPU_PER_GIB) / untiered);
    }

    /// One consumer reads one partition that the node has never read from the store. A first topic warms up.
    private Measured coldRead(Setup setup, S3Server store) {
        coldRead(setup, store, 8 * segmentBytes());
        return coldRead(setup, store, 16 * segmentBytes());
    }

    private Measured coldRead(Setup setup, S3Server store, long bytes) {
        String topic = setup.create(1, segmentBytes(), Map.of());
        long records = setup.write(topic, bytes);
        JavaConsumer consumer = new JavaConsumer(setup.target, topic, 1);
        double local = consumer.readAll(records).get(Metric.MIB_PER_SECOND);
        setup.topics.alter(topic, COLD);
        awaitRarely(() -> setup.topics.localStartOffsets(topic, 1).getFirst() > 0.97 * records);
        Uuid topicId = setup.topics.describe(topic).topicId();
        double downloadBefore = store.download(topicId);
        double requests = store.requests();
        Measured cold = consumer.readAll(records);
        double perGib = (store.requests() - requests) / (bytes / GIB);
        double download = (downloadBefore + store.download(topicId)) / 2;
        return cold.with(Metric.RATE_RATIO, cold.get(Metric.MIB_PER_SECOND) / download)
                .with(RATIO_TO_LOCAL, cold.get(Metric.MIB_PER_SECOND) / local)
                .with("downloadMibPerSecond", download)
                .with(REQUESTS_PER_GIB, perGib);
    }

    /// The time until a default consumer has records of every partition. The node is restarted, so it has no manifest.
    private static Measured slowStore(Recipe recipe, Path work) {
        try (S3Server store = S3Server.start(work);
                SlowProxy proxy = new SlowProxy(store.port());
                Setup setup = new Setup(recipe, work, store.settings(proxy.port()))) {
            String topic = setup.create(COLD_PARTITIONS, 2 * MIB, COLD);
            // The producer does not spread records evenly, and each partition must close a segment.
            do {
                setup.write(topic, COLD_PARTITIONS * MIB);
            } while (setup.topics.smallestEndOffset(topic, COLD_PARTITIONS) <= 2 * MIB / RECORD_BYTES);
            awaitRarely(() ->
                    !setup.topics.localStartOffsets(topic, COLD_PARTITIONS).contains(0L));
            BrokerProcess node = setup.cluster.node(1);
            node.stop();
            proxy.delayBy(ADDED_LATENCY);
            node.restart();
            awaitMetadata(node);
            setup.topics.awaitLeaders(topic, COLD_PARTITIONS);
            long beginNs = System.nanoTime();
            int advanced = new JavaConsumer(setup.target, topic, COLD_PARTITIONS).advancedPartitions(PATIENCE);
            return Measured.of(ADVANCED, advanced).with(Metric.SECONDS, secondsSince(beginNs));
        }
    }

    /// The time from a reassignment to a second node until that node is in the ISR. The balancer is off, because its
    /// throttle would slow down the untiered move.
    private Measured join(Recipe recipe, Path work) {
        long bytes = (long) (gb * 1e9);
        try (S3Server store = S3Server.start(work);
                Setup setup = new Setup(recipe, work, store.settings(store.port()))) {
            String tiered = setup.create(
                    1,
                    segmentBytes(),
                    Map.of(
                            "remote.storage.enable",
                            "true",
                            "local.retention.bytes",
                            Long.toString(2 * segmentBytes())));
            setup.write(tiered, bytes);
            awaitRarely(() -> setup.topics.sizeBytes(tiered) <= 3 * segmentBytes());
            double localMb = setup.topics.sizeBytes(tiered) / 1e6;
            String untiered = setup.create(1, segmentBytes(), Map.of());
            try (BrokerProcess _ = setup.cluster.startJoining(setup.recipe, work)) {
                Topics.await(() -> setup.topics.liveNodes() == 2);
                double tieredSeconds = setup.secondsToAddReplica(tiered);
                setup.write(untiered, bytes);
                double untieredSeconds = setup.secondsToAddReplica(untiered);
                return Measured.of(TIME_RATIO, tieredSeconds / untieredSeconds)
                        .with(Metric.SECONDS, tieredSeconds)
                        .with("untieredSeconds", untieredSeconds)
                        .with("localMb", localMb)
                        .with(Metric.BACKLOG_GB, gb);
            }
        }
    }

    /// At full size, 128 MiB, which is the size of the largest object.
    private long segmentBytes() {
        return Math.clamp(Math.round(128 * gb / FULL_GB), 4, 128) * MIB;
    }

    /// The untiered and the tiered results, taken in the order untiered, tiered, tiered, untiered, and so on.
    private static List<List<Measured>> inTurns(int pairs, Function<Boolean, Measured> turn) {
        List<List<Measured>> results = List.of(new ArrayList<>(), new ArrayList<>());
        for (int i = 0; i < 2 * pairs; i++) {
            int tiered = (i + 1) / 2 % 2;
            results.get(tiered).add(turn.apply(tiered == 1));
        }
        return results;
    }

    /// Asks rarely, so that the requests add little to the node's CPU time.
    private static void awaitRarely(Topics.Condition condition) {
        Topics.await(() -> {
            LockSupport.parkNanos(250_000_000);
            return condition.holds();
        });
    }

    private static double secondsSince(long beginNs) {
        return (System.nanoTime() - beginNs) / 1e9;
    }

    /// A cluster of one node, with a store.
    private static final class Setup implements AutoCloseable {
        final Recipe recipe;
        final BrokerCluster cluster;
        final Target target;
        final Topics topics;

        Setup(Recipe defaults, Path work, Map<String, String> store) {
            recipe = defaults.with(store)
                    .with(Map.of("log.retention.check.interval.ms", "1000", "chronik.balancer.enable", "false"));
            cluster = BrokerCluster.start(recipe, work, 1);
            awaitMetadata(cluster.node(1));
            target = cluster.target();
            topics = new Topics(target);
        }

        String create(int partitions, long segmentBytes, Map<String, String> configs) {
            Map<String, String> all = new HashMap<>(configs);
            all.put("segment.bytes", Long.toString(segmentBytes));
            return topics.createReplicated(partitions, 1, all);
        }

        JavaProducer producer(String topic) {
            return new JavaProducer(target, topic, RECORD_BYTES, BATCH_BYTES, 5);
        }

        /// Returns the number of records.
        long write(String topic, long bytes) {
            AtomicLong left = new AtomicLong(bytes / RECORD_BYTES);
            JavaProducer producer = producer(topic);
            producer.sendWhile(() -> left.getAndDecrement() > 0);
            return producer.acknowledged();
        }

        double secondsToAddReplica(String topic) {
            long beginNs = System.nanoTime();
            topics.place(topic, 0, List.of(1, 2));
            return secondsSince(beginNs);
        }

        @Override
        public void close() {
            topics.close();
            cluster.close();
        }
    }
}
