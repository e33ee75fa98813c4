package io.chronik.transactions.api;

import io.chronik.base.Lane;
import io.chronik.metadata.NodeImage;
import io.chronik.quorum.controller.ControllerRequests;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.transactions.coordinator.ProducerIds;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.AllocateProducerIdsRequestData;
import org.apache.kafka.common.message.AllocateProducerIdsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// Allocates producer ids from a block that the controller gave this node, and requests the next block when it runs
/// out. The rest of a block is skipped after a restart.
final class ProducerIdBlock implements ProducerIds {
    private static final int MAX_WAITING = 10_000;

    private final int nodeId;
    private final MetadataService metadata;
    private final Lane lane;
    private final Queue<CompletableFuture<Long>> waiting = new ArrayDeque<>();
    private long nextId;
    private long endId;
    private boolean allocating;

    /// `lane` owns the block.
    ProducerIdBlock(int nodeId, MetadataService metadata, Lane lane) {
        this.nodeId = nodeId;
        this.metadata = metadata;
        this.lane = lane;
    }

    /// Fails with COORDINATOR_LOAD_IN_PROGRESS while the controller can't be asked: every client comes again then.
    @Override
    public CompletableFuture<Long> next() {
        CompletableFuture<Long> id = new CompletableFuture<>();
        lane.execute(() -> give(id));
        return id;
    }

    private void give(CompletableFuture<Long> id) {
        if (nextId < endId) {
            id.complete(nextId++);
            return;
        }
        if (waiting.size() >= MAX_WAITING) {
            id.completeExceptionally(Errors.COORDINATOR_LOAD_IN_PROGRESS.exception());
            return;
        }
        waiting.add(id);
        if (allocating) return;
        allocating = true;
        var _ = allocate().whenComplete((block, failure) -> lane.execute(() -> onAllocated(block, failure)));
    }

    private CompletableFuture<AllocateProducerIdsResponseData> allocate() {
        try {
            long epoch = metadata.image().node(nodeId).map(NodeImage::epoch).orElse(-1L);
            return metadata.submit(
                    ControllerRequests.ALLOCATE_PRODUCER_IDS,
                    new AllocateProducerIdsRequestData().setBrokerId(nodeId).setBrokerEpoch(epoch));
        } catch (RuntimeException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    private void onAllocated(AllocateProducerIdsResponseData block, @Nullable Throwable failure) {
        allocating = false;
        if (failure != null || block.errorCode() != Errors.NONE.code()) {
            for (CompletableFuture<Long> each = waiting.poll(); each != null; each = waiting.poll()) {
                each.completeExceptionally(Errors.COORDINATOR_LOAD_IN_PROGRESS.exception());
            }
            return;
        }
        nextId = block.producerIdStart();
        endId = block.producerIdStart() + block.producerIdLen();
        int count = waiting.size();
        for (int i = 0; i < count; i++) give(waiting.remove());
    }
}
