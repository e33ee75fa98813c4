package io.chronik.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.chronik.base.MemoryKind;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.controller.configs.AlterConfigs;
import io.chronik.metadata.controller.partitions.AlterReassignments;
import io.chronik.metadata.controller.topics.CreatePartitions;
import io.chronik.metadata.controller.topics.CreateTopics;
import io.chronik.metadata.controller.topics.PartitionMutationQuota;
import io.chronik.metadata.memory.MemoryLimits;
import io.chronik.metadata.memory.MetadataAdmission;
import io.chronik.metadata.memory.MetadataCosts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

/// Node 1 decides. Its heap of 10 MB has room for about 540 partitions.
class MemoryAdmissionTest {
    private static final long HEAP_BYTES = 10_000_000;
    private static final ConfigResource ORDERS = new ConfigResource(ConfigResource.Type.TOPIC, "orders");

    private final List<MemoryKind> rejected = new ArrayList<>();
    private final MemoryLimits limits = new MemoryLimits(1, HEAP_BYTES, Map.of(), (kind, _) -> rejected.add(kind));
    private final ControllerSettings settings = Images.SETTINGS.with(limits);
    private ClusterImage image = Images.nodes(1);
    private long lastId;

    @Test
    void aTopicThatDoesNotFitIsRejectedAndTheOthersOfItsRequestAreCreated() {
        // When
        var response = create(Images.topic("a", 400, 1), Images.topic("b", 400, 1), Images.topic("c", 10, 1));

        // Then
        assertThat(image.topicsByName()).containsOnlyKeys("a", "c");
        assertThat(response.topics().find("b").errorCode()).isEqualTo(Errors.POLICY_VIOLATION.code());
        assertThat(response.topics().find("b").errorMessage())
                .contains("Topic 'b'", "limit of 2.9 MiB", "chronik.memory.topics.percent=30", "node 1", "-Xmx");
        assertThat(rejected).containsExactly(MemoryKind.TOPICS);
    }

    @Test
    void deletingATopicOrRaisingTheSettingMakesRoom() {
        // Given
        create(Images.topic("a", 400, 1));

        // When
        image = image.apply(
                new Command.DeleteTopic(image.topic("a").orElseThrow().id()));
        create(Images.topic("b", 400, 1), Images.topic("c", 400, 1));
        set(ClusterImage.ALL_NODES, MemoryKind.TOPICS.setting(), "60");
        create(Images.topic("d", 400, 1));

        // Then
        assertThat(image.topicsByName()).containsOnlyKeys("b", "d");
    }

    @Test
    void theSmallestNodeCountsEvenWhenItIsFenced() {
        // Given
        image = Images.nodes(3);
        set(node(2), MemoryLimits.NODE_HEAP, "2000000");
        image = image.apply(new Command.FenceNode(2, 2));

        // When
        var response = create(Images.topic("a", 400, 2));

        // Then
        assertThat(response.topics().find("a").errorMessage()).contains("1.9 MiB heap of node 2");
    }

    @Test
    void replicasCountOnTheNodesThatHaveThem() {
        // Given
        image = Images.nodes(3);

        // When
        create(Images.topic("thrice", 900, 3), Images.topic("once", 900, 1));

        // Then
        assertThat(image.topicsByName()).containsOnlyKeys("once");
    }

    @Test
    void farOverTheLimitCoordinatorTopicsAreCreatedAndTopicsAreConfigured() {
        // Given
        image = Images.withTopic(image, "orders", 5_000, 1);

        // When
        create(
                Images.topic("__consumer_offsets", 50, 1),
                Images.topic("__transaction_state", 5_000, 1),
                Images.topic("a", 1, 1));
        Errors configured = set(ORDERS, "retention.ms", "1000");

        // Then
        assertThat(image.topicsByName()).containsOnlyKeys("orders", "__consumer_offsets");
        assertThat(configured).isEqualTo(Errors.NONE);
    }

    @Test
    void aTopicDoesNotGrowBeyondTheLimit() {
        // Given
        create(Images.topic("orders", 400, 1));
        CreatePartitionsRequestData request = new CreatePartitionsRequestData();
        request.topics()
                .add(new CreatePartitionsRequestData.CreatePartitionsTopic()
                        .setName("orders")
                        .setCount(800)
                        .setAssignments(null));

        // When
        var decision =
                CreatePartitions.decide(request, image, PartitionMutationQuota.NONE, Images.SETTINGS.with(limits));

        // Then
        assertThat(decision.commands()).isEmpty();
        assertThat(decision.reply().results().getFirst().errorCode()).isEqualTo(Errors.POLICY_VIOLATION.code());
    }

    @Test
    void replicasDoNotMoveToANodeThatIsFull() {
        // Given: 400 replicas on each node.
        image = Images.withTopic(Images.nodes(2), "orders", 800, 1);
        var topic = new AlterPartitionReassignmentsRequestData.ReassignableTopic().setName("orders");
        for (int index = 0; index < 800; index++) {
            topic.partitions()
                    .add(new AlterPartitionReassignmentsRequestData.ReassignablePartition()
                            .setPartitionIndex(index)
                            .setReplicas(List.of(1)));
        }

        // When
        var moves = AlterReassignments.decide(
                new AlterPartitionReassignmentsRequestData().setTopics(List.of(topic)), image, limits);
        Errors drain = set(node(2), "chronik.node.drain", "true");

        // Then
        assertThat(moves.commands()).hasSizeBetween(50, 200);
        assertThat(MetadataCosts.usedBytes(MemoryKind.TOPICS, Images.applied(image, moves)))
                .isLessThanOrEqualTo(limits.of(MemoryKind.TOPICS, image).bytes());
        assertThat(drain).isEqualTo(Errors.POLICY_VIOLATION);
    }

    @Test
    void whenConfigsAreFullATopicStillTakesASmallOneAndNodesTakeAny() {
        // Given
        create(Images.topic("orders", 1, 1));
        for (int i = 0; i < 200; i++)
            set(new ConfigResource(ConfigResource.Type.GROUP, "g" + i), "consumer.session.timeout.ms", "50000");

        // When
        Errors large = set(
                ORDERS,
                "leader.replication.throttled.replicas",
                IntStream.range(0, 900).mapToObj(i -> i + ":1").collect(Collectors.joining(",")));
        Errors small = set(ORDERS, "retention.ms", "1000");
        Errors raised = set(ClusterImage.ALL_NODES, MemoryKind.CONFIGS.setting(), "6");

        // Then
        assertThat(image.configs()).hasSizeBetween(50, 100);
        assertThat(List.of(large, small, raised)).containsExactly(Errors.POLICY_VIOLATION, Errors.NONE, Errors.NONE);
    }

    @Test
    void aclsCountByTheirLength() {
        // Given
        MetadataAdmission admission = new MetadataAdmission(image, limits);

        // When
        admission.admitSecurity(acls(100, "short"));
        Throwable tooLong = catchThrowable(() -> admission.admitSecurity(acls(10, "x".repeat(30_000))));

        // Then
        assertThat(tooLong)
                .isInstanceOf(PolicyViolationException.class)
                .hasMessageContaining("chronik.memory.acls.percent");
    }

    @Test
    void theCatalogHasTheDefaultOfEveryLimit() {
        for (MemoryKind kind : MemoryKind.values()) {
            String documented = Images.CATALOG
                    .find(ConfigResource.Type.BROKER, kind.setting())
                    .orElseThrow()
                    .defaultValue();
            assertThat(Double.valueOf(String.valueOf(documented))).isEqualTo(kind.defaultPercent());
        }
    }

    private static List<Command> acls(int count, String prefix) {
        var entry = new AccessControlEntry("User:ann", "*", AclOperation.READ, AclPermissionType.ALLOW);
        return List.of(new SecurityCommand.AddAcls(IntStream.range(0, count)
                .mapToObj(i ->
                        new AclBinding(new ResourcePattern(ResourceType.TOPIC, prefix + i, PatternType.LITERAL), entry))
                .toList()));
    }

    private CreateTopicsResponseData create(CreateTopicsRequestData.CreatableTopic... topics) {
        CreateTopicsRequestData request = new CreateTopicsRequestData();
        for (var topic : topics) request.topics().add(topic);
        var decision = CreateTopics.decide(
                request, image, settings, Images.CATALOG, _ -> new Uuid(++lastId, 99), PartitionMutationQuota.NONE);
        image = Images.applied(image, decision);
        return decision.reply();
    }

    private Errors set(ConfigResource resource, String name, String value) {
        var changed = new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                .setResourceType(resource.type().id())
                .setResourceName(resource.name());
        changed.configs()
                .add(new IncrementalAlterConfigsRequestData.AlterableConfig()
                        .setName(name)
                        .setValue(value));
        var request = new IncrementalAlterConfigsRequestData();
        request.resources().add(changed);
        var decision = AlterConfigs.decide(AlterConfigs.INCREMENTAL, request, image, settings, Images.CATALOG);
        image = Images.applied(image, decision);
        return Errors.forCode(decision.reply().responses().getFirst().errorCode());
    }

    private static ConfigResource node(int id) {
        return new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(id));
    }
}
