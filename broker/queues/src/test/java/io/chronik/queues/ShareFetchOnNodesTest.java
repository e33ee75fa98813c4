package io.chronik.queues;

import static io.chronik.queues.QueueCluster.ask;
import static io.chronik.queues.QueueCluster.eventually;
import static io.chronik.queues.ShareRequests.errorOf;
import static io.chronik.queues.ShareRequests.firstPartition;
import static io.chronik.queues.ShareRequests.sentOffsets;
import static io.chronik.queues.ShareRequests.summary;
import static io.chronik.queues.partition.Acknowledgement.ACCEPT;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.net.RawClient;
import io.chronik.protocol.AdminResults;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What needs sockets, the real share coordinator or several nodes. The rules themselves are tested in `api`.
@SuppressWarnings("NullAway.Init")
@Tag("slow")
class ShareFetchOnNodesTest {
    private static final int WAIT_MS = 20_000;

    private static QueueCluster cluster;

    @BeforeAll
    static void start(@TempDir Path directory) {
        cluster = new QueueCluster(
                directory,
                3,
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found=true");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void aJavaConsumerGetsEveryRecordAndAReleasedOneAgain() {
        // Given
        cluster.createQueue("java", List.of(1, 2, 3));
        cluster.produce("java", 3, 1);
        Map<String, Object> properties = Map.of(
                "bootstrap.servers", cluster.address, "group.id", "java", "share.acknowledgement.mode", "explicit");
        List<String> received = new ArrayList<>();
        // When
        try (var consumer =
                new KafkaShareConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of("java"));
            eventually(() -> {
                for (var record : consumer.poll(Duration.ofMillis(100))) {
                    String delivery =
                            record.offset() + "x" + record.deliveryCount().orElseThrow();
                    received.add(delivery);
                    consumer.acknowledge(
                            record, delivery.equals("1x1") ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT);
                }
                assertThat(received).hasSizeGreaterThanOrEqualTo(4);
            });
            assertThat(consumer.commitSync().values()).containsOnly(Optional.empty());
        }
        // Then
        assertThat(received).containsExactlyInAnyOrder("0x1", "1x1", "2x1", "1x2");
    }

    @Test
    void largeRecordsArriveWholeAndOnlyAConsumersOwnDisconnectUsesUpAnAttempt() throws IOException {
        // Given
        Uuid topic = cluster.createQueue("large", List.of(1));
        cluster.produce("large", 3, 200_000);
        // When the node closes the first connection, for a frame that is too large
        try (RawClient first = cluster.connect(1)) {
            assertThat(sentOffsets(fetch(first, "large", "ann", topic))).containsExactly(0L, 1L, 2L);
            assertThat(first.sendInt(Integer.MAX_VALUE).closedByServer()).isTrue();
        }
        // Then
        try (RawClient second = cluster.connect(1)) {
            assertThat(summary(fetch(second, "large", "bob", topic))).isEqualTo("p0 0-2x1");
        }
        eventually(() -> {
            try (RawClient next = cluster.connect(1)) {
                assertThat(summary(fetch(next, "large", Uuid.randomUuid().toString(), topic)))
                        .isEqualTo("p0 0-2x2");
            }
        });
    }

    @Test
    void theNewLeaderIsNamedAndContinuesAfterTheConfirmedRecords() throws IOException {
        // Given
        Uuid topic = cluster.createQueue("moved", List.of(1, 2, 3));
        cluster.produce("moved", 3, 1);
        ShareRequests ann = new ShareRequests("moved", "ann", topic);
        try (RawClient before = cluster.connect(1);
                RawClient after = cluster.connect(2)) {
            assertThat(summary(ask(before, ann.fetch(0).setMaxWaitMs(WAIT_MS)))).isEqualTo("p0 0-2x1");
            assertThat(errorOf(ask(before, ann.acknowledge(0, 0, ACCEPT)))).isEqualTo(Errors.NONE);
            // When
            TopicPartition partition = new TopicPartition("moved", 0);
            AdminResults.await(cluster.admin
                    .alterPartitionReassignments(
                            Map.of(partition, Optional.of(new NewPartitionReassignment(List.of(2, 1, 3)))))
                    .all());
            eventually(() -> {
                var elected = cluster.admin.electLeaders(ElectionType.PREFERRED, Set.of(partition));
                assertThat(AdminResults.await(elected.partitions())
                                .getOrDefault(partition, Optional.empty())
                                .map(Errors::forException))
                        .isIn(Optional.empty(), Optional.of(Errors.ELECTION_NOT_NEEDED));
            });
            ShareFetchResponseData redirected = ask(before, ann.fetch().setMaxWaitMs(WAIT_MS));
            // Then
            assertThat(summary(redirected)).isEqualTo("p0 NOT_LEADER_OR_FOLLOWER");
            assertThat(firstPartition(redirected).currentLeader().leaderId()).isEqualTo(2);
            assertThat(redirected.nodeEndpoints().find(2).port()).isEqualTo(cluster.port(2));
            eventually(() ->
                    assertThat(summary(fetch(after, "moved", "ann", topic))).isEqualTo("p0 1-2x1"));
        }
    }

    @Test
    void aGroupThatDoesNotExistGetsAnErrorWhateverItsName() throws IOException {
        Uuid topic = cluster.createQueue("odd", List.of(1));
        try (RawClient client = cluster.connect(1)) {
            for (String group : List.of("", " ", "a:b:0", "\0\n", "g".repeat(Short.MAX_VALUE)))
                eventually(() ->
                        assertThat(summary(fetch(client, group, "ann", topic))).isEqualTo("p0 UNKNOWN_SERVER_ERROR"));
        }
    }

    @Test
    void aclsApplyToARunningSession() throws IOException {
        Uuid topic = cluster.createQueue("guarded", List.of(1));
        cluster.produce("guarded", 1, 1);
        ShareRequests ann = new ShareRequests("guarded", "ann", topic);
        try (RawClient client = cluster.connect(1)) {
            assertThat(summary(ask(client, ann.fetch(0).setMaxWaitMs(WAIT_MS)))).isEqualTo("p0 0-0x1");

            denyRead(ResourceType.TOPIC);
            eventually(() -> assertThat(summary(ask(client, ann.fetch()))).isEqualTo("p0 TOPIC_AUTHORIZATION_FAILED"));
            denyRead(ResourceType.GROUP);
            eventually(() -> assertThat(summary(ask(client, ann.fetch()))).isEqualTo("GROUP_AUTHORIZATION_FAILED"));
        }
    }

    @Test
    void theConsumerByteRateThrottlesAShareFetchWithoutDroppingItsRecords(@TempDir Path directory) {
        try (QueueCluster alone = new QueueCluster(directory, 1)) {
            // Given
            Uuid topic = alone.createQueue("slow", List.of(1));
            alone.produce("slow", 2, 100_000);
            var quota = new ClientQuotaAlteration(
                    new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "test")),
                    List.of(new ClientQuotaAlteration.Op("consumer_byte_rate", 1_000.0)));
            AdminResults.await(alone.admin.alterClientQuotas(List.of(quota)).all());
            eventually(() -> {
                try (RawClient client = alone.connect(1)) {
                    // When
                    ShareFetchResponseData response =
                            fetch(client, "slow", Uuid.randomUuid().toString(), topic);
                    // Then
                    assertThat(response.throttleTimeMs()).isPositive();
                    assertThat(sentOffsets(response)).hasSize(1);
                }
            });
        }
    }

    private static ShareFetchResponseData fetch(RawClient client, String group, String member, Uuid topic)
            throws IOException {
        return ask(client, new ShareRequests(group, member, topic).fetch(0).setMaxWaitMs(WAIT_MS));
    }

    private static void denyRead(ResourceType type) {
        AclBinding denial = new AclBinding(
                new ResourcePattern(type, "guarded", PatternType.LITERAL),
                new AccessControlEntry("User:*", "*", AclOperation.READ, AclPermissionType.DENY));
        AdminResults.await(cluster.admin.createAcls(List.of(denial)).all());
    }
}
