package io.chronik.groups.coordinator;

import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.coordinators.Coordinator;
import io.chronik.coordinators.CoordinatorLog;
import io.chronik.coordinators.CoordinatorThreads;
import io.chronik.coordinators.InMemoryCoordinatorLog;
import io.chronik.harness.Deadline;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.pcollections.HashTreePMap;

/// A node of one for tests: real groups on a log in memory, with an image that tests change.
final class GroupNode implements AutoCloseable {
    static final int PARTITIONS = 4;

    final InMemoryCoordinatorLog log;
    final Groups groups;
    final Coordinator<?> coordinator;
    ClusterImage image = ClusterImage.EMPTY;

    /// What the next `__consumer_offsets` is called, or the present one.
    Uuid offsetsTopicId = Uuid.randomUuid();

    GroupNode() {
        this(new InMemoryCoordinatorLog(), Map.of());
    }

    GroupNode(InMemoryCoordinatorLog log, Map<String, String> properties) {
        this(log, UnrestrictedGroups.on(1, settings(properties), log));
    }

    GroupNode(InMemoryCoordinatorLog log, Map<String, String> properties, VirtualTime time) {
        this(log, properties, time, MemoryPool.unlimited(MemoryKind.GROUPS));
    }

    GroupNode(InMemoryCoordinatorLog log, Map<String, String> properties, VirtualTime time, MemoryPool memory) {
        this(log, groups(log, properties, CoordinatorThreads.of("group", time, () -> time), memory));
    }

    /// Metadata is worked out on `metadataThread`.
    static GroupNode on(ExecutorService metadataThread) {
        InMemoryCoordinatorLog log = new InMemoryCoordinatorLog();
        CoordinatorThreads own = CoordinatorThreads.of("group");
        return new GroupNode(
                log,
                groups(
                        log,
                        Map.of(),
                        new CoordinatorThreads(own.time(), own.timers(), own.loads(), metadataThread, 0),
                        MemoryPool.unlimited(MemoryKind.GROUPS)));
    }

    static Groups groups(
            CoordinatorLog log, Map<String, String> properties, CoordinatorThreads threads, MemoryPool memory) {
        GroupSettings settings = settings(properties);
        return new Groups(
                settings,
                log,
                threads,
                ports -> KafkaGroupCoordinator.on(
                        ports, 1, settings, Optional.empty(), memory, new InMemoryShareStates().ports()));
    }

    static GroupSettings settings(Map<String, String> properties) {
        Map<String, String> settings = new HashMap<>(Map.of("group.initial.rebalance.delay.ms", "0"));
        settings.putAll(properties);
        return GroupSettings.of(settings);
    }

    GroupNode(InMemoryCoordinatorLog log, Groups groups) {
        this.log = log;
        this.groups = groups;
        this.coordinator = groups.coordinator();
    }

    GroupNode started() {
        addTopic(Topic.GROUP_METADATA_TOPIC_NAME, PARTITIONS);
        electAll();
        return this;
    }

    void electAll() {
        for (int partition = 0; partition < PARTITIONS; partition++) elect(partition, 0);
        for (int partition = 0; partition < PARTITIONS; partition++) await(coordinator.whenLoaded(partition));
    }

    TopicImage addTopic(String name, int partitionCount) {
        List<PartitionImage> partitions = new ArrayList<>();
        for (int partition = 0; partition < partitionCount; partition++) {
            partitions.add(new PartitionImage(List.of(1), List.of(1), 1, 0, 0));
        }
        Uuid id = name.equals(Topic.GROUP_METADATA_TOPIC_NAME) ? offsetsTopicId : Uuid.randomUuid();
        TopicImage topic = new TopicImage(name, id, List.copyOf(partitions));
        publish(withTopic(image, topic));
        return topic;
    }

    void removeTopic(TopicImage topic) {
        if (topic.id().equals(offsetsTopicId)) offsetsTopicId = Uuid.randomUuid();
        publish(new ClusterImage(
                image.appliedIndex() + 1,
                image.topicsByName().minus(topic.name()),
                image.topicsById().minus(topic.id()),
                image.nodes(),
                image.configs(),
                0));
    }

    /// As a node sees it: the replicas go, then the image is told.
    void deleteOffsetsTopic() {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            log.delete(offsets(partition));
            coordinator.onResignation(partition, OptionalInt.empty());
        }
        removeTopic(image.topic(Topic.GROUP_METADATA_TOPIC_NAME).orElseThrow());
    }

    void configure(ConfigResource resource, Map<String, String> settings) {
        publish(new ClusterImage(
                image.appliedIndex() + 1,
                image.topicsByName(),
                image.topicsById(),
                image.nodes(),
                image.configs().plus(resource, HashTreePMap.from(settings)),
                0));
    }

    static ClusterImage withTopic(ClusterImage image, TopicImage topic) {
        return new ClusterImage(
                image.appliedIndex() + 1,
                image.topicsByName().plus(topic.name(), topic),
                image.topicsById().plus(topic.id(), topic),
                image.nodes(),
                image.configs(),
                0);
    }

    void publish(ClusterImage next) {
        ClusterImage before = image;
        image = next;
        next.topic(Topic.GROUP_METADATA_TOPIC_NAME).ifPresent(offsets -> offsetsTopicId = offsets.id());
        coordinator.onImage(ImageDelta.whole(before, next));
    }

    void elect(int partition, int leaderEpoch) {
        log.lead(offsets(partition), leaderEpoch);
        coordinator.onElection(offsetsTopicId, partition, leaderEpoch);
    }

    void resign(int partition, int leaderEpoch) {
        log.resign(offsets(partition));
        coordinator.onResignation(partition, OptionalInt.of(leaderEpoch));
    }

    static TopicPartition offsets(int partition) {
        return new TopicPartition(Topic.GROUP_METADATA_TOPIC_NAME, partition);
    }

    /// Commits as a simple consumer: no member, no generation.
    CompletableFuture<OffsetCommitResponseData> commit(String group, String topic, long offset) {
        return commit(group, topic, offset, "");
    }

    CompletableFuture<OffsetCommitResponseData> commit(String group, String topic, long offset, String metadata) {
        return groups.commitOffsets(
                context(ApiKeys.OFFSET_COMMIT),
                new OffsetCommitRequestData()
                        .setGroupId(group)
                        .setGenerationIdOrMemberEpoch(-1)
                        .setTopics(List.of(new OffsetCommitRequestData.OffsetCommitRequestTopic()
                                .setName(topic)
                                .setPartitions(List.of(new OffsetCommitRequestData.OffsetCommitRequestPartition()
                                        .setPartitionIndex(0)
                                        .setCommittedOffset(offset)
                                        .setCommittedMetadata(metadata))))));
    }

    static Errors errorOf(OffsetCommitResponseData response) {
        return Errors.forCode(
                response.topics().getFirst().partitions().getFirst().errorCode());
    }

    long committed(String group, String topic) {
        List<OffsetFetchResponseTopics> topics = await(groups.fetchOffsets(
                        context(ApiKeys.OFFSET_FETCH),
                        new OffsetFetchRequestGroup()
                                .setGroupId(group)
                                .setTopics(List.of(new OffsetFetchRequestTopics()
                                        .setName(topic)
                                        .setPartitionIndexes(List.of(0)))),
                        false))
                .topics();
        return topics.getFirst().partitions().getFirst().committedOffset();
    }

    static AuthorizableRequestContext context(ApiKeys api) {
        return context(new RequestHeader(api, api.latestVersion(), "test", 1));
    }

    static AuthorizableRequestContext context(RequestHeader header) {
        return new RequestContext(
                header,
                "1",
                InetAddress.getLoopbackAddress(),
                KafkaPrincipal.ANONYMOUS,
                ListenerName.forSecurityProtocol(SecurityProtocol.PLAINTEXT),
                SecurityProtocol.PLAINTEXT,
                ClientInformation.EMPTY,
                false);
    }

    static <T> T await(CompletableFuture<T> future) {
        return future.orTimeout(Deadline.ms(), TimeUnit.MILLISECONDS).join();
    }

    @Override
    public void close() {
        coordinator.close();
    }
}
