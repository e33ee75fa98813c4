package io.chronik.groups.sharestate;

import io.chronik.partitions.coordinator.Results;
import io.chronik.partitions.coordinator.ShareStateAdmin;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.server.share.SharePartitionKey;
import org.apache.kafka.server.share.persister.DeleteShareGroupStateParameters;
import org.apache.kafka.server.share.persister.DeleteShareGroupStateResult;
import org.apache.kafka.server.share.persister.GroupTopicPartitionData;
import org.apache.kafka.server.share.persister.InitializeShareGroupStateParameters;
import org.apache.kafka.server.share.persister.InitializeShareGroupStateResult;
import org.apache.kafka.server.share.persister.PartitionErrorData;
import org.apache.kafka.server.share.persister.PartitionFactory;
import org.apache.kafka.server.share.persister.PartitionIdData;
import org.apache.kafka.server.share.persister.PartitionInfoData;
import org.apache.kafka.server.share.persister.PartitionStateSummaryData;
import org.apache.kafka.server.share.persister.Persister;
import org.apache.kafka.server.share.persister.ReadShareGroupStateParameters;
import org.apache.kafka.server.share.persister.ReadShareGroupStateResult;
import org.apache.kafka.server.share.persister.ReadShareGroupStateSummaryParameters;
import org.apache.kafka.server.share.persister.ReadShareGroupStateSummaryResult;
import org.apache.kafka.server.share.persister.TopicData;
import org.apache.kafka.server.share.persister.WriteShareGroupStateParameters;
import org.apache.kafka.server.share.persister.WriteShareGroupStateResult;

/// Kafka's `Persister` for the group coordinator. Initializing is an offset reset here, because the `ShareCoverage`
/// creates states without it.
///
/// @param states called at the first use, so that consumer groups alone build no share coordinator
public record SharePersister(Supplier<ShareStateAdmin> states) implements Persister {
    @Override
    public CompletableFuture<InitializeShareGroupStateResult> initializeState(
            InitializeShareGroupStateParameters request) {
        return forEach(
                        request.groupTopicPartitionData(),
                        (key, asked) -> outcome(key, states.get().reset(key, asked.stateEpoch(), asked.startOffset())))
                .thenApply(results -> new InitializeShareGroupStateResult.Builder()
                        .setTopicsData(results)
                        .build());
    }

    @Override
    public CompletableFuture<DeleteShareGroupStateResult> deleteState(DeleteShareGroupStateParameters request) {
        return forEach(
                        request.groupTopicPartitionData(),
                        (key, _) -> outcome(key, states.get().delete(key)))
                .thenApply(results -> new DeleteShareGroupStateResult.Builder()
                        .setTopicsData(results)
                        .build());
    }

    @Override
    public CompletableFuture<ReadShareGroupStateSummaryResult> readSummary(
            ReadShareGroupStateSummaryParameters request) {
        return forEach(request.groupTopicPartitionData(), (key, _) -> summary(key))
                .thenApply(results -> new ReadShareGroupStateSummaryResult.Builder()
                        .setTopicsData(results)
                        .build());
    }

    private CompletableFuture<PartitionStateSummaryData> summary(SharePartitionKey key) {
        return states.get()
                .summary(key)
                .handle((read, failure) -> failure == null
                        ? PartitionFactory.newPartitionStateSummaryData(
                                key.partition(),
                                read.stateEpoch(),
                                read.startOffset(),
                                read.deliveryCompleteCount(),
                                read.leaderEpoch(),
                                Errors.NONE.code(),
                                null)
                        : PartitionFactory.newPartitionStateSummaryData(
                                key.partition(),
                                -1,
                                -1,
                                -1,
                                -1,
                                Errors.forException(failure).code(),
                                null));
    }

    private static CompletableFuture<PartitionErrorData> outcome(
            SharePartitionKey key, CompletableFuture<Void> change) {
        return change.handle((_, failure) -> {
            ApiError error = failure == null ? ApiError.NONE : ApiError.fromThrowable(failure);
            return PartitionFactory.newPartitionErrorData(
                    key.partition(), error.error().code(), error.messageWithFallback());
        });
    }

    private static <P extends PartitionInfoData & PartitionIdData, R extends PartitionInfoData>
            CompletableFuture<List<TopicData<R>>> forEach(
                    GroupTopicPartitionData<P> asked, BiFunction<SharePartitionKey, P, CompletableFuture<R>> call) {
        List<CompletableFuture<TopicData<R>>> topics = new ArrayList<>();
        for (TopicData<P> topic : asked.topicsData()) {
            List<CompletableFuture<R>> results = new ArrayList<>();
            for (P partition : topic.partitions()) {
                results.add(call.apply(
                        SharePartitionKey.getInstance(asked.groupId(), topic.topicId(), partition.partition()),
                        partition));
            }
            topics.add(Results.ofAll(results).thenApply(done -> new TopicData<>(topic.topicId(), done)));
        }
        return Results.ofAll(topics);
    }

    @Override
    public CompletableFuture<ReadShareGroupStateResult> readState(ReadShareGroupStateParameters request) {
        throw new UnsupportedOperationException("only a partition's leader reads its state");
    }

    @Override
    public CompletableFuture<WriteShareGroupStateResult> writeState(WriteShareGroupStateParameters request) {
        throw new UnsupportedOperationException("only a partition's leader writes its state");
    }

    @Override
    public void stop() {}
}
