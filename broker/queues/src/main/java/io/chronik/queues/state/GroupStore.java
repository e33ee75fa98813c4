package io.chronik.queues.state;

import io.chronik.partitions.coordinator.ShareStateAdmin;
import java.util.Map;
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
record GroupStore(StateClient client, ResetNotices notices, Redriven redriven) implements ShareStateAdmin {
    private static final long SUMMARY_PATIENCE_MS = 2_000;
    private static final long PATIENCE_MS = 10_000;

    @Override
    public CompletableFuture<Summary> summary(SharePartitionKey key) {
        return summary(key, SUMMARY_PATIENCE_MS);
    }

    private CompletableFuture<Summary> summary(SharePartitionKey key, long patienceMs) {
        var request = new ReadShareGroupStateSummaryRequestData.PartitionData().setPartition(key.partition());
        return client.call(StateApi.SUMMARY, key, patienceMs, _ -> request)
                .thenApply(read -> new Summary(
                        read.stateEpoch(), read.leaderEpoch(), read.startOffset(), read.deliveryCompleteCount()));
    }

    @Override
    public CompletableFuture<Map<SharePartitionKey, Long>> redrivenCounts(String groupId) {
        return redriven.count(groupId);
    }

    @Override
    public CompletableFuture<Void> create(SharePartitionKey key, int groupEpoch, long startOffset) {
        return despite(Errors.FENCED_STATE_EPOCH, initialize(key, 0, Math.max(groupEpoch, 1), startOffset));
    }

    @Override
    public CompletableFuture<Void> reset(SharePartitionKey key, int groupEpoch, long startOffset) {
        return redriven.withdraw(key)
                .thenCompose(_ -> summary(key, PATIENCE_MS))
                .thenCompose(stored -> initialize(
                        key, stored.stateEpoch(), Math.max(groupEpoch, stored.stateEpoch() + 1), startOffset))
                .thenCompose(_ -> notices.send(key));
    }

    /// Takes effect only while the stored state epoch is `replacedEpoch`, so repeating it changes nothing.
    private CompletableFuture<Void> initialize(
            SharePartitionKey key, int replacedEpoch, int stateEpoch, long startOffset) {
        var request = new InitializeShareGroupStateRequestData.PartitionData()
                .setPartition(key.partition())
                .setStateEpoch(stateEpoch)
                .setStartOffset(startOffset);
        StateTags.withReplacedEpoch(request, replacedEpoch);
        return client.call(StateApi.INITIALIZE, key, PATIENCE_MS, _ -> request).thenAccept(_ -> {});
    }

    /// The coordinator drops the state of a deleted topic by itself.
    @Override
    public CompletableFuture<Void> delete(SharePartitionKey key) {
        var request = new DeleteShareGroupStateRequestData.PartitionData().setPartition(key.partition());
        var deleted =
                redriven.withdraw(key).thenCompose(_ -> client.call(StateApi.DELETE, key, PATIENCE_MS, _ -> request));
        return despite(Errors.UNKNOWN_TOPIC_OR_PARTITION, deleted.thenCompose(_ -> notices.send(key)));
    }

    private static CompletableFuture<Void> despite(Errors harmless, CompletableFuture<Void> call) {
        return call.exceptionallyCompose(failure -> Errors.forException(failure) == harmless
                ? CompletableFuture.completedFuture(null)
                : CompletableFuture.failedFuture(failure));
    }
}
