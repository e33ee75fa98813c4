package io.chronik.partitions.coordinator;

import io.chronik.base.Lane;
import io.chronik.coordinators.Coordinator;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.quorum.controller.MetadataService;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.CoordinatorNotAvailableException;

/// The internal topic of a coordinator, created when a client first needs it. Concurrent requests wait for the same
/// creation, so even a cluster's first FindCoordinator returns a coordinator that is ready. Any thread.
public final class CoordinatorTopic {

    private static final CompletableFuture<Void> READY = CompletableFuture.completedFuture(null);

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
        return new InternalTopicCreator(metadata, coordinator().topic())
                .ensureExists()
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
}
