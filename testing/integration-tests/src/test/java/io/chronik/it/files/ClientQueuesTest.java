package io.chronik.it.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.client.ClientInfo;
import io.chronik.admin.client.ClientInfo.Role;
import io.chronik.admin.client.ClientInfo.TopicUse;
import io.chronik.admin.client.ClientQuery;
import io.chronik.harness.Deadline;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.TempDirs;
import io.chronik.protocol.extension.ExtensionClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// The share consumers of other languages accept, release and reject records.
@Tag("files")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClientQueuesTest {
    private static final int RECORDS = 600;
    private static final int PARTITIONS = 3;

    private final Path directory = TempDirs.create("chronik-it-client-queues");
    private final NodeProcess node = Nodes.quick(NodeProcess.in(directory)).start();

    @AfterAll
    void stop() {
        node.close();
        TempDirs.delete(directory);
    }

    @Test
    void librdkafkaWorksOffAQueue() {
        OtherClients.install("python");
        worksOffAQueue("python", OtherClients.python("worker.py"));
    }

    @Test
    void franzGoWorksOffAQueue() {
        OtherClients.install("go");
        worksOffAQueue("go", List.of(OtherClients.CACHE.resolve("go/franz").toString(), "work"));
    }

    /// `name` is that of the topic, the group and the client.
    private void worksOffAQueue(String name, List<String> program) {
        try (Admin admin = Clients.admin(node)) {
            // Given
            List<String> expected = fill(admin, name);

            // When
            List<String> command = Stream.concat(
                            program.stream(), Stream.of(node.bootstrap(), name, name, "" + RECORDS))
                    .toList();
            String deliveries =
                    Command.run(Deadline.get(), command).expectSuccess().out();

            // Then
            assertThat(deliveries.lines()).containsExactlyInAnyOrderElementsOf(expected);
            Awaitility.await()
                    .untilAsserted(
                            () -> assertThat(finishedRecords(admin, name)).isEqualTo(RECORDS));
            assertThat(listed(name).topics())
                    .filteredOn(use -> use.role() == Role.share)
                    .extracting(TopicUse::topic)
                    .containsExactly(name);
        }
    }

    /// Returns the deliveries that a worker should print.
    private List<String> fill(Admin admin, String name) {
        Clients.get(admin.createTopics(List.of(new NewTopic(name, PARTITIONS, (short) 1)))
                .all());
        var earliest =
                new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        var group = new ConfigResource(ConfigResource.Type.GROUP, name);
        Clients.get(
                admin.incrementalAlterConfigs(Map.of(group, List.of(earliest))).all());
        List<String> deliveries = new ArrayList<>();
        try (var producer = Clients.producer(node, "compression.type", "lz4", "batch.size", 500)) {
            for (int i = 0; i < RECORDS; i++) {
                String value = (i % 7 == 0 ? "release-" : i % 11 == 0 ? "reject-" : "accept-") + i;
                var _ = producer.send(new ProducerRecord<>(name, i % PARTITIONS, null, value));
                deliveries.add(value + " 1");
                if (value.startsWith("release")) deliveries.add(value + " 2");
            }
        }
        return deliveries;
    }

    private static long finishedRecords(Admin admin, String group) {
        var offsets = admin.listShareGroupOffsets(Map.of(group, new ListShareGroupOffsetsSpec()));
        return Clients.get(offsets.partitionsToOffsetInfo(group)).values().stream()
                .mapToLong(info -> info == null ? 0 : info.startOffset())
                .sum();
    }

    private ClientInfo listed(String clientId) {
        try (var cluster = new ExtensionClient(Map.of("bootstrap.servers", node.bootstrap()))) {
            return cluster.send(ClientQuery.extension(), ClientQuery.byId(clientId))
                    .clients()
                    .getFirst();
        }
    }
}
