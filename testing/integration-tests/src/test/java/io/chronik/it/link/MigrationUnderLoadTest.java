package io.chronik.it.link;

import static io.chronik.it.link.ShopLoad.CLICKS;
import static io.chronik.it.link.ShopLoad.ORDERS;
import static io.chronik.it.link.ShopLoad.PROFILES;
import static io.chronik.it.link.TopicContents.COMMITTED;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.files.OtherClients;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.Node;
import io.chronik.it.node.Service;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// `testing/integration-tests/ecosystem.sh migration`: three Kafka brokers move to three nodes under load, while
/// brokers and nodes are killed. A consumer group and an exactly-once Streams application move with them.
///
/// `-Dit.kills=N` sets how many of each side are killed in turn.
@Tag("ecosystem")
class MigrationUnderLoadTest {
    private static final int NODES = 3;
    private static final int KILLS = Integer.getInteger("it.kills", NODES);
    private static final int ORDERS_PER_STEP = 300;
    private static final Duration MAX_PROMOTION = Duration.ofSeconds(5);
    private static final String COUNTS = "counts";
    private static final String REPARTITION = "counts-words-repartition";
    private static final String CHANGELOG = "counts-counts-changelog";

    private final Path directory = TempDirs.create("chronik-it-migration");
    private final ShopLoad.Outcomes outcomes = new ShopLoad.Outcomes();
    private final BillingGroup billing = new BillingGroup(ORDERS);
    private final long startNs = System.nanoTime();

    @Test
    void everythingMovesWithNoGapAndNoDuplicate() throws IOException {
        OtherClients.install("streams");
        try (KafkaCluster kafka = new KafkaCluster(NODES, directory.resolve("kafka"));
                ClusterProcess chronik = ClusterProcess.of(NODES, directory)) {
            chronik.start().awaitHealthy(NODES);
            Clients.get(kafka.awaitHealthy()
                    .admin()
                    .createTopics(ShopLoad.topics(NODES))
                    .all());
            Clients.get(kafka.admin()
                    .createTopics(List.of(new NewTopic(COUNTS, 1, (short) NODES)))
                    .all());
            LinkCommands commands = new LinkCommands(chronik);

            mirrorUnderLoad(kafka, chronik, commands);
            Duration promotion = promote(commands);
            compare(kafka, chronik);
            commands.run("link verify old").expectSuccess();
            continueApplications(chronik);

            assertThat(promotion).as("the promotion").isLessThanOrEqualTo(MAX_PROMOTION);
        }
        TempDirs.delete(directory);
    }

    private void mirrorUnderLoad(KafkaCluster kafka, ClusterProcess chronik, LinkCommands commands) {
        try (ShopLoad load = new ShopLoad(kafka, outcomes);
                Service streams = wordCount(kafka, "at-kafka").start()) {
            await(
                    "compaction",
                    () -> TopicContents.read(kafka, PROFILES, COMMITTED).hasGaps());
            deleteClicks(kafka, 10);
            commands.run("link create old --source " + kafka.bootstrap()).expectSuccess();
            billing.consume(kafka, () -> billing.count() >= ORDERS_PER_STEP);
            await("the first counts", () -> total(kafka) > 0);
            for (int kill = 0; kill < KILLS; kill++) killOnBothSides(kafka, chronik, kill % NODES + 1);
            long copied = commands.awaitTopic(
                            "old",
                            CLICKS,
                            topic -> topic.at("/partitions/0/endOffset").asLong() > 50)
                    .at("/partitions/0/endOffset")
                    .asLong();
            deleteClicks(kafka, copied / 2);
            commands.run("link verify old").expectSuccess();
            long counted = total(kafka);
            await("counts after the kills", () -> total(kafka) > counted);
            streams.stop();
            awaitOrders(); // So the application and the group are both behind when they move.
            load.stop();
        }
    }

    private void killOnBothSides(KafkaCluster kafka, ClusterProcess chronik, int id) {
        chronik.node(id).kill();
        kafka.broker(id).kill();
        awaitOrders();
        kafka.broker(id).start();
        var ready = chronik.node(id).launch();
        await("node " + id, () -> ready.getNow(false));
        kafka.awaitHealthy();
        chronik.awaitHealthy(NODES);
        awaitOrders();
        report("killed and restarted Kafka broker %d and Chronik node %d", id, id);
    }

    /// From the moment that the producers have stopped.
    private Duration promote(LinkCommands commands) {
        long beforeNs = System.nanoTime();
        Command.Result result = commands.run("link promote old --wait 2m");
        Duration took = Duration.ofNanos(System.nanoTime() - beforeNs);
        assertThat(result.expectSuccess().out()).contains(REPARTITION, CHANGELOG);
        report("the promotion took %d ms", took.toMillis());
        return took;
    }

    private void compare(KafkaCluster kafka, ClusterProcess chronik) {
        for (String topic : List.of(ORDERS, CLICKS, COUNTS, REPARTITION))
            report("%s: %d records are equal", topic, TopicContents.assertMirrored(kafka, chronik, topic));
        for (String topic : List.of(PROFILES, CHANGELOG))
            report("%s: %d compacted records", topic, TopicContents.assertMirroredAndCompacted(kafka, chronik, topic));
    }

    private void continueApplications(ClusterProcess chronik) {
        long countedAtKafka = total(chronik);
        try (ShopLoad load = new ShopLoad(chronik, outcomes);
                Service streams = wordCount(chronik, "at-chronik").start()) {
            awaitOrders();
            load.stop();
            await("all orders", () -> read(chronik, ORDERS).values().containsAll(outcomes.committed()));
            TopicContents orders = read(chronik, ORDERS);
            assertThat(orders.values()).doesNotHaveDuplicates().noneMatch(outcomes.aborted()::contains);

            int readAtKafka = billing.count();
            billing.consume(chronik, () -> billing.count() >= orders.records().size());
            assertThat(billing.received()).isEqualTo(orders.records());
            report("the group read %d orders at Kafka and %d here", readAtKafka, billing.count() - readAtKafka);

            Map<String, String> expected =
                    orders.records().stream().collect(Collectors.toMap(order -> String.valueOf(order.key()), _ -> "1"));
            expected.put("all", Integer.toString(orders.records().size()));
            await("all counts", () -> counts(chronik).size() >= expected.size() && total(chronik) >= billing.count());
            streams.stop();
            assertThat(counts(chronik)).isEqualTo(expected);
            report("Streams counted %d orders at Kafka and %d here", countedAtKafka, total(chronik) - countedAtKafka);
        }
    }

    /// With a new state directory, so that it restores its store from the changelog.
    private Service wordCount(Node cluster, String name) {
        return Service.java(
                directory.resolve(name + ".log"),
                OtherClients.classPath("streams"),
                OtherClients.SCRIPTS.resolve("streams/WordCount.java").toString(),
                cluster.bootstrap(),
                ORDERS,
                COUNTS,
                directory.resolve(name).toString(),
                "repartition.purge.interval.ms=5000");
    }

    private static TopicContents read(Node cluster, String topic) {
        return TopicContents.read(cluster, topic, COMMITTED);
    }

    private static Map<String, String> counts(Node cluster) {
        return read(cluster, COUNTS).latest().entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        count -> String.valueOf(count.getValue().value())));
    }

    /// How many orders Streams has counted.
    private static long total(Node cluster) {
        return Long.parseLong(counts(cluster).getOrDefault("all", "0"));
    }

    private static void deleteClicks(KafkaCluster kafka, long before) {
        Clients.get(kafka.admin()
                .deleteRecords(Map.of(new TopicPartition(CLICKS, 0), RecordsToDelete.beforeOffset(before)))
                .all());
    }

    private void awaitOrders() {
        int wanted = outcomes.committed().size() + ORDERS_PER_STEP;
        await("more orders", () -> outcomes.committed().size() >= wanted);
    }

    private static void await(String what, Callable<Boolean> condition) {
        ClusterProcess.await(what).pollInterval(Duration.ofMillis(500)).until(condition);
    }

    @SuppressWarnings("AnnotateFormatMethod")
    private void report(String format, Object... values) {
        long seconds = Duration.ofNanos(System.nanoTime() - startNs).toSeconds();
        System.out.printf("migration: %3d s  %s%n", seconds, format.formatted(values));
    }
}
