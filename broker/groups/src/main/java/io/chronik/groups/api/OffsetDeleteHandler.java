package io.chronik.groups.api;

import io.chronik.api.request.ApiHandler;
import io.chronik.groups.coordinator.Groups;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.net.ClientRequest;
import io.chronik.partitions.coordinator.CoordinatorRequest;
import io.chronik.partitions.coordinator.CoordinatorTopic;
import io.chronik.quorum.controller.MetadataService;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopicCollection;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.OffsetDeleteRequest;
import org.apache.kafka.common.requests.OffsetDeleteResponse;

/// Handles OffsetDelete, which deletes the committed offsets of partitions that no member subscribes to. The
/// coordinator is always called, because a group error takes precedence over partition errors.
record OffsetDeleteHandler(CoordinatorTopic offsetsTopic, Groups groups, MetadataService metadata)
        implements ApiHandler {
    @Override
    public void handle(ClientRequest request) {
        CoordinatorRequest call = new CoordinatorRequest(request);
        call.replyWith(() -> delete(call, ((OffsetDeleteRequest) request.body()).data()));
    }

    private CompletableFuture<OffsetDeleteResponse> delete(CoordinatorRequest call, OffsetDeleteRequestData data) {
        OffsetDeleteResponse.Builder answer = new OffsetDeleteResponse.Builder();
        OffsetDeleteRequestTopicCollection existing = new OffsetDeleteRequestTopicCollection();
        ClusterImage image = metadata.image();
        // Kafka's collections take cubic time for equal keys.
        Set<TopicPartition> seen = new HashSet<>();
        for (OffsetDeleteRequestTopic topic : data.topics()) {
            topic.setPartitions(topic.partitions().stream()
                    .filter(one -> seen.add(new TopicPartition(topic.name(), one.partitionIndex())))
                    .toList());
            Optional<TopicImage> known = image.topic(topic.name());
            if (known.isEmpty()) {
                answer.addPartitions(
                        topic.name(),
                        topic.partitions(),
                        OffsetDeleteRequestPartition::partitionIndex,
                        Errors.UNKNOWN_TOPIC_OR_PARTITION);
                continue;
            }
            OffsetDeleteRequestTopic valid =
                    validPart(topic, known.get().partitions().size(), answer);
            if (!valid.partitions().isEmpty()) existing.add(valid);
        }
        OffsetDeleteRequestData forGroup =
                new OffsetDeleteRequestData().setGroupId(data.groupId()).setTopics(existing);
        return offsetsTopic
                .ready()
                .thenCompose(_ -> groups.deleteOffsets(call.context(), forGroup))
                .thenApply(deleted -> answer.merge(deleted).build());
    }

    private static OffsetDeleteRequestTopic validPart(
            OffsetDeleteRequestTopic topic, int partitionCount, OffsetDeleteResponse.Builder answer) {
        OffsetDeleteRequestTopic valid = new OffsetDeleteRequestTopic().setName(topic.name());
        for (OffsetDeleteRequestPartition partition : topic.partitions()) {
            int index = partition.partitionIndex();
            if (index >= 0 && index < partitionCount) valid.partitions().add(partition);
            else answer.addPartition(topic.name(), index, Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
        return valid;
    }
}
