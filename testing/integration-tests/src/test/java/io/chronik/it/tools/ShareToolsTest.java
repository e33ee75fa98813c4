package io.chronik.it.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Kafka's tools for share groups and client metrics, as an operator would type them. Each takes seconds to start, so
/// most run only with `--nightly` or by `ecosystem.sh share-tools`.
@Tag("tools")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ShareToolsTest {

    private final Path directory = TempDirs.create("chronik-it-share-tools");
    private final NodeProcess node = Nodes.quick(NodeProcess.in(directory)).start();
    private final KafkaTools tools = new KafkaTools(directory);

    @BeforeAll
    void install() throws IOException {
        tools.install();
    }

    @AfterAll
    void stop() {
        node.close();
        TempDirs.delete(directory);
    }

    @Test
    void theConsoleConsumerAcceptsRecordsAndTheGroupShowsItsLag() {
        // Given
        startAtEarliest("readers");
        produce("letters", "a", "b", "c");

        // When
        String consumed = consume("letters", "readers", "--max-messages", "3");
        produce("letters", "d", "e");

        // Then
        assertThat(consumed.lines()).containsExactly("a", "b", "c");
        assertThat(groups("--describe", "--group", "readers", "--offsets"))
                .containsPattern("readers +letters +0 +3 +2");
    }

    @Test
    @Tag("ecosystem")
    void aGroupIsListedDescribedResetAndDeleted() {
        startAtEarliest("workers");
        produce("jobs", "a", "b", "c");
        try (var consumer = new KafkaShareConsumer<>(
                Map.of("bootstrap.servers", node.bootstrap(), "group.id", "workers", "client.id", "worker-1"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.subscribe(List.of("jobs"));
            Awaitility.await()
                    .pollInSameThread()
                    .until(() -> !consumer.poll(Duration.ofSeconds(1)).isEmpty());
            consumer.commitSync();

            assertThat(groups("--list", "--state")).containsPattern("workers +Stable");
            assertThat(groups("--describe", "--group", "workers", "--state")).containsPattern("workers .* Stable +1");
            assertThat(groups("--describe", "--group", "workers", "--members")).containsPattern("worker-1 +1 +jobs:0");
            assertThat(groups("--delete", "--group", "workers")).contains("could not be deleted");
        }

        assertThat(groups("--reset-offsets", "--group", "workers", "--topic", "jobs", "--to-earliest", "--execute"))
                .containsPattern("workers +jobs +0 +0");
        assertThat(consume("jobs", "workers", "--max-messages", "3", "--reject").lines())
                .containsExactly("a", "b", "c");
        assertThat(groups("--describe", "--group", "workers")).containsPattern("workers +jobs +0 +3 +0");
        assertThat(groups("--delete-offsets", "--group", "workers", "--topic", "jobs"))
                .containsPattern("jobs +Successful");
        assertThat(groups("--describe", "--group", "workers")).contains("has no offset information");
        assertThat(groups("--delete", "--group", "workers")).contains("was successful");
        assertThat(groups("--list")).doesNotContain("workers");
    }

    @Test
    void aClientMetricsSubscriptionIsCreatedAndDescribed() {
        metrics(
                "--alter",
                "--name",
                "billing",
                "--metrics",
                "a.,b.",
                "--interval",
                "5000",
                "--match",
                "client_id=bill.*");

        assertThat(metrics("--describe", "--name", "billing"))
                .contains("metrics=a.,b.", "interval.ms=5000", "match=client_id=bill.*");
    }

    @Test
    @Tag("ecosystem")
    void aSubscriptionIsChangedWithKafkaConfigsListedAndDeleted() {
        String configs = "org.apache.kafka.tools.ConfigCommand";
        tool(configs, "--alter", "--client-metrics", "all", "--add-config", "metrics=*,interval.ms=1000");

        assertThat(tool(configs, "--describe", "--entity-type", "client-metrics"))
                .contains("metrics=*", "interval.ms=1000");
        assertThat(metrics("--list").lines()).contains("all");
        metrics("--delete", "--name", "all");
        assertThat(metrics("--list").lines()).doesNotContain("all");
    }

    @Test
    @Tag("ecosystem")
    void shareAndStreamsGroupsAreFinalizedFeatures() {
        assertThat(tool("org.apache.kafka.tools.FeatureCommand", "describe"))
                .containsPattern("share.version\\s.*FinalizedVersionLevel: 2")
                .containsPattern("streams.version\\s.*FinalizedVersionLevel: 1");
    }

    private void startAtEarliest(String group) {
        var earliest =
                new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        try (Admin admin = Clients.admin(node)) {
            var resource = new ConfigResource(ConfigResource.Type.GROUP, group);
            Clients.get(admin.incrementalAlterConfigs(Map.of(resource, List.of(earliest)))
                    .all());
        }
    }

    private void produce(String topic, String... values) {
        try (var producer = Clients.producer(node)) {
            for (String value : values) Clients.get(producer.send(new ProducerRecord<>(topic, 0, null, value)));
        }
    }

    private String consume(String topic, String group, String... options) {
        String[] arguments = Stream.concat(Stream.of("--topic", topic, "--group", group), Stream.of(options))
                .toArray(String[]::new);
        return tool("org.apache.kafka.tools.consumer.ConsoleShareConsumer", arguments);
    }

    private String groups(String... arguments) {
        return tool("org.apache.kafka.tools.consumer.group.ShareGroupCommand", arguments);
    }

    private String metrics(String... arguments) {
        return tool("org.apache.kafka.tools.ClientMetricsCommand", arguments);
    }

    private String tool(String mainClass, String... arguments) {
        return tools.at(node.bootstrap(), mainClass, arguments);
    }
}
