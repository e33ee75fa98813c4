package io.chronik.groups.api;

import io.chronik.api.request.ApiHandler;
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
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetCommitRequest;
import org.apache.kafka.common.requests.OffsetCommitResponse;

/// Handles OffsetCommit. Unknown partitions are rejected here, and the rest goes to the coordinator. From version
/// 10 on, topics are identified by id (KIP-848).
record OffsetCommitHandler(CoordinatorTopic offsetsTopic, Groups groups, MetadataService metadata)
        implements ApiHandler {
    @Override
    public void handle(ClientRequest request) {
        CoordinatorRequest call = new CoordinatorRequest(request);
        call.replyWith(() -> commit(call, ((OffsetCommitRequest) request.body()).data()));
    }

    private CompletableFuture<OffsetCommitResponse> commit(CoordinatorRequest call, OffsetCommitRequestData data) {
        boolean byId = OffsetCommitResponse.useTopicIds(call.version());
        OffsetCommitResponse.Builder answer = OffsetCommitResponse.newBuilder(byId);
        List<OffsetCommitRequestTopic> existing = new ArrayList<>(data.topics().size());
        ClusterImage image = metadata.image();
        for (OffsetCommitRequestTopic topic : data.topics()) {
            Optional<TopicImage> known = byId ? image.topic(topic.topicId()) : image.topic(topic.name());
            if (known.isEmpty()) {
                Errors error = byId ? Errors.UNKNOWN_TOPIC_ID : Errors.UNKNOWN_TOPIC_OR_PARTITION;
                answer.addPartitions(
                        topic.topicId(),
                        topic.name(),
                        topic.partitions(),
                        OffsetCommitRequestPartition::partitionIndex,
                        error);
            } else {
                OffsetCommitRequestTopic valid = validPart(topic, known.get(), answer);
                if (!valid.partitions().isEmpty()) existing.add(valid);
            }
        }
        if (existing.isEmpty()) return CompletableFuture.completedFuture(answer.build());
        OffsetCommitRequestData forGroup = new OffsetCommitRequestData()
                .setGroupId(data.groupId())
                .setMemberId(data.memberId())
                .setGenerationIdOrMemberEpoch(data.generationIdOrMemberEpoch())
                .setGroupInstanceId(data.groupInstanceId())
                .setRetentionTimeMs(data.retentionTimeMs())
                .setTopics(existing);
        return offsetsTopic
                .ready()
                .thenCompose(_ -> groups.commitOffsets(call.context(), forGroup))
                .thenApply(committed -> answer.merge(committed).build());
    }

    private static OffsetCommitRequestTopic validPart(
            OffsetCommitRequestTopic topic, TopicImage known, OffsetCommitResponse.Builder answer) {
        OffsetCommitRequestTopic valid =
                new OffsetCommitRequestTopic().setTopicId(known.id()).setName(known.name());
        for (OffsetCommitRequestPartition partition : topic.partitions()) {
            int index = partition.partitionIndex();
            if (index >= 0 && index < known.partitions().size())
                valid.partitions().add(partition);
            else answer.addPartition(topic.topicId(), known.name(), index, Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
        return valid;
    }
}
