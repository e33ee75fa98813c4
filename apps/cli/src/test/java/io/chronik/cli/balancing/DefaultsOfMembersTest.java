package io.chronik.cli.balancing;

import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.cluster.BrokerSettings;
import io.chronik.admin.cluster.MinIsr;
import io.chronik.cli.Chronik;
import io.chronik.metadata.TopicImage;
import io.chronik.server.TestCluster;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class DefaultsOfMembersTest {
    private final TestCluster cluster;

    DefaultsOfMembersTest(@TempDir Path directory) {
        cluster = new TestCluster(
                directory,
                3,
                "chronik.http.listener=127.0.0.1:0",
                "chronik.balancer.delay.ms=0",
                "offsets.topic.num.partitions=1",
                "transaction.state.log.num.partitions=1");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void whatIsCreatedAndDescribedWhileANodeIsDownHasTheDefaultsOfThreeNodes() throws Exception {
        // Given
        cluster.stop(3);

        // When
        try (var producer = cluster.producer(Map.of("acks", "all", "transactional.id", "t"))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("automatic", "value")).get();
            producer.commitTransaction();
        }

        // Then
        for (String topic : List.of("automatic", "__transaction_state")) {
            eventually(
                    () -> assertThat(MinIsr.of(cluster.admin(), List.of(topic))).containsEntry(topic, 2));
            eventually(() -> assertThat(topic(topic).replicationFactor()).isEqualTo(3));
        }
        Map<String, String> described = BrokerSettings.of(cluster.admin(), 1);
        assertThat(described)
                .containsEntry("default.replication.factor", "3")
                .containsEntry("min.insync.replicas", "2")
                .containsEntry("offsets.topic.replication.factor", "3")
                .containsEntry("transaction.state.log.min.isr", "2");
        for (String name : List.of(
                "queued.max.request.bytes",
                "chronik.tail.memory.bytes",
                "chronik.memory.budget.bytes",
                "chronik.storage.cache.bytes",
                "chronik.search.heap.bytes",
                "chronik.sql.threads",
                "chronik.sql.parquet.cache.bytes"))
            assertThat(described.get(name)).as(name).matches("[1-9][0-9]*");
    }

    @Test
    void weakTopicsAreANoteAndOneCommandRepairsThem() throws Exception {
        // Given
        cluster.createTopic(new NewTopic("pair", 2, (short) 2));
        cluster.createTopic(new NewTopic("lax", 1, (short) 3).configs(Map.of("min.insync.replicas", "1")));
        cluster.createTopic(new NewTopic("scratch", 1, (short) 1));
        cluster.createTopic(new NewTopic("fine", 1, (short) 3));
        String named = "3 topics are weaker than the cluster's default: lax (min.insync.replicas=1), pair (2 replicas),"
                + " scratch (a single replica).";
        eventually(
                () -> assertThat(run("health --strict")).startsWith("healthy").contains(named));
        eventually(() -> assertThat(get("/v1/overview")).contains(named));
        assertThat(get("/metrics")).contains("chronik_topics_weaker_than_default 3");
        assertThat(run("cluster replicate --dry-run")).contains("would apply to lax");

        // When
        String output = run("cluster replicate --exclude scratch");

        // Then
        assertThat(output).contains("1 topic now has 3 replicas", "now applies to lax");
        eventually(() -> assertThat(
                        MinIsr.of(cluster.admin(), List.of("pair", "lax")).values())
                .containsOnly(2));
        eventually(() ->
                assertThat(run("health --strict")).contains("1 topic is weaker than the cluster's default: scratch"));
    }

    private TopicImage topic(String name) {
        return cluster.context(1).image().topic(name).orElseThrow();
    }

    private String run(String command) {
        String[] words = (command + " -b " + cluster.address(1)).split(" ", -1);
        StringWriter out = new StringWriter();
        int exitCode = Chronik.commandLine(words)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute(words);
        assertThat(exitCode).as(out.toString()).isZero();
        return out.toString();
    }

    private String get(String path) throws IOException {
        URI address = URI.create("http://" + cluster.node(1).httpAddress().orElseThrow() + path);
        try (InputStream body = address.toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
