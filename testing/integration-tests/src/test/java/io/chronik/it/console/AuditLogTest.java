package io.chronik.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.TempDirs;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A cluster without security logs each administrative change, before its client has the response.
@Tag("node")
class AuditLogTest {
    private static final Path DIRECTORY = TempDirs.create("chronik-it-audit");
    private static final NodeProcess NODE = Nodes.quick(NodeProcess.in(DIRECTORY));
    private static final String BY_ADMIN = "  who=User:ANONYMOUS from=127.0.0.1 client=adminclient-ops api=";
    private static Admin admin;

    @BeforeAll
    static void start() {
        NODE.start();
        admin = Clients.admin(NODE, "client.id", "adminclient-ops");
    }

    @AfterAll
    static void stop() {
        admin.close();
        NODE.close();
        TempDirs.delete(DIRECTORY);
    }

    @Test
    void aDeletedTopicIsLoggedByNameByIdAndThroughTheConsole() {
        // Given
        Uuid named = create("by-name");
        Uuid id = create("by-id");
        Uuid clicked = create("by-console");
        // When
        Clients.get(admin.deleteTopics(List.of("by-name")).all());
        Clients.get(admin.deleteTopics(TopicCollection.ofTopicIds(List.of(id))).all());
        Http.of(NODE).ask("DELETE", "topics/by-console", "").json();
        // Then
        assertThat(lines())
                .contains(
                        "topic deleted" + BY_ADMIN + "DeleteTopics topic=by-name topicId=" + named,
                        "topic deleted" + BY_ADMIN + "DeleteTopics topic=by-id topicId=" + id,
                        "topic deleted  who=User:ANONYMOUS from=127.0.0.1 client=chronik-console api=DeleteTopics"
                                + " topic=by-console topicId=" + clicked);
    }

    @Test
    void everyTopicOfALargeRequestIsLogged() {
        List<String> names = IntStream.range(0, 200).mapToObj(i -> "many-" + i).toList();
        Clients.get(admin.createTopics(names.stream().map(AuditLogTest::topic).toList())
                .all());

        Clients.get(admin.deleteTopics(names).all());

        assertThat(lines())
                .filteredOn(line -> line.startsWith("topic deleted") && line.contains("topic=many-"))
                .hasSameSizeAs(names);
    }

    @Test
    void aTopicThatAProducerCreatesByUsingItIsLoggedOnce() {
        for (int i = 0; i < 2; i++) {
            try (var producer = Clients.producer(NODE, "client.id", "app-" + i)) {
                Clients.get(producer.send(new ProducerRecord<>("typo", "value")));
            }
        }

        assertThat(lines())
                .filteredOn(line -> line.contains("topic=typo"))
                .singleElement()
                .asString()
                .startsWith("topic auto-creation requested  who=User:ANONYMOUS from=127.0.0.1 client=app-0");
    }

    @Test
    void whatFailsOrOnlyValidatesIsNotLogged() {
        Clients.get(admin.createTopics(List.of(topic("never")), new CreateTopicsOptions().validateOnly(true))
                .all());
        assertThatThrownBy(
                        () -> Clients.get(admin.deleteTopics(List.of("never")).all()))
                .hasStackTraceContaining("UnknownTopicOrPartition");

        assertThat(lines()).noneMatch(line -> line.contains("topic=never"));
    }

    @Test
    void changesOfATopicAndItsOffsetsAreLogged() {
        // Given
        create("orders");
        TopicPartition first = new TopicPartition("orders", 0);
        try (var producer = Clients.producer(NODE)) {
            Clients.get(producer.send(new ProducerRecord<>("orders", "value")));
        }
        AlterConfigOp retention =
                new AlterConfigOp(new ConfigEntry("retention.ms", "9000000"), AlterConfigOp.OpType.SET);
        // When
        Clients.get(admin.deleteRecords(Map.of(first, RecordsToDelete.beforeOffset(1)))
                .all());
        Clients.get(admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(2)))
                .all());
        Clients.get(
                admin.alterPartitionReassignments(Map.of(first, Optional.of(new NewPartitionReassignment(List.of(1)))))
                        .all());
        Clients.get(admin.incrementalAlterConfigs(
                        Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "orders"), List.of(retention)))
                .all());
        Clients.get(admin.alterConsumerGroupOffsets("two\nlines", Map.of(first, new OffsetAndMetadata(1)))
                .all());
        Clients.get(
                admin.deleteConsumerGroupOffsets("two\nlines", Set.of(first)).all());
        Clients.get(admin.deleteConsumerGroups(List.of("two\nlines")).all());
        // Then
        assertThat(lines())
                .containsSubsequence(
                        "records deleted" + BY_ADMIN + "DeleteRecords topic=orders partition=0 logStartOffset=1",
                        "partitions added" + BY_ADMIN + "CreatePartitions topic=orders partitions=2",
                        "reassignment started" + BY_ADMIN
                                + "AlterPartitionReassignments topic=orders partition=0 replicas=[1]",
                        "config changed" + BY_ADMIN
                                + "IncrementalAlterConfigs on=TOPIC name=orders config=retention.ms operation=SET"
                                + " value=9000000",
                        "offset reset" + BY_ADMIN
                                + "OffsetCommit group=\"two\\nlines\" topic=orders partition=0 offset=1",
                        "offset deleted" + BY_ADMIN + "OffsetDelete group=\"two\\nlines\" topic=orders partition=0",
                        "group deleted" + BY_ADMIN + "DeleteGroups group=\"two\\nlines\"");
    }

    @Test
    void changesOfUsersAndQuotasAreLogged() {
        // Given
        ScramCredentialInfo scram = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096);
        ClientQuotaAlteration quota = new ClientQuotaAlteration(
                new ClientQuotaEntity(Map.of("user", "ann")),
                List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1024.0)));
        // When
        Clients.get(admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion("ann", scram, "secret")))
                .all());
        Clients.get(admin.alterClientQuotas(List.of(quota)).all());
        Clients.get(admin.alterUserScramCredentials(List.of(new UserScramCredentialDeletion("ann", scram.mechanism())))
                .all());
        // Then
        assertThat(lines())
                .containsSubsequence(
                        "password set" + BY_ADMIN + "AlterUserScramCredentials user=ann mechanism=SCRAM-SHA-256",
                        "quota set" + BY_ADMIN
                                + "AlterClientQuotas entity=user:ann quota=producer_byte_rate value=1024.0",
                        "password deleted" + BY_ADMIN + "AlterUserScramCredentials user=ann mechanism=SCRAM-SHA-256");
    }

    @Test
    void theConsolesChangesOfQuotasAndNodeSettingsAreLogged() {
        Http.of(NODE)
                .ask("PATCH", "quotas", "{'user':'eve','limits':{'consumer_byte_rate':9}}")
                .json();
        Http.of(NODE)
                .ask("PATCH", "nodes/default/configs", "{'configs':{'log.retention.bytes':999999}}")
                .json();

        assertThat(lines())
                .filteredOn(line -> line.contains("client=chronik-console"))
                .anyMatch(line -> line.endsWith("entity=user:eve quota=consumer_byte_rate value=9.0"))
                .anyMatch(line -> line.endsWith("config=log.retention.bytes operation=SET value=999999"));
    }

    private static NewTopic topic(String name) {
        return new NewTopic(name, 1, (short) 1);
    }

    private static Uuid create(String name) {
        return Clients.get(admin.createTopics(List.of(topic(name))).topicId(name));
    }

    /// Without time, level and logger.
    private static List<String> lines() {
        return NODE.logLines().stream()
                .filter(line -> line.contains(" AuditLog "))
                .map(line -> line.replaceFirst(".*? AuditLog +", ""))
                .toList();
    }
}
