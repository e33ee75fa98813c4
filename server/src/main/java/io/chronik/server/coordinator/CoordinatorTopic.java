package io.chronik.server.coordinator;

import io.chronik.base.Lane;
import io.chronik.coordinators.Coordinator;
import io.chronik.coordinators.InternalTopic;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.server.controller.ControllerRequests;
import io.chronik.server.controller.MetadataService;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.CoordinatorNotAvailableException;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The internal topic of a coordinator, created when a client first needs it. Concurrent requests wait for the same
/// creation, so even a cluster's first FindCoordinator returns a coordinator that is ready. Any thread.
public final class CoordinatorTopic {
    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorTopic.class);
    private static final CompletableFuture<Void> READY = CompletableFuture.completedFuture(null);
    private static final int CREATE_TIMEOUT_MS = 15_000;

    /// How long a request may wait for partitions to load before it is told that they are loading.
    private static final long LOAD_PATIENCE_MS = 8_000;

    private final MetadataService metadata;
    private final LazyCoordinator lazy;
    private final String name;
    private final int nodeId;
    private final Lane lane;

    /// The current or latest creation and load of the topic. Guarded by this.
    private CompletableFuture<Void> preparation = READY;

    /// `lane` is for timers.
    CoordinatorTopic(MetadataService metadata, LazyCoordinator coordinator, int nodeId, Lane lane) {
        this.metadata = metadata;
        this.lazy = coordinator;
        this.name = coordinator.topicName();
        this.nodeId = nodeId;
        this.lane = lane;
    }

    private Coordinator<?> coordinator() {
        return lazy.get();
    }

    private RequiredMetadataVersion requiredVersion() {
        return new RequiredMetadataVersion(metadata, coordinator().topic().level(), name);
    }

    public Optional<TopicImage> image() {
        return metadata.image().topic(name);
    }

    /// The node that leads the partition of `key`, or [PartitionImage#NO_LEADER].
    public int leaderFor(String key) {
        return stateFor(key).map(PartitionImage::leader).orElse(PartitionImage.NO_LEADER);
    }

    /// The partition of `key`, unless it is not there yet.
    public Optional<PartitionImage> stateFor(String key) {
        List<PartitionImage> partitions = image().map(TopicImage::partitions).orElse(List.of());
        int partition = coordinator().started() ? coordinator().partitionFor(key) : Integer.MAX_VALUE;
        return partition < partitions.size() ? Optional.of(partitions.get(partition)) : Optional.empty();
    }

    /// The partition of `key`. Throws `CoordinatorNotAvailableException` while the topic does not exist.
    public TopicPartition partitionOf(String key) {
        return new TopicPartition(name, coordinator().partitionFor(key));
    }

    /// Completes when the topic exists and this node's partitions of it are loaded, or have taken too long to load.
    /// Fails with COORDINATOR_NOT_AVAILABLE if the topic cannot be created, or a node is too old for it. In normal
    /// operation the future is already complete.
    public CompletableFuture<Void> ready() {
        if (requiredVersion().isInForce()
                && image().filter(topic -> coordinator().started(topic.id())).isPresent()) return READY;
        synchronized (this) {
            if (preparation.isDone()) preparation = prepare();
            return preparation;
        }
    }

    private CompletableFuture<Void> prepare() {
        return requiredVersion()
                .raise()
                .thenCompose(_ -> image().isPresent() ? READY : create())
                .thenCompose(_ -> patiently(started().thenCompose(_ -> loaded())));
    }

    /// The topic may be deleted and made again meanwhile, any number of times.
    private CompletableFuture<Void> started() {
        Optional<Uuid> topicId = image().map(TopicImage::id);
        if (topicId.isEmpty()) {
            return CompletableFuture.failedFuture(new CoordinatorNotAvailableException(name + " was deleted"));
        }
        CompletableFuture<Void> started = coordinator().whenStarted(topicId.get());
        return coordinator().started(topicId.get()) ? READY : started.thenCompose(_ -> started());
    }

    private CompletableFuture<Void> patiently(CompletableFuture<Void> load) {
        Lane.Timer patience = lane.after(LOAD_PATIENCE_MS, () -> load.complete(null));
        return load.whenComplete((_, _) -> patience.cancel());
    }

    private CompletableFuture<Void> loaded() {
        List<PartitionImage> partitions = image().map(TopicImage::partitions).orElse(List.of());
        CompletableFuture<Void> loaded = READY;
        for (int partition = 0; partition < partitions.size(); partition++) {
            if (partitions.get(partition).leader() != nodeId) continue;
            loaded = loaded.thenCombine(coordinator().whenLoaded(partition), (_, _) -> null);
        }
        return loaded;
    }

    private CompletableFuture<Void> create() {
        return metadata.submit(ControllerRequests.CREATE_TOPICS, creation()).handle((response, failure) -> {
            Errors error =
                    failure == null ? resultOf(response) : Errors.forException(CoordinatorRequest.causeOf(failure));
            if (error == Errors.NONE || error == Errors.TOPIC_ALREADY_EXISTS) return null;
            LOG.atWarn()
                    .addKeyValue("topic", name)
                    .addKeyValue("error", error)
                    .log("A coordinator's topic could not be created");
            throw new CoordinatorNotAvailableException(name + " could not be created: " + error);
        });
    }

    private Errors resultOf(CreateTopicsResponseData response) {
        CreatableTopicResult result = response.topics().find(name);
        return result == null ? Errors.UNKNOWN_SERVER_ERROR : Errors.forCode(result.errorCode());
    }

    private CreateTopicsRequestData creation() {
        InternalTopic topic = coordinator().topic();
        int nodeCount = Math.max(1, (int) metadata.image().nodes().values().stream()
                .filter(node -> !node.fenced())
                .count()); // The controller places replicas on these only, and adds more when there are.
        CreatableTopic created = new CreatableTopic()
                .setName(name)
                .setNumPartitions(topic.partitionCount())
                .setReplicationFactor((short) Math.min(topic.replicationFactor(), nodeCount));
        topic.configs()
                .forEach((key, value) -> created.configs()
                        .add(new CreatableTopicConfig().setName(key).setValue(value)));
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(CREATE_TIMEOUT_MS);
        request.topics().add(created);
        return request;
    }
}
