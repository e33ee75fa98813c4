package io.chronik.it.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.network.LoopbackNetwork;
import io.chronik.it.files.OtherClients;
import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Service;
import io.chronik.it.node.TempDirs;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.DescribeStreamsGroupsOptions;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Two processes of Kafka Streams count the words of a long text exactly once, while they and the nodes are killed in
/// turn. `-Dit.streams.percent=10` counts only a part of the text.
@Tag("ecosystem")
class WordCountTest {
    private static final int NODES = 3;
    private static final int PARTITIONS = 4;
    private static final int PROCESSES = 2;
    private static final int KILLS = 8;
    private static final long MIN_BYTES = 20L << 20;
    private static final int PERCENT = Integer.getInteger("it.streams.percent", 100);

    private final Path directory = TempDirs.create("chronik-it-streams");

    @Test
    void eachWordIsCountedOnceInAClassicGroup() {
        countUnderFaults("classic", (_, _) -> {});
    }

    @Test
    void eachWordIsCountedOnceInAStreamsGroupWhoseDescriptionSurvives() {
        countUnderFaults("streams", (cluster, group) -> {
            var options = new DescribeStreamsGroupsOptions().includeTopologyDescription(true);
            cluster.ids().forEach(node -> cluster.node(node).kill());
            cluster.start().awaitHealthy(NODES);
            var described = Clients.get(cluster.admin()
                    .describeStreamsGroups(List.of(group), options)
                    .all());
            assertThat(described.values())
                    .flatMap(one -> one.topologyDescription().orElseThrow().subtopologies())
                    .hasSize(2);
        });
    }

    /// `afterwards` gets the cluster and the group, when the application has stopped.
    private void countUnderFaults(String protocol, BiConsumer<ClusterProcess, String> afterwards) {
        OtherClients.install("streams");
        Text whole = Text.wordNet();
        assertThat(whole.bytes()).isGreaterThan(MIN_BYTES);
        Text text = new Text(whole.lines().subList(0, whole.lines().size() * PERCENT / 100));
        Map<String, Long> expected = text.count();
        long words = expected.values().stream().mapToLong(Long::longValue).sum();
        try (ClusterProcess cluster = ClusterProcess.of(
                        NODES, directory, new LoopbackNetwork(), WordCountTest::shortSessions)
                .start()) {
            cluster.awaitHealthy(NODES);
            String source = cluster.createTopic("text", PARTITIONS, NODES);
            String target = cluster.createTopic("counts", PARTITIONS, NODES);
            write(cluster, source, text);
            List<Service> processes = IntStream.range(0, PROCESSES)
                    .mapToObj(number -> process(cluster, source, target, number, protocol))
                    .toList();
            try (Counts counts = new Counts(cluster, target, PARTITIONS)) {
                processes.forEach(Service::start);
                for (int kill = 0; kill < KILLS; kill++) {
                    counts.awaitSum(words * (kill + 1) / (KILLS + 1), () -> tails(processes));
                    if (kill % 2 == 0) {
                        restart(processes.get(kill / 2 % PROCESSES));
                    } else if (kill % 4 == 1) {
                        restart(cluster, coordinatorOf(cluster, target));
                    } else {
                        restart(cluster, cluster.leaderOf(target, kill / 4));
                    }
                }
                counts.awaitSum(words, () -> tails(processes));
                processes.forEach(Service::stop);
                assertThat(tooMany(counts.atEnd(), expected)).isEmpty();
                afterwards.accept(cluster, target);
            } finally {
                processes.forEach(Service::close);
            }
        }
        System.out.printf(
                "ecosystem: %d bytes, %d words, %d different ones, %d kills%n",
                text.bytes(), words, expected.size(), KILLS);
        TempDirs.delete(directory);
    }

    /// The tasks of a killed process are taken over soon.
    private static void shortSessions(NodeProcess node) {
        node.set("group.streams.min.session.timeout.ms", "6000")
                .set("group.streams.session.timeout.ms", "6000")
                .set("group.streams.min.heartbeat.interval.ms", "1000")
                .set("group.streams.heartbeat.interval.ms", "1000");
    }

    private static int coordinatorOf(ClusterProcess cluster, String group) {
        int partitionCount =
                cluster.describe(Topic.GROUP_METADATA_TOPIC_NAME).partitions().size();
        return cluster.leaderOf(Topic.GROUP_METADATA_TOPIC_NAME, Utils.abs(group.hashCode()) % partitionCount);
    }

    /// By how much the count of a word is too high, or below 0 too low, where it is wrong.
    private static Map<String, Long> tooMany(Map<String, Long> counts, Map<String, Long> expected) {
        Map<String, Long> wrong = new TreeMap<>(counts);
        expected.forEach((word, count) -> wrong.merge(word, -count, Long::sum));
        wrong.values().removeIf(difference -> difference == 0);
        return wrong;
    }

    private static void write(ClusterProcess cluster, String topic, Text text) {
        try (KafkaProducer<String, String> producer = Clients.producer(cluster, "linger.ms", 20)) {
            for (String line : text.lines()) {
                var _ = producer.send(new ProducerRecord<>(topic, line));
            }
        }
    }

    private Service process(ClusterProcess cluster, String source, String target, int number, String protocol) {
        return Service.java(
                directory.resolve("streams-" + number + ".log"),
                OtherClients.classPath("streams"),
                OtherClients.SCRIPTS.resolve("streams/WordCount.java").toString(),
                cluster.bootstrap(),
                source,
                target,
                directory.resolve("state-" + number).toString(),
                "group.protocol=" + protocol);
    }

    private static void restart(Service process) {
        process.kill();
        process.start();
    }

    private static void restart(ClusterProcess cluster, int node) {
        cluster.node(node).kill();
        cluster.start(List.of(node));
        cluster.awaitHealthy(NODES);
    }

    private static String tails(List<Service> processes) {
        return processes.stream().map(Service::tail).collect(java.util.stream.Collectors.joining("\n----\n"));
    }
}
