package io.chronik.queues.state;

import io.chronik.api.history.LogFacts;
import io.chronik.queues.partition.stored.StateWrite;
import io.chronik.queues.partition.stored.StoredRange;
import io.chronik.queues.partition.stored.StoredState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateResponseData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.server.share.SharePartitionKey;

/// The [StateStore] on the share coordinator. It translates between the share partition's types and Kafka's messages,
/// and numbers its calls for the [CallOrder].
record LeaderStore(StateClient client, ResetNotices notices, AtomicLong sequence) implements StateStore {
    private static final long PATIENCE_MS = 8_000;
    private static final long PEEK_PATIENCE_MS = 2_000;

    @Override
    public CompletableFuture<Read> read(SharePartitionKey key, int leaderEpoch, Optional<LogFacts> log) {
        long number = sequence.incrementAndGet();
        return client.call(StateApi.READ, key, PATIENCE_MS, epoch -> {
                    var request = new ReadShareGroupStateRequestData.PartitionData()
                            .setPartition(key.partition())
                            .setLeaderEpoch(leaderEpoch);
                    return StateTags.withFacts(StateTags.withStamp(request, new CallOrder.Stamp(epoch, number)), log);
                })
                .thenApply(LeaderStore::readOf);
    }

    @Override
    public CompletableFuture<Peek> peek(SharePartitionKey key, long endOffset) {
        var request = new ReadShareGroupStateSummaryRequestData.PartitionData().setPartition(key.partition());
        StateTags.withPeekEnd(request, endOffset);
        return client.call(StateApi.SUMMARY, key, PEEK_PATIENCE_MS, _ -> request)
                .thenApply(summary -> {
                    var whole = StateTags.stateOf(summary);
                    if (whole.isPresent())
                        return new Peek.Found(readOf(whole.get()).state());
                    if (summary.startOffset() >= endOffset)
                        return new Peek.Found(StoredState.startingAt(summary.startOffset()));
                    return summary.stateEpoch() == 0 && summary.startOffset() < 0
                            ? new Peek.Absent()
                            : new Peek.StartOnly(summary.startOffset());
                });
    }

    @Override
    public CompletableFuture<Boolean> isCurrent(SharePartitionKey key, int leaderEpoch, int stateEpoch) {
        var request = new ReadShareGroupStateSummaryRequestData.PartitionData().setPartition(key.partition());
        return client.call(StateApi.SUMMARY, key, PEEK_PATIENCE_MS, _ -> request)
                .thenApply(summary -> summary.leaderEpoch() == leaderEpoch && summary.stateEpoch() == stateEpoch);
    }

    private static Read readOf(ReadShareGroupStateResponseData.PartitionResult result) {
        List<StoredRange> ranges = result.stateBatches().stream()
                .map(range -> new StoredRange(
                        range.firstOffset(), range.lastOffset(), range.deliveryState(), range.deliveryCount()))
                .toList();
        // A reset may name any offset. One before the start of the log means the start.
        long startOffset = result.startOffset() < StoredState.NO_START_OFFSET ? 0 : result.startOffset();
        return new Read(result.stateEpoch(), new StoredState(startOffset, ranges, StateTags.extensionOf(result)));
    }

    @Override
    public CompletableFuture<Void> write(SharePartitionKey key, int leaderEpoch, int stateEpoch, StateWrite write) {
        long number = sequence.incrementAndGet();
        return client.call(StateApi.WRITE, key, PATIENCE_MS, epoch -> {
                    var request = requestOf(write)
                            .setPartition(key.partition())
                            .setLeaderEpoch(leaderEpoch)
                            .setStateEpoch(stateEpoch);
                    StateTags.withStamp(request, new CallOrder.Stamp(epoch, number));
                    return StateTags.withExtension(request, write.extension());
                })
                .thenAccept(_ -> {});
    }

    private static WriteShareGroupStateRequestData.PartitionData requestOf(StateWrite write) {
        var request = new WriteShareGroupStateRequestData.PartitionData()
                .setStartOffset(write.startOffset())
                .setDeliveryCompleteCount(write.deliveryCompleteCount());
        for (StoredRange range : write.ranges()) {
            request.stateBatches()
                    .add(new WriteShareGroupStateRequestData.StateBatch()
                            .setFirstOffset(range.firstOffset())
                            .setLastOffset(range.lastOffset())
                            .setDeliveryState(range.state())
                            .setDeliveryCount(range.deliveryCount()));
        }
        return request;
    }

    @Override
    public void onReset(Consumer<SharePartitionKey> listener) {
        notices.listeners().add(listener);
    }
}
