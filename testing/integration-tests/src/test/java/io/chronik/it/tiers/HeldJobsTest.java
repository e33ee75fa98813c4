package io.chronik.it.tiers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.protocol.extension.ExtensionClient;
import io.chronik.protocol.holds.HoldsRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A queue on a tiered topic that is backed up.
@Tag("node")
class HeldJobsTest {
    private static final TopicPartition JOBS = new TopicPartition("jobs", 0);

    @Test
    void jobsThatAreOnlyInTheStoreOutlastRetentionAlsoAfterARestore(@TempDir Path directory) {
        String store = directory.resolve("store").toUri().toString();
        try (NodeProcess node = node(directory.resolve("old"))
                        .set("chronik.storage.url", store)
                        .set("chronik.backup.enable", "true")
                        .set("chronik.storage.upload.interval.ms", "100")
                        .start();
                Admin admin = Clients.admin(node);
                var producer = Clients.producer(node)) {
            // Given an ordinary job and a delayed one, each in an object of its own
            Clients.get(admin.createTopics(List.of(new NewTopic("jobs", 1, (short) 1)
                            .configs(Map.of("remote.storage.enable", "true", "local.retention.ms", "1"))))
                    .all());
            set(admin, ConfigResource.Type.GROUP, "workers", "chronik.share.delay.enable", "true");
            eventually(() -> assertThat(admin.alterShareGroupOffsets("workers", Map.of(JOBS, 0L))
                            .all())
                    .succeedsWithin(Deadline.get()));
            for (String due :
                    List.of("0", Instant.now().plus(Duration.ofDays(1)).toString())) {
                ProducerRecord<String, String> job = new ProducerRecord<>("jobs", "remind");
                job.headers().add("chronik.due", due.getBytes(UTF_8));
                long endOffset = Clients.get(producer.send(job)).offset() + 1;
                eventually(() ->
                        assertThat(offset(admin, OffsetSpec.earliestLocal())).isEqualTo(endOffset));
            }

            // When
            set(admin, ConfigResource.Type.TOPIC, "jobs", "retention.bytes", "0");

            // Then
            assertOnlyTheDelayedJobIsKept(node, admin);
            assertThat(run(node, "topic", "describe", "jobs")).containsPattern("delayed_jobs +workers +1 ");
            run(node, "backup", "now");
        }
        try (NodeProcess node = node(directory.resolve("new"))
                        .arguments("--restore", store)
                        .start();
                Admin admin = Clients.admin(node)) {
            assertOnlyTheDelayedJobIsKept(node, admin);
            Clients.get(admin.deleteShareGroups(List.of("workers")).all());
            eventually(() -> assertThat(offset(admin, OffsetSpec.earliest())).isEqualTo(2));
        }
    }

    private static void assertOnlyTheDelayedJobIsKept(NodeProcess node, Admin admin) {
        try (ExtensionClient client = new ExtensionClient(Map.of("bootstrap.servers", node.bootstrap()))) {
            eventually(() -> assertThat(client.send(HoldsRequest.extension(), new HoldsRequest("jobs"))
                            .holds())
                    .singleElement()
                    .matches(hold -> hold.kind().equals("delayed_jobs") && hold.expiredBytes() > 0));
        }
        eventually(() -> assertThat(offset(admin, OffsetSpec.earliest())).isOne());
    }

    private static NodeProcess node(Path directory) {
        return Nodes.quick(NodeProcess.in(directory))
                .set("remote.log.manager.task.interval.ms", "200")
                .set("share.coordinator.state.topic.num.partitions", "1");
    }

    private static String run(NodeProcess node, String... arguments) {
        List<String> command = new ArrayList<>(NodeProcess.chronik());
        command.addAll(List.of(arguments));
        command.addAll(List.of("-b", node.bootstrap()));
        return Command.run(Deadline.get(), command).expectSuccess().out();
    }

    private static void set(Admin admin, ConfigResource.Type type, String name, String key, String value) {
        Clients.get(admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(type, name),
                        List.of(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET))))
                .all());
    }

    private static long offset(Admin admin, OffsetSpec which) {
        return Clients.get(admin.listOffsets(Map.of(JOBS, which)).partitionResult(JOBS))
                .offset();
    }

    private static void eventually(Runnable assertion) {
        Awaitility.await().untilAsserted(assertion::run);
    }
}
