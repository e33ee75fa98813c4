package io.chronik.partitions.coordinator;

import io.chronik.coordinators.CoordinatorLog;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.disk.DiskFull;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.LogDamaged;
import io.chronik.log.space.DiskSpace;
import io.chronik.log.space.Writer;
import io.chronik.metadata.ClusterImage;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.partitions.TopicSettingsSource;
import io.chronik.partitions.api.records.TransactionVerifier;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.replication.Assignment;
import io.chronik.replication.HighWatermarkListener;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReplicaRetention.DeleteRecordsResult;
import io.chronik.replication.append.CoordinatorAppendResult;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;
import org.apache.kafka.common.errors.ReplicaNotAvailableException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/// The [CoordinatorLog] on this node's replicas. In [#append], a coordinator thread waits for its turn on the
/// partition's lane. That wait is short, because nothing on a lane waits for an fsync.
public final class ReplicaCoordinatorLog implements CoordinatorLog {
    private final MetadataService metadata;
    private final PartitionRegistry registry;
    private final TopicSettingsSource settings;
    private final Executor workers;
    private final TransactionVerifier gate;

    /// One for each coordinator that is up, from before it reads its partition.
    private final Map<TopicPartition, Watch> watches = new ConcurrentHashMap<>();

    /// Keyed by topic. Asked for with every batch, and it takes a while to find out.
    private final Map<String, MessageLimit> messageLimits = new ConcurrentHashMap<>();

    private record MessageLimit(ClusterImage image, int bytes) {}

    public ReplicaCoordinatorLog(
            MetadataService metadata,
            PartitionRegistry registry,
            TopicSettingsSource settings,
            Executor workers,
            TransactionVerifier gate) {
        this.metadata = metadata;
        this.registry = registry;
        this.settings = settings;
        this.workers = workers;
        this.gate = gate;
    }

    @Override
    public long append(TopicPartition id, MemoryRecords records) {
        return append(id, (partition, leaderEpoch) -> partition.writer().appendAsCoordinator(records, leaderEpoch));
    }

    @Override
    public long appendMarker(TopicPartition id, MemoryRecords marker, int transactionVersion) {
        EndMarker end = EndMarker.of(marker);
        return append(
                id,
                (partition, leaderEpoch) ->
                        partition.writer().appendMarkerAsCoordinator(end, transactionVersion, leaderEpoch));
    }

    @Override
    public CompletableFuture<Void> admit(
            TopicPartition id, String transactionalId, long producerId, short producerEpoch, boolean adds) {
        CompletableFuture<Void> admitted = new CompletableFuture<>();
        Consumer<Errors> entry = error -> {
            if (error == Errors.NONE) admitted.complete(null);
            else admitted.completeExceptionally(error.exception());
        };
        gate.pass(
                new TransactionVerifier.Writer(transactionalId, producerId, producerEpoch),
                adds,
                Map.of(leading(id), entry));
        return admitted;
    }

    /// A write of the coordinator of a leader epoch.
    private interface Write {
        CoordinatorAppendResult to(Partition partition, int leaderEpoch);
    }

    private long append(TopicPartition id, Write write) {
        Watch coordinator = watches.get(id);
        if (coordinator == null) throw notLeader(id);
        Partition partition = coordinator.partition;
        CompletableFuture<CoordinatorAppendResult> appended = new CompletableFuture<>();
        partition.lane().execute(() -> {
            try {
                appended.complete(write.to(partition, coordinator.leaderEpoch));
            } catch (RuntimeException failure) {
                appended.completeExceptionally(failure);
                throw failure;
            }
        });
        return switch (appended.join()) {
            case CoordinatorAppendResult.Appended(long endOffset) -> endOffset;
            case CoordinatorAppendResult.NotLeader _ -> throw notLeader(id);
            case CoordinatorAppendResult.Failed(var error, var message) -> throw error.exception(message);
        };
    }

    @Override
    public void watch(TopicPartition id, HighWatermarkListener listener) {
        Partition partition = leading(id);
        Watch watch = new Watch(partition, partition.view().leaderEpoch(), listener);
        watches.put(id, watch);
        partition.lane().execute(() -> partition.addListener(watch));
    }

    @Override
    public void unwatch(TopicPartition id, HighWatermarkListener listener) {
        Watch watch = watches.get(id);
        if (watch == null || !watch.listener.equals(listener)) return;
        watches.remove(id, watch);
        watch.partition.lane().execute(() -> watch.partition.removeListener(watch));
    }

    /// Passes on the high watermarks of one leader epoch.
    private record Watch(Partition partition, int leaderEpoch, HighWatermarkListener listener)
            implements io.chronik.replication.HighWatermarkListener {
        @Override
        public void onChange(PartitionView view) {
            if (view.leading() && view.leaderEpoch() == leaderEpoch) listener.onHighWatermark(view.highWatermark());
        }
    }

    @Override
    public Bounds bounds(TopicPartition id) {
        PartitionView view = leading(id).view();
        LogView log = view.log();
        return new Bounds(log.startOffset(), view.highWatermark(), log.endOffset());
    }

    @Override
    public MemoryRecords read(TopicPartition id, long fromOffset, int maxBytes) {
        LogView log = leading(id).view().log();
        try (LogSlice slice = log.read(fromOffset, log.endOffset(), maxBytes, true)) {
            return MemoryRecords.readableRecords(slice.copy());
        } catch (LogDamaged damage) {
            throw damage.isRepairable() ? new ReplicaNotAvailableException(damage.getMessage(), damage) : damage;
        } catch (IOException failure) {
            throw new KafkaStorageException("cannot read " + id + " at " + fromOffset, failure);
        }
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // An image that is the same has the same settings.
    public int maxMessageSizeBytes(TopicPartition id) {
        ClusterImage image = metadata.image();
        MessageLimit known = messageLimits.get(id.topic());
        if (known == null || known.image != image) {
            int bytes = settings.logSettings(image, id.topic()).message().maxOwnBytes();
            known = new MessageLimit(image, bytes);
            messageLimits.put(id.topic(), known);
        }
        return known.bytes;
    }

    @Override
    public CompletableFuture<Void> deleteRecords(TopicPartition id, long offset) {
        Partition partition = leading(id);
        CompletableFuture<Void> done = new CompletableFuture<>();
        workers.execute(() -> partition.lane().execute(() -> {
            switch (partition.retention().deleteRecordsBefore(offset)) {
                case DeleteRecordsResult.Deleted _ -> {
                    registry.maintenance().rollIfPruned(partition);
                    done.complete(null);
                }
                case DeleteRecordsResult.NotLeader _, DeleteRecordsResult.ReadOnly _, DeleteRecordsResult.Tiered _ ->
                    done.completeExceptionally(notLeader(id));
                case DeleteRecordsResult.OutOfRange _ ->
                    done.completeExceptionally(new OffsetOutOfRangeException("offset " + offset + " of " + id));
                case DeleteRecordsResult.StorageFailed(var message) ->
                    done.completeExceptionally(new KafkaStorageException(message));
            }
        }));
        return done;
    }

    @Override
    public boolean isShortOfSpace(TopicPartition id) {
        DiskSpace space = registry.space();
        Assignment assignment = leading(id).view().assignment();
        return space.isFull()
                || assignment.replicas().stream()
                        .filter(node -> node != assignment.leader())
                        .flatMap(node -> registry.holds().disks().usageOf(node).stream())
                        .anyMatch(
                                disk -> disk.usableBytes() < space.limits(disk).floorBytes(Writer.BACKGROUND));
    }

    @Override
    public void requireRoom() {
        try {
            registry.space().take(Writer.INTERNAL, 1);
        } catch (DiskFull full) {
            throw new KafkaStorageException(full.getMessage());
        }
    }

    private Partition leading(TopicPartition id) {
        ClusterImage image = metadata.image();
        Optional<Partition> partition = image.topic(id.topic())
                .flatMap(topic -> registry.find(new TopicIdPartition(topic.id(), id.partition(), topic.name())))
                .filter(replica -> replica.view().leading());
        return partition.orElseThrow(() -> notLeader(id));
    }

    private static NotLeaderOrFollowerException notLeader(TopicPartition id) {
        return new NotLeaderOrFollowerException("this node does not lead " + id);
    }
}
