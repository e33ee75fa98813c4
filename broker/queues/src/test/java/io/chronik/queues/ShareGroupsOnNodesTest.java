package io.chronik.queues;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.harness.Deadline;
import io.chronik.metadata.TopicImage;
import io.chronik.net.RawClient;
import io.chronik.protocol.AdminResults;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.WriteShareGroupStateRequest;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ShareGroupsOnNodesTest {
    private static final int SEGMENT_BYTES = 1 << 20;
    private static final int RANGES = 10_000;

    @Test
    void lagAndResetsReachALeaderOnAnotherNode(@TempDir Path directory) {
        try (QueueCluster cluster = new QueueCluster(directory, 2)) {
            // One of the two is not on the node of the coordinators.
            for (int leader = 1; leader <= 2; leader++) {
                // Given a group that has accepted its first records
                String name = "jobs-" + leader;
                cluster.createQueue(name, List.of(leader));
                cluster.produce(name, 10, 1);
                QueueCluster.eventually(
                        () -> assertThat(offsets(cluster, name).lag()).contains(10L));
                assertThat(firstOffset(cluster, name)).isZero();
                // When
                QueueCluster.eventually(() -> assertThat(cluster.admin
                                .alterShareGroupOffsets(name, Map.of(new TopicPartition(name, 0), 7L))
                                .all())
                        .succeedsWithin(Deadline.get()));
                // Then
                QueueCluster.eventually(
                        () -> assertThat(offsets(cluster, name).lag()).contains(3L));
                assertThat(firstOffset(cluster, name)).isEqualTo(7);
            }
        }
    }

    @Test
    void aResetToANegativeOffsetDeliversFromTheStart(@TempDir Path directory) {
        try (QueueCluster cluster = new QueueCluster(directory, 1)) {
            cluster.createQueue("jobs", List.of(1));
            cluster.produce("jobs", 1, 1);

            AdminResults.await(cluster.admin
                    .alterShareGroupOffsets("jobs", Map.of(new TopicPartition("jobs", 0), Long.MIN_VALUE))
                    .all());

            assertThat(firstOffset(cluster, "jobs")).isZero();
        }
    }

    @Test
    void pruningFreesTheDisksOfLeaderAndFollower(@TempDir Path directory) throws IOException {
        try (QueueCluster cluster = new QueueCluster(
                directory,
                2,
                "share.coordinator.state.topic.segment.bytes=" + SEGMENT_BYTES,
                "share.coordinator.state.topic.prune.interval.ms=100",
                "share.coordinator.cold.partition.snapshot.interval.ms=100")) {
            // Given
            Uuid jobs = cluster.createQueue("jobs", List.of(1));
            TopicImage state = cluster.node(1)
                    .context()
                    .image()
                    .topic(Topic.SHARE_GROUP_STATE_TOPIC_NAME)
                    .orElseThrow();
            // When five segments are written
            try (RawClient client =
                    cluster.connect(state.partitions().getFirst().leader())) {
                for (int i = 0; i < 5 * SEGMENT_BYTES / (20 * RANGES); i++) {
                    AbstractRequest write = write(jobs, 2L * RANGES * i);
                    QueueCluster.eventually(() -> assertThat(
                                    client.send(write, 1).receive(write, 1).errorCounts())
                            .containsOnlyKeys(Errors.NONE));
                }
            }
            // Then
            for (int replica : state.partitions().getFirst().replicas()) {
                Path log = directory
                        .resolve("node-" + replica)
                        .resolve("partitions")
                        .resolve(state.id() + "-0");
                QueueCluster.eventually(() -> assertThat(log.toFile().list((_, name) -> name.endsWith(".log")))
                        .hasSizeBetween(1, 2));
            }
        }
    }

    /// Every second offset from `startOffset` on is finished. A range takes 20 bytes.
    private static AbstractRequest write(Uuid topicId, long startOffset) {
        var partition = new WriteShareGroupStateRequestData.PartitionData()
                .setStateEpoch(99)
                .setStartOffset(startOffset);
        for (long offset = startOffset + 1; partition.stateBatches().size() < RANGES; offset += 2) {
            partition
                    .stateBatches()
                    .add(new WriteShareGroupStateRequestData.StateBatch()
                            .setFirstOffset(offset)
                            .setLastOffset(offset)
                            .setDeliveryState((byte) 2));
        }
        return new WriteShareGroupStateRequest.Builder(new WriteShareGroupStateRequestData()
                        .setGroupId("jobs")
                        .setTopics(List.of(new WriteShareGroupStateRequestData.WriteStateData()
                                .setTopicId(topicId)
                                .setPartitions(List.of(partition)))))
                .build();
    }

    @Test
    void theStateTopicIsProtectedAndADeadLetterTopicNeedsWrite(@TempDir Path directory) throws Exception {
        try (QueueCluster cluster = new QueueCluster(
                directory,
                1,
                "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                "allow.everyone.if.no.acl.found=true")) {
            // Given
            cluster.createQueue("jobs", List.of(1));
            AdminResults.await(cluster.admin
                    .createAcls(List.of(new AclBinding(
                            new ResourcePattern(ResourceType.TOPIC, "dlq.theirs", PatternType.LITERAL),
                            new AccessControlEntry("User:other", "*", AclOperation.WRITE, AclPermissionType.ALLOW))))
                    .all());
            // Then
            assertThatThrownBy(() -> setDeadLetterTopic(cluster, "dlq.theirs"))
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
            setDeadLetterTopic(cluster, "dlq.ours");
            assertThatThrownBy(() -> cluster.admin
                            .deleteTopics(List.of(Topic.SHARE_GROUP_STATE_TOPIC_NAME))
                            .all()
                            .get())
                    .hasMessageContaining("chronik.deletion.protection");
        }
    }

    private static void setDeadLetterTopic(QueueCluster cluster, String topic) throws Exception {
        var change = new AlterConfigOp(
                new ConfigEntry("errors.deadletterqueue.topic.name", topic), AlterConfigOp.OpType.SET);
        cluster.admin
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, "jobs"), List.of(change)))
                .all()
                .get();
    }

    private static SharePartitionOffsetInfo offsets(QueueCluster cluster, String name) {
        var listed = cluster.admin.listShareGroupOffsets(Map.of(name, new ListShareGroupOffsetsSpec()));
        return requireNonNull(
                AdminResults.await(listed.partitionsToOffsetInfo(name)).get(new TopicPartition(name, 0)));
    }

    /// A new consumer accepts what it gets, and leaves.
    private static long firstOffset(QueueCluster cluster, String name) {
        Map<String, Object> properties =
                Map.of("bootstrap.servers", cluster.address, "group.id", name, "fetch.max.wait.ms", 50);
        List<Long> offsets = new ArrayList<>();
        try (var consumer =
                new KafkaShareConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(name));
            QueueCluster.eventually(() -> {
                consumer.poll(Duration.ofMillis(100)).forEach(record -> offsets.add(record.offset()));
                assertThat(offsets).isNotEmpty();
            });
            consumer.commitSync();
        }
        return offsets.getFirst();
    }
}
