package io.chronik.partitions.api.records;

import io.chronik.api.records.HoldSource;
import io.chronik.api.request.ApiHandler;
import io.chronik.api.request.AsyncResponses;
import io.chronik.api.request.ErrorMapping;
import io.chronik.base.Lane;
import io.chronik.log.config.LogSettings;
import io.chronik.metadata.InternalTopics;
import io.chronik.net.ClientRequest;
import io.chronik.partitions.PartitionMaintenance;
import io.chronik.partitions.RemoteStorage;
import io.chronik.partitions.TopicSettingsSource;
import io.chronik.partitions.holds.Holds;
import io.chronik.replication.HighWatermarkListener;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReplicaRetention.DeleteRecordsResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsPartition;
import org.apache.kafka.common.message.DeleteRecordsRequestData.DeleteRecordsTopic;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsPartitionResult;
import org.apache.kafka.common.message.DeleteRecordsResponseData.DeleteRecordsTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DeleteRecordsRequest;
import org.apache.kafka.common.requests.DeleteRecordsResponse;
import org.jspecify.annotations.Nullable;

/// DeleteRecords: advances log start offsets, and responds when the whole ISR has advanced them, so that deleted
/// records cannot reappear under another leader. It runs on a worker because it syncs to disk.
public record DeleteRecordsHandler(
        PartitionLookup lookup, TopicSettingsSource settings, Holds holds, RemoteStorage remote, Executor workers)
        implements ApiHandler {
    @Override
    public void handle(ClientRequest request) {
        DeleteRecordsRequest body = (DeleteRecordsRequest) request.body();
        DeleteRecordsResponseData data = new DeleteRecordsResponseData();
        List<CompletableFuture<Void>> pending = new ArrayList<>();
        Map<String, Map<Integer, DeleteRecordsPartition>> requested = new LinkedHashMap<>();
        for (DeleteRecordsTopic topic : body.data().topics()) {
            Map<Integer, DeleteRecordsPartition> partitions =
                    requested.computeIfAbsent(topic.name(), _ -> new LinkedHashMap<>());
            // For a repeated partition the last entry wins, because each deletion costs an fsync.
            for (DeleteRecordsPartition partition : topic.partitions())
                partitions.put(partition.partitionIndex(), partition);
        }
        requested.forEach((name, partitions) -> {
            DeleteRecordsTopicResult result = new DeleteRecordsTopicResult().setName(name);
            data.topics().add(result);
            for (DeleteRecordsPartition partition : partitions.values()) {
                DeleteRecordsPartitionResult slot =
                        new DeleteRecordsPartitionResult().setPartitionIndex(partition.partitionIndex());
                result.partitions().add(slot);
                pending.add(delete(name, partition, body.data().timeoutMs(), slot));
            }
        });
        CompletableFuture<Void> all = CompletableFuture.allOf(pending.toArray(CompletableFuture[]::new));
        AsyncResponses.reply(request, all, _ -> new DeleteRecordsResponse(data));
    }

    private CompletableFuture<Void> delete(
            String topic, DeleteRecordsPartition requested, int timeoutMs, DeleteRecordsPartitionResult slot) {
        if (InternalTopics.contains(topic)) return failed(slot, Errors.INVALID_TOPIC_EXCEPTION);
        return switch (lookup.find(topic, Uuid.ZERO_UUID, requested.partitionIndex())) {
            case PartitionLookup.Found.Missing(Errors error) -> failed(slot, error);
            case PartitionLookup.Found.Local(Partition replica) -> {
                LogSettings effective = settings.logSettings(lookup.image(), topic);
                boolean compactedOnly = effective.compaction().enabled()
                        && !effective.retention().enabled();
                if (compactedOnly) yield failed(slot, Errors.POLICY_VIOLATION);
                CompletableFuture<Void> done = new CompletableFuture<>();
                long highWatermark = replica.view().highWatermark();
                long endOffset = requested.offset() == -1 ? highWatermark : Math.min(requested.offset(), highWatermark);
                var watched = holds.beforeRemoval(replica, endOffset, HoldSource.Cause.DELETE_RECORDS);
                var _ = watched.thenAcceptAsync(
                        afterwards -> replica.lane().execute(() -> {
                            switch (replica.retention()
                                    .deleteRecordsBefore(requested.offset() == -1 ? endOffset : requested.offset())) {
                                case DeleteRecordsResult.Deleted(long startOffset) -> {
                                    afterwards.run();
                                    new PendingDeletion(replica, startOffset, slot, done).start(timeoutMs);
                                }
                                case DeleteRecordsResult.Tiered(long offset) -> {
                                    var _ = deleteTiered(replica, offset, timeoutMs, slot)
                                            .thenRun(afterwards)
                                            .thenRun(() -> done.complete(null));
                                }
                                case DeleteRecordsResult result -> {
                                    fail(slot, errorOf(result));
                                    done.complete(null);
                                }
                            }
                        }),
                        workers);
                yield done;
            }
        };
    }

    /// Every later leader has the start offset from the metadata, so there is no need to wait for the followers.
    private CompletableFuture<Void> deleteTiered(
            Partition replica, long offset, int timeoutMs, DeleteRecordsPartitionResult slot) {
        CompletableFuture<Long> committed =
                remote.deleteRecords(replica.tiering(), offset).copy();
        Lane.Timer timer = replica.lane()
                .after(
                        Math.max(0, timeoutMs),
                        () -> committed.completeExceptionally(Errors.REQUEST_TIMED_OUT.exception()));
        return committed.handleAsync(
                (startOffset, failure) -> {
                    timer.cancel();
                    if (failure != null) fail(slot, ErrorMapping.of(failure));
                    else {
                        slot.setLowWatermark(startOffset);
                        PartitionMaintenance.deleteOldSegments(replica, startOffset);
                    }
                    return null;
                },
                workers);
    }

    private static CompletableFuture<Void> failed(DeleteRecordsPartitionResult slot, Errors error) {
        fail(slot, error);
        return CompletableFuture.completedFuture(null);
    }

    private static void fail(DeleteRecordsPartitionResult slot, Errors error) {
        slot.setErrorCode(error.code()).setLowWatermark(DeleteRecordsResponse.INVALID_LOW_WATERMARK);
    }

    private static Errors errorOf(DeleteRecordsResult result) {
        return switch (result) {
            case DeleteRecordsResult.Deleted _, DeleteRecordsResult.Tiered _ -> Errors.NONE;
            case DeleteRecordsResult.OutOfRange _ -> Errors.OFFSET_OUT_OF_RANGE;
            case DeleteRecordsResult.NotLeader _ -> Errors.NOT_LEADER_OR_FOLLOWER;
            case DeleteRecordsResult.ReadOnly _ -> Errors.POLICY_VIOLATION;
            case DeleteRecordsResult.StorageFailed _ -> Errors.KAFKA_STORAGE_ERROR;
        };
    }

    /// Waits for the followers of one partition to delete. Runs on the partition's lane.
    private static final class PendingDeletion implements HighWatermarkListener {
        private final Partition partition;
        private final long startOffset;
        private final DeleteRecordsPartitionResult slot;
        private final CompletableFuture<Void> done;
        private Lane.@Nullable Timer timer;

        PendingDeletion(
                Partition partition,
                long startOffset,
                DeleteRecordsPartitionResult slot,
                CompletableFuture<Void> done) {
            this.partition = partition;
            this.startOffset = startOffset;
            this.slot = slot;
            this.done = done;
        }

        void start(int timeoutMs) {
            partition.addListener(this);
            if (done.isDone()) return;
            timer = partition.lane().after(Math.max(0, timeoutMs), () -> {
                if (done.isDone()) return;
                fail(slot, Errors.REQUEST_TIMED_OUT);
                finish();
            });
        }

        @Override
        public void onChange(PartitionView view) {
            if (done.isDone()) return;
            long lowWatermark = partition.retention().lowWatermark();
            if (!view.leading()) fail(slot, Errors.NOT_LEADER_OR_FOLLOWER);
            else if (lowWatermark < startOffset) return;
            else slot.setLowWatermark(lowWatermark);
            finish();
        }

        private void finish() {
            if (timer != null) timer.cancel();
            partition.removeListener(this);
            done.complete(null);
        }
    }
}
