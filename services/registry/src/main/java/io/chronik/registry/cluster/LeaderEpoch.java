package io.chronik.registry.cluster;

import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogSlice;
import io.chronik.log.segment.LogDamaged;
import io.chronik.registry.cluster.PeerMessage.Read;
import io.chronik.registry.cluster.PeerMessage.Standing;
import io.chronik.registry.state.LogRecord;
import io.chronik.registry.store.LogChunk;
import io.chronik.registry.store.RegistryUnavailableException;
import io.chronik.registry.store.WaitDeadline;
import io.chronik.replication.HighWatermarkListener;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReplicaWriter;
import io.chronik.replication.append.CoordinatorAppendResult;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// This node's replica of the topic, for as long as it leads in one leader epoch. Every method blocks, and throws
/// [RegistryUnavailableException] once that epoch has ended.
final class LeaderEpoch {
    private static final int CHUNK_BYTES = 4 << 20;

    private final ReplicaWriter partition;
    private final int leaderEpoch;
    private final Peers peers;

    private LeaderEpoch(ReplicaWriter partition, int leaderEpoch, Peers peers) {
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
        this.peers = peers;
    }

    /// A new leader counts only once its high watermark covers everything that its predecessor acknowledged.
    static LeaderEpoch current(RegistryTopic topic, Peers peers) {
        ReplicaWriter partition = topic.replica().orElseThrow(() -> notLeader(peers));
        PartitionView view = partition.view();
        if (!view.leading()) {
            throw notLeader(peers);
        }
        if (!view.servesLatest()) {
            throw RegistryUnavailableException.noLeader(
                    "its new leader, node " + peers.self() + ", waits for the in-sync replicas");
        }
        return new LeaderEpoch(partition, view.leaderEpoch(), peers);
    }

    Uuid topicId() {
        return partition.id().topicId();
    }

    LogChunk read(Read request, WaitDeadline deadline) {
        if (!request.topicId().equals(topicId())) {
            throw RegistryUnavailableException.noLeader("its topic has been recreated");
        }
        if (request.confirms()) {
            confirm(deadline);
        }
        PartitionView view = view();
        return new LogChunk(
                view.assignment().uncleanEpoch(),
                view.highWatermark(),
                request.confirms(),
                records(view, request.offset()));
    }

    private static MemoryRecords records(PartitionView view, long offset) {
        long fromOffset = Math.max(offset, view.log().startOffset());
        if (fromOffset >= view.highWatermark()) {
            return MemoryRecords.EMPTY;
        }
        try (LogSlice slice = view.log().read(fromOffset, view.highWatermark(), CHUNK_BYTES, true)) {
            return MemoryRecords.readableRecords(slice.copy());
        } catch (IOException | LogFailure | LogDamaged failure) {
            throw new RegistryUnavailableException(
                    RegistryUnavailableException.STORE_FAILED, "its log cannot be read: " + failure.getMessage());
        }
    }

    /// Returns only if no other node had acted as the leader when the call began. Writes nothing.
    ///
    /// A leader that was paused or partitioned still believes that it leads. But the first successor to act comes
    /// from its maximal ISR, and has then left this epoch. So it is enough that all those replicas still follow.
    void confirm(WaitDeadline deadline) {
        int partitionEpoch = view().assignment().partitionEpoch();
        List<Integer> candidates = deadline.await(onLane(() -> partition.maximalIsr(leaderEpoch)), "reading the ISR");
        BooleanSupplier hasSameIsr = () -> partition.view().assignment().partitionEpoch() == partitionEpoch;
        if (candidates.isEmpty()
                || !peers.allReport(new Standing(topicId(), leaderEpoch), candidates, deadline, hasSameIsr)) {
            throw RegistryUnavailableException.noLeader(
                    "the in-sync replicas do not confirm node " + peers.self() + " as its leader");
        }
    }

    /// Appends one batch, and returns the offset after it. If this throws, nothing was appended.
    long append(List<LogRecord> records, long nowMs) {
        MemoryRecords batch = MemoryRecords.withRecords(
                Compression.NONE,
                records.stream()
                        .map(record -> new SimpleRecord(nowMs, record.key(), record.value()))
                        .toArray(SimpleRecord[]::new));
        return switch (onLane(() -> partition.appendAsCoordinator(batch, leaderEpoch))
                .join()) {
            case CoordinatorAppendResult.Appended(long endOffset) -> endOffset;
            case CoordinatorAppendResult.NotLeader() -> throw notLeader(peers);
            case CoordinatorAppendResult.Failed(Errors error, String message) ->
                throw new RegistryUnavailableException(
                        RegistryUnavailableException.STORE_FAILED,
                        "its topic rejects the write with " + error + ": "
                                + (message.isEmpty() ? error.message() : message));
        };
    }

    /// Returns when everything in the log is committed.
    void awaitCommit(WaitDeadline deadline) {
        PartitionView before = view();
        long endOffset = before.log().endOffset();
        if (before.highWatermark() >= endOffset) {
            return;
        }
        CompletableFuture<Long> committed = new CompletableFuture<>();
        HighWatermarkListener listener = view -> {
            if (!isOfThisEpoch(view)) {
                committed.completeExceptionally(notLeader(peers));
            } else if (view.highWatermark() >= endOffset) {
                committed.complete(endOffset);
            }
        };
        partition.lane().execute(() -> partition.readOnly().addListener(listener));
        try {
            deadline.await(committed, "the replication of its topic");
        } finally {
            partition.lane().execute(() -> partition.readOnly().removeListener(listener));
        }
    }

    private PartitionView view() {
        PartitionView view = partition.view();
        if (!isOfThisEpoch(view)) {
            throw notLeader(peers);
        }
        return view;
    }

    private boolean isOfThisEpoch(PartitionView view) {
        return view.leading() && view.leaderEpoch() == leaderEpoch;
    }

    private <T> CompletableFuture<T> onLane(Supplier<T> event) {
        CompletableFuture<T> result = new CompletableFuture<>();
        partition.lane().execute(() -> {
            try {
                result.complete(event.get());
            } catch (RuntimeException failure) {
                result.completeExceptionally(failure);
                throw failure;
            }
        });
        return result;
    }

    private static RegistryUnavailableException notLeader(Peers peers) {
        return RegistryUnavailableException.noLeader("node " + peers.self() + " is not the leader of its topic");
    }
}
