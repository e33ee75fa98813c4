package io.chronik.queues.state;

import static java.util.Objects.requireNonNull;

import io.chronik.coordinators.CoordinatorLog;
import io.chronik.coordinators.CoordinatorShards;
import io.chronik.coordinators.RuntimeThreads;
import io.chronik.coordinators.ShardPorts;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.recovery.Losses;
import io.chronik.net.response.ErrorResponses;
import io.chronik.partitions.coordinator.Coordinators;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.common.runtime.CoordinatorOperationExceptionHelper;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRecord;
import org.apache.kafka.coordinator.common.runtime.CoordinatorResult;
import org.apache.kafka.coordinator.common.runtime.CoordinatorRuntime;
import org.apache.kafka.coordinator.share.ShareCoordinatorConfig;
import org.apache.kafka.coordinator.share.ShareCoordinatorRecordSerde;
import org.apache.kafka.coordinator.share.metrics.ShareCoordinatorMetrics;
import org.apache.kafka.coordinator.share.metrics.ShareCoordinatorRuntimeMetrics;
import org.apache.kafka.server.share.SharePartitionKey;
import org.apache.kafka.server.util.timer.TimerTask;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// The share coordinator for one incarnation of the state topic: a [StateShard] for each partition that this node
/// leads, on Kafka's coordinator runtime. It also runs their [StatePruning]. Any thread.
final class StateShards implements CoordinatorShards {
    static final String NAME = "share-coordinator";

    private static final Logger LOG = LoggerFactory.getLogger(StateShards.class);

    private final StateService.Context node;
    private final ShardPorts ports;
    private final CoordinatorSettings settings;
    private final CoordinatorRuntime<StateShard, CoordinatorRecord> runtime;
    /// Keyed by partition. It outlives a shard that the runtime loads again within a leader epoch.
    private final Map<Integer, CallOrder> orders = new ConcurrentHashMap<>();
    private volatile int cachedBufferBytes;
    private volatile Losses losses = Losses.NONE;

    StateShards(StateService.Context node, ShardPorts ports, CoordinatorSettings settings, RuntimeThreads threads) {
        this.node = node;
        this.ports = ports;
        this.settings = settings;
        this.runtime = runtime(threads);
        every(settings.library().shareCoordinatorTopicPruneIntervalMs(), this::sweep);
        every(StatePruning.DISK_CHECK_MS, this::pruneForSpace);
    }

    private CoordinatorRuntime<StateShard, CoordinatorRecord> runtime(RuntimeThreads threads) {
        ShareCoordinatorConfig config = settings.library();
        Metrics registry = new Metrics(ports.time());
        ShareCoordinatorMetrics metrics = new ShareCoordinatorMetrics(registry);
        return threads.runtime(
                        NAME,
                        ports,
                        new ShareCoordinatorRecordSerde(),
                        config.shareCoordinatorLoadBufferSize(),
                        new ShareCoordinatorRuntimeMetrics(registry),
                        (partition, snapshots, _) ->
                                shard(partition, new StateRecords(config, snapshots, metrics, partition, ports.time())))
                .withWriteTimeout(Duration.ofMillis(config.shareCoordinatorWriteTimeoutMs()))
                .withCoordinatorMetrics(metrics)
                .withCompression(Compression.of(config.shareCoordinatorStateTopicCompressionType())
                        .build())
                .withAppendLingerMs(config.shareCoordinatorAppendLingerMs())
                .withCachedBufferMaxBytesSupplier(() -> cachedBufferBytes)
                .build();
    }

    private StateShard shard(TopicPartition partition, StateRecords states) {
        Runnable onGrown =
                () -> prune(partition, write(partition, shard -> shard.pruning().snapshotsBehind()));
        StatePruning pruning = new StatePruning(
                states, ports.time(), settings.library().shareCoordinatorColdPartitionSnapshotIntervalMs(), onGrown);
        CallOrder order = requireNonNull(orders.get(partition.partition()));
        return new StateShard(node, states, order, pruning, ports.time(), () -> rewind(partition));
    }

    /// The partition of the state topic that holds `key`.
    static int partitionFor(SharePartitionKey key, int partitionCount) {
        return Utils.abs(Coordinators.keyOf(key).hashCode()) % partitionCount;
    }

    /// Completes, on a coordinator thread, when all that the result shows is committed. A failure is in the result.
    <P, R> CompletableFuture<R> call(StateApi<?, P, R> api, SharePartitionKey key, P request) {
        TopicPartition partition = stateTopic(partitionFor(key, ports.partitionCount()));
        return schedule(partition, shard -> {
                    // The rest of the disk is for the snapshots without which nothing can be pruned.
                    if (api.equals(StateApi.WRITE) || api.equals(StateApi.INITIALIZE))
                        ports.log().requireRoom();
                    return api.operation().apply(shard, key, request);
                })
                .exceptionally(failure -> api.failure(key.partition(), errorOf(key, failure)));
    }

    private static ApiError errorOf(SharePartitionKey key, Throwable failure) {
        Throwable cause = ErrorResponses.causeOf(failure);
        if (cause instanceof RejectedExecutionException) return new ApiError(Errors.NOT_COORDINATOR);
        if (Errors.forException(cause) == Errors.MESSAGE_TOO_LARGE) return ApiError.fromThrowable(cause);
        return CoordinatorOperationExceptionHelper.handleOperationException(
                "share-state", key, cause, ApiError::new, LOG);
    }

    private <T> CompletableFuture<T> schedule(
            TopicPartition partition, Function<StateShard, CoordinatorResult<T, CoordinatorRecord>> operation) {
        try {
            return runtime.scheduleWriteOperation("share-state", partition, operation::apply);
        } catch (RuntimeException shutDown) {
            return CompletableFuture.failedFuture(shutDown);
        }
    }

    private void every(long intervalMs, Consumer<TopicPartition> task) {
        ports.timer().add(new TimerTask(intervalMs) {
            @Override
            public void run() {
                runtime.activeCoordinators().forEach(task);
                every(intervalMs, task);
            }
        });
    }

    private void pruneForSpace(TopicPartition partition) {
        try {
            CoordinatorLog.Bounds bounds = ports.log().bounds(partition);
            if (bounds.startOffset() == bounds.endOffset() || !ports.log().isShortOfSpace(partition)) return;
        } catch (ApiException notLeading) {
            return;
        }
        prune(partition, write(partition, shard -> shard.pruning().snapshotsForSpace()));
    }

    private void sweep(TopicPartition partition) {
        prune(
                partition,
                write(partition, StateShard::dropDeletedTopics)
                        .thenCompose(
                                _ -> write(partition, shard -> shard.pruning().coldSnapshots())));
    }

    /// A failure leaves it to the next load, or to the partition's leader.
    private void rewind(TopicPartition partition) {
        Losses known = losses;
        if (known.byTopic().isEmpty()) return;
        var _ = write(partition, shard -> shard.rewind(known));
    }

    private CompletableFuture<Void> write(
            TopicPartition partition, Function<StateShard, List<CoordinatorRecord>> records) {
        return schedule(partition, shard -> new CoordinatorResult<>(records.apply(shard), false));
    }

    /// An operation completes when the writes before it are committed, so no record is removed on the strength of a
    /// snapshot that could still be lost. A failure leaves the records to the next attempt.
    private void prune(TopicPartition partition, CompletableFuture<Void> snapshots) {
        var _ = snapshots
                .thenCompose(_ -> this.<Long>schedule(
                        partition,
                        shard -> new CoordinatorResult<>(
                                List.of(), shard.pruning().firstNeededOffset())))
                .thenCompose(offset -> offset > ports.log().bounds(partition).startOffset()
                        ? ports.log().deleteRecords(partition, offset)
                        : CompletableFuture.completedFuture(null))
                .exceptionally(failure -> {
                    boolean passing = ErrorResponses.causeOf(failure) instanceof RetriableException;
                    LOG.atLevel(passing ? Level.DEBUG : Level.WARN)
                            .addKeyValue("partition", partition)
                            .setCause(failure)
                            .log("The state of share groups was not pruned");
                    return null;
                });
    }

    @Override
    public void load(int partition, int leaderEpoch) {
        orders.put(partition, new CallOrder(leaderEpoch));
        runtime.scheduleLoadOperation(stateTopic(partition), leaderEpoch);
    }

    @Override
    public void unload(int partition) {
        orders.put(partition, new CallOrder(-1));
        runtime.scheduleUnloadOperation(stateTopic(partition), OptionalInt.empty());
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // An image shares what has not changed.
    public void onImage(ClusterImage image) {
        cachedBufferBytes = settings.cachedBufferBytes(image, node.nodeId());
        if (image.recovery().losses() == losses) return;
        losses = image.recovery().losses();
        runtime.activeCoordinators().forEach(this::rewind);
    }

    @Override
    public CompletableFuture<Void> whenIdle() {
        return RuntimeThreads.whenIdle(runtime);
    }

    @Override
    public void shutdown() {
        Utils.closeQuietly(runtime, NAME);
    }

    private static TopicPartition stateTopic(int partition) {
        return new TopicPartition(Topic.SHARE_GROUP_STATE_TOPIC_NAME, partition);
    }
}
