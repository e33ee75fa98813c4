package io.chronik.queues.partition;

import io.chronik.queues.partition.stored.StateExtension;
import io.chronik.queues.partition.stored.StateWrite;
import io.chronik.queues.partition.stored.StoredRange;
import io.chronik.queues.partition.stored.StoredState;
import java.util.List;
import org.apache.kafka.coordinator.share.PersisterStateBatchCombiner;
import org.apache.kafka.server.share.persister.PersisterStateBatch;

/// Merges writes with the share coordinator's own code, and passes the extension through its encoding.
public final class MemoryStore {
    long startOffset;
    int deliveryCompleteCount;
    StateExtension extension = StateExtension.NONE;
    private List<PersisterStateBatch> batches = List.of();

    public static MemoryStore startingAt(long startOffset) {
        MemoryStore store = new MemoryStore();
        store.startOffset = startOffset;
        return store;
    }

    public void apply(StateWrite write) {
        startOffset = Math.max(startOffset, write.startOffset());
        deliveryCompleteCount = write.deliveryCompleteCount();
        List<PersisterStateBatch> added = write.ranges().stream()
                .map(r -> new PersisterStateBatch(r.firstOffset(), r.lastOffset(), r.state(), r.deliveryCount()))
                .toList();
        batches = new PersisterStateBatchCombiner(batches, added, startOffset).combineStateBatches();
        if (!write.extension().isNone())
            extension = extension.merge(StateExtension.decode(write.extension().encode()));
    }

    public StoredState state() {
        List<StoredRange> ranges = batches.stream()
                .map(b -> new StoredRange(b.firstOffset(), b.lastOffset(), b.deliveryState(), b.deliveryCount()))
                .toList();
        return new StoredState(startOffset, ranges, StateExtension.decode(extension.encode()));
    }

    /// About the size of a snapshot.
    int sizeBytes() {
        return 20 * batches.size() + extension.encode().length;
    }
}
