package io.chronik.queues.deadletter;

import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.net.peer.PeerConnection;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.quorum.controller.MetadataService;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeShareGroupOffsetsRequest;
import org.apache.kafka.common.requests.DescribeShareGroupOffsetsResponse;
import org.apache.kafka.common.utils.Utils;

/// Asks the coordinator of a share group which partitions the group reads. That works on any node, and without a
/// running consumer. Thread-safe.
///
/// @param connections by node id
public record GroupPositions(MetadataService metadata, BiFunction<Integer, Purpose, PeerConnection> connections) {
    private static final int TIMEOUT_MS = 3_000;

    /// By topic and partition; -1 where the group has not started. Empty if the coordinator fails or does not
    /// respond.
    public CompletableFuture<Optional<Map<Uuid, Map<Integer, Long>>>> startOffsets(String groupId) {
        List<PartitionImage> partitions = metadata.image()
                .topic(Topic.GROUP_METADATA_TOPIC_NAME)
                .map(TopicImage::partitions)
                .orElse(List.of());
        if (partitions.isEmpty()) return CompletableFuture.completedFuture(Optional.of(Map.of()));
        PartitionImage coordinator = partitions.get(Utils.abs(groupId.hashCode()) % partitions.size());
        if (!coordinator.hasLeader()) return CompletableFuture.completedFuture(Optional.empty());
        var allTopics =
                new DescribeShareGroupOffsetsRequestGroup().setGroupId(groupId).setTopics(null);
        var request = new DescribeShareGroupOffsetsRequest.Builder(
                new DescribeShareGroupOffsetsRequestData().setGroups(List.of(allTopics)));
        return connections
                .apply(coordinator.leader(), Purpose.CLIENT_GROUPS)
                .send(request, TIMEOUT_MS)
                .thenApply(response -> {
                    response.release().run();
                    return startOffsetsIn((DescribeShareGroupOffsetsResponse) response.body());
                })
                .exceptionally(_ -> Optional.empty())
                .toCompletableFuture();
    }

    private static Optional<Map<Uuid, Map<Integer, Long>>> startOffsetsIn(DescribeShareGroupOffsetsResponse response) {
        var group = response.data().groups().getFirst();
        Errors error = Errors.forCode(group.errorCode());
        if (error != Errors.NONE && error != Errors.GROUP_ID_NOT_FOUND) return Optional.empty();
        Map<Uuid, Map<Integer, Long>> topics = new HashMap<>();
        for (var topic : group.topics()) {
            Map<Integer, Long> starts = topics.computeIfAbsent(topic.topicId(), _ -> new HashMap<>());
            for (var partition : topic.partitions()) {
                if (partition.errorCode() == Errors.NONE.code())
                    starts.put(partition.partitionIndex(), partition.startOffset());
            }
        }
        return Optional.of(topics);
    }
}
