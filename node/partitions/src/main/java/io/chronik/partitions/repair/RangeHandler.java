package io.chronik.partitions.repair;

import io.chronik.api.extension.ExtensionErrors;
import io.chronik.api.request.ApiHandler;
import io.chronik.log.disk.LogFailure;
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
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeClusterResponse;

/// Sends another replica the batches that it needs for a repair. Any open replica does, whatever its role.
public record RangeHandler(PartitionRegistry registry, Supplier<ClusterImage> image, Executor diskReaders)
        implements ApiHandler {
    static final int MAX_BYTES = 1 << 20;

    @Override
    public void handle(ClientRequest request) {
        diskReaders.execute(request.guarded(() -> {
            RangeRequest range = ExtensionErrors.requestIn(
                    RangeRequest.EXTENSION, request.body().data());
            request.reply(new DescribeClusterResponse(RangeRequest.EXTENSION.response(copy(range))));
        }));
    }

    private RangeCopy copy(RangeRequest range) {
        ReadOnlyReplica partition = image.get()
                .topic(range.topicId())
                .flatMap(topic -> registry.readOnly(new TopicIdPartition(topic.id(), range.partition(), topic.name())))
                .orElseThrow(Errors.REPLICA_NOT_AVAILABLE::exception);
        PartitionView view = partition.view();
        try {
            RangeCopy copy = copy(range, view);
            // Only a new leader epoch brings other records to the same offsets.
            if (partition.view().leaderEpoch() != view.leaderEpoch()) throw Errors.REPLICA_NOT_AVAILABLE.exception();
            return copy;
        } catch (IOException | LogFailure | LogDamaged | OffsetOutOfRange failure) {
            throw new KafkaStorageException(failure.getMessage(), failure);
        }
    }

    private static RangeCopy copy(RangeRequest range, PartitionView view) throws IOException {
        LogView log = view.log();
        long intact = Math.max(range.fromOffset(), log.startOffset());
        for (DamagedRange damaged : log.damage()) if (damaged.contains(intact)) intact = damaged.toOffset();
        if (range.fromOffset() >= log.endOffset()) intact = RangeCopy.NOWHERE;
        ByteBuffer batches = intact == range.fromOffset()
                ? Patch.read(log, intact, range.toOffset(), MAX_BYTES).batches()
                : ByteBuffer.allocate(0);
        return new RangeCopy(
                view.localStart(),
                view.highWatermark(),
                intact,
                ReplicaMatch.certainEpochAt(log, range.proofOffset()),
                view.tiered(),
                range.wantsLevel() ? Optional.of(view.levelAfterRead()) : Optional.empty(),
                batches);
    }
}
