package io.chronik.partitions.repair;

import io.chronik.api.extension.ExtensionErrors;
import io.chronik.api.request.ApiHandler;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.read.OffsetOutOfRange;
import io.chronik.log.repair.Patch;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.segment.LogDamaged;
import io.chronik.metadata.ClusterImage;
import io.chronik.net.ClientRequest;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeClusterResponse;

/// Sends another replica the batches that it needs for a repair. Any open replica does, whatever its role. For a batch
/// that its heap cannot take, it responds like a release without repairs, so that the whole log is fetched instead.
public record RangeHandler(int nodeId, PartitionRegistry registry, Supplier<ClusterImage> image, Executor diskReaders)
        implements ApiHandler {
    static final int MAX_BYTES = 1 << 20;

    /// A response is copied five times on the heap.
    private static final long MAX_BATCH_BYTES = Runtime.getRuntime().maxMemory() / 16;

    @Override
    public void handle(ClientRequest request) {
        diskReaders.execute(request.guarded(() -> {
            RangeRequest range = ExtensionErrors.requestIn(
                    RangeRequest.EXTENSION, request.body().data());
            request.reply(new DescribeClusterResponse(
                    copy(range).map(RangeRequest.EXTENSION::response).orElseGet(DescribeClusterResponseData::new)));
        }));
    }

    private Optional<RangeCopy> copy(RangeRequest range) {
        ReadOnlyReplica partition = image.get()
                .topic(range.topicId())
                .flatMap(topic -> registry.readOnly(new TopicIdPartition(topic.id(), range.partition(), topic.name())))
                .orElseThrow(Errors.REPLICA_NOT_AVAILABLE::exception);
        PartitionView view = partition.view();
        try {
            Optional<RangeCopy> copy = copy(range, view);
            // Only a new leader epoch brings other records to the same offsets.
            if (partition.view().leaderEpoch() != view.leaderEpoch()) throw Errors.REPLICA_NOT_AVAILABLE.exception();
            // A replica outside the ISR would be taken to have no intact copy.
            if (copy.isEmpty() && !view.assignment().isr().contains(nodeId))
                throw Errors.REPLICA_NOT_AVAILABLE.exception();
            return copy;
        } catch (IOException | LogFailure | LogDamaged | OffsetOutOfRange failure) {
            throw new KafkaStorageException(failure.getMessage(), failure);
        }
    }

    private static Optional<RangeCopy> copy(RangeRequest range, PartitionView view) throws IOException {
        LogView log = view.log();
        long intact = Math.max(range.fromOffset(), log.startOffset());
        for (DamagedRange damaged : log.damage()) if (damaged.contains(intact)) intact = damaged.toOffset();
        if (range.fromOffset() >= log.endOffset()) intact = RangeCopy.NOWHERE;
        if (intact == range.fromOffset() && isTooLarge(log, intact)) return Optional.empty();
        ByteBuffer batches = intact == range.fromOffset()
                ? Patch.read(log, intact, range.toOffset(), MAX_BYTES).batches()
                : ByteBuffer.allocate(0);
        return Optional.of(new RangeCopy(
                view.localStart(),
                view.highWatermark(),
                intact,
                ReplicaMatch.certainEpochAt(log, range.proofOffset()),
                view.tiered(),
                range.wantsLevel() ? Optional.of(view.levelAfterRead()) : Optional.empty(),
                batches));
    }

    private static boolean isTooLarge(LogView log, long offset) {
        try (LogSlice first = log.read(offset, Long.MAX_VALUE, 0, true)) {
            return first.sizeBytes() > MAX_BATCH_BYTES;
        }
    }
}
