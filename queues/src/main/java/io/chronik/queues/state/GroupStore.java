package io.chronik.queues.state;

import io.chronik.server.coordinator.ShareStateAdmin;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.share.SharePartitionKey;

/// What the group coordinator asks of the share coordinator.
///
/// Every state that this creates or resets has a higher state epoch than the one before, and at least 1. Kafka uses
/// the group's epoch, which two resets in a row have in common.
record GroupStore(StateClient client, ResetNotices notices) implements ShareStateAdmin {
    private static final long SUMMARY_PATIENCE_MS = 2_000;
    private static final long PATIENCE_MS = 10_000;

    @Override
    public CompletableFuture<Summary> summary(SharePartitionKey key) {
        return summary(key, SUMMARY_PATIENCE_MS);
    }

    private CompletableFuture<Summary> summary(SharePartitionKey key, long patienceMs) {
        return client.call(
                        SummaryApi.API,
                        key,
                        patienceMs,
                        _ -> new ReadShareGroupStateSummaryRequestData.PartitionData().setPartition(key.partition()))
                .thenApply(read -> new Summary(
                        read.stateEpoch(), read.leaderEpoch(), read.startOffset(), read.deliveryCompleteCount()));
    }

    @Override
    public CompletableFuture<Void> create(SharePartitionKey key, int groupEpoch, long startOffset) {
        return summary(key, PATIENCE_MS)
                .thenCompose(stored -> stored.stateEpoch() > 0
                        ? CompletableFuture.completedFuture(null)
                        : initialize(key, Math.max(groupEpoch, 1), startOffset));
    }

    @Override
    public CompletableFuture<Void> reset(SharePartitionKey key, int groupEpoch, long startOffset) {
        return summary(key, PATIENCE_MS)
                .thenCompose(stored -> initialize(key, Math.max(groupEpoch, stored.stateEpoch() + 1), startOffset))
                .thenCompose(_ -> notices.send(key));
    }

    private CompletableFuture<Void> initialize(SharePartitionKey key, int stateEpoch, long startOffset) {
        return client.call(
                        InitializeApi.API,
                        key,
                        PATIENCE_MS,
                        _ -> new InitializeShareGroupStateRequestData.PartitionData()
                                .setPartition(key.partition())
                                .setStateEpoch(stateEpoch)
                                .setStartOffset(startOffset))
                .thenAccept(_ -> {});
    }

    /// The coordinator drops the state of a deleted topic by itself.
    @Override
    public CompletableFuture<Void> delete(SharePartitionKey key) {
        return client.call(
                        DeleteApi.API,
                        key,
                        PATIENCE_MS,
                        _ -> new DeleteShareGroupStateRequestData.PartitionData().setPartition(key.partition()))
                .thenCompose(_ -> notices.send(key))
                .exceptionallyCompose(failure -> Errors.forException(failure) == Errors.UNKNOWN_TOPIC_OR_PARTITION
                        ? CompletableFuture.completedFuture(null)
                        : CompletableFuture.failedFuture(failure));
    }
}
