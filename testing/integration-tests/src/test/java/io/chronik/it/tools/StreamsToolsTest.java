package io.chronik.it.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.it.files.OtherClients;
import io.chronik.it.manual.ManualPage;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.Service;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Kafka's `kafka-streams-groups`, and `chronik group`, against a Kafka Streams application in a streams group.
@Tag("ecosystem")
class StreamsToolsTest {
    private static final String GROUP = "counts";

    private final Path directory = TempDirs.create("chronik-it-streams-tools");
    private final KafkaTools tools = new KafkaTools(directory);
    private final NodeProcess node = Nodes.quick(NodeProcess.in(directory.resolve("node")))
            .set("group.streams.initial.rebalance.delay.ms", "0")
            .set("group.streams.min.heartbeat.interval.ms", "500")
            .set("group.streams.heartbeat.interval.ms", "500")
            .set("group.streams.min.session.timeout.ms", "6000")
            .set("group.streams.session.timeout.ms", "6000");

    @AfterEach
    void stop() {
        node.close();
        TempDirs.delete(directory);
    }

    @Test
    void anApplicationIsListedDescribedResetAndDeleted() throws IOException {
        // Given
        tools.install();
        OtherClients.install("streams");
        node.start();
        try (Admin admin = Clients.admin(node);
                KafkaProducer<String, String> producer = Clients.producer(node);
                Service application = wordCount()) {
            Clients.get(admin.createTopics(List.of(new NewTopic("text", 1, (short) 1)))
                    .all());
            Clients.get(producer.send(new ProducerRecord<>("text", "one two two")));
            application.start();
            await("committed offsets")
                    .until(() ->
                            Clients.get(admin.listConsumerGroupOffsets(GROUP).partitionsToOffsetAndMetadata())
                                            .size()
                                    == 2);

            // Then
            showsTheRunningApplication();
            application.stop();
            await("an empty group")
                    .until(() -> Clients.get(admin.listGroups().all()).stream()
                            .allMatch(group -> group.groupState().equals(Optional.of(GroupState.EMPTY))));
            resetsAndDeletes();
            assertThat(Clients.get(admin.listGroups().all())).isEmpty();
            assertThat(Clients.get(admin.listTopics().names())).containsExactlyInAnyOrder("text", GROUP);
        }
    }

    private void showsTheRunningApplication() {
        assertThat(kafka("--list", "--state")).containsPattern("counts +Stable");
        assertThat(kafka("--describe", "--group", GROUP, "--state")).containsPattern("Stable +1");
        assertThat(kafka("--describe", "--group", GROUP, "--members")).contains("ACTIVE", "StreamThread-1");
        assertThat(kafka("--describe", "--group", GROUP, "--offsets")).containsPattern("counts +text +0 +0");
        assertThat(kafka("--describe", "--group", GROUP, "--topology")).contains("KSTREAM-SOURCE-0000000000");
        try (ManualPage page = ManualPage.of("streams.md", directory)) {
            page.environment("CHRONIK_BOOTSTRAP", node.bootstrap()).replace("wordcount", GROUP);
            assertThat(page.run("group describe").out())
                    .containsPattern("TYPE +Streams")
                    .contains("0_0,1_0")
                    .containsPattern("1 +store +counts");
            page.assertEveryCommandCovered();
        }
        assertThat(chronik("timeline", GROUP)).contains("joined", "Internal topics are missing");
    }

    private void resetsAndDeletes() {
        assertThat(chronik("reset", GROUP, "--to", "start", "-t", "text")).containsPattern("text +0 +1 +0");
        assertThat(kafka("--reset-offsets", "--group", GROUP, "--input-topic", "text", "--to-latest", "--execute"))
                .containsPattern("counts +text +0 +1");
        assertThat(kafka("--delete-offsets", "--group", GROUP, "--input-topic", "text"))
                .contains("Successful");
        assertThat(kafka("--delete", "--group", GROUP, "--delete-all-internal-topics"))
                .contains("successful");
    }

    private Service wordCount() {
        return Service.java(
                directory.resolve("streams.log"),
                OtherClients.classPath("streams"),
                OtherClients.SCRIPTS.resolve("streams/WordCount.java").toString(),
                node.bootstrap(),
                "text",
                GROUP,
                directory.resolve("state").toString(),
                "group.protocol=streams");
    }

    private String kafka(String... arguments) {
        return tools.at(node.bootstrap(), "org.apache.kafka.tools.streams.StreamsGroupCommand", arguments);
    }

    private String chronik(String... arguments) {
        List<String> command = new ArrayList<>(NodeProcess.chronik());
        command.add("group");
        command.addAll(List.of(arguments));
        command.addAll(List.of("-b", node.bootstrap()));
        return Command.run(Deadline.get(), command).expectSuccess().out();
    }

    private static ConditionFactory await(String what) {
        return Awaitility.await(what);
    }
}
