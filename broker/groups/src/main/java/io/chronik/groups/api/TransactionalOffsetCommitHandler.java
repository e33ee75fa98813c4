package io.chronik.groups.api;

import io.chronik.api.request.ApiHandler;
import io.chronik.api.request.ErrorMapping;
import io.chronik.groups.coordinator.Groups;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.net.ClientRequest;
import io.chronik.partitions.coordinator.CoordinatorRequest;
import io.chronik.partitions.coordinator.CoordinatorTopic;
import io.chronik.quorum.controller.MetadataService;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.TxnOffsetCommitRequest;
import org.apache.kafka.common.requests.TxnOffsetCommitResponse;

/// Handles TxnOffsetCommit, whose offsets take effect when their transaction commits. Unknown partitions are
/// rejected here, and the rest goes to the coordinator.
record TransactionalOffsetCommitHandler(CoordinatorTopic offsetsTopic, Groups groups, MetadataService metadata)
        implements ApiHandler {
    @Override
    public void handle(ClientRequest request) {
        CoordinatorRequest call = new CoordinatorRequest(request);
        call.replyWith(() -> commit(call, ((TxnOffsetCommitRequest) request.body()).data()));
    }

    private CompletableFuture<TxnOffsetCommitResponse> commit(
            CoordinatorRequest call, TxnOffsetCommitRequestData data) {
        boolean byId = TxnOffsetCommitResponse.useTopicIds(call.version());
        TxnOffsetCommitResponse.Builder answer = TxnOffsetCommitResponse.newBuilder(byId);
        List<TxnOffsetCommitRequestTopic> existing =
                new ArrayList<>(data.topics().size());
        ClusterImage image = metadata.image();
        for (TxnOffsetCommitRequestTopic topic : data.topics()) {
            Optional<TopicImage> known = byId ? image.topic(topic.topicId()) : image.topic(topic.name());
            if (known.isEmpty()) {
                answer.addPartitions(
                        topic.topicId(),
                        topic.name(),
                        topic.partitions(),
                        TxnOffsetCommitRequestPartition::partitionIndex,
                        byId ? Errors.UNKNOWN_TOPIC_ID : Errors.UNKNOWN_TOPIC_OR_PARTITION);
            } else {
                TxnOffsetCommitRequestTopic valid = validPart(topic, known.get(), answer);
                if (!valid.partitions().isEmpty()) existing.add(valid);
            }
        }
        if (existing.isEmpty()) return CompletableFuture.completedFuture(answer.build());
        TxnOffsetCommitRequestData forGroup = data.duplicate().setTopics(existing);
        return offsetsTopic
                .ready()
                .thenCompose(_ -> groups.commitTransactionalOffsets(call.context(), forGroup))
                .thenApply(committed ->
                        answer.merge(forVersion(committed, call.version())).build());
    }

    private static TxnOffsetCommitRequestTopic validPart(
            TxnOffsetCommitRequestTopic topic, TopicImage known, TxnOffsetCommitResponse.Builder answer) {
        TxnOffsetCommitRequestTopic valid =
                new TxnOffsetCommitRequestTopic().setTopicId(known.id()).setName(known.name());
        for (TxnOffsetCommitRequestPartition partition : topic.partitions()) {
            int index = partition.partitionIndex();
            if (index >= 0 && index < known.partitions().size())
                valid.partitions().add(partition);
            else answer.addPartition(topic.topicId(), known.name(), index, Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
        return valid;
    }

    private static TxnOffsetCommitResponseData forVersion(TxnOffsetCommitResponseData answer, short version) {
        for (var topic : answer.topics()) {
            for (var partition : topic.partitions()) {
                Errors error = Errors.forCode(partition.errorCode());
                partition.setErrorCode(
                        ErrorMapping.ofTxnOffsetCommit(error, version).code());
            }
        }
        return answer;
    }
}
