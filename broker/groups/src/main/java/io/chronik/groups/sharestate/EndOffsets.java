package io.chronik.groups.sharestate;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.requests.ListOffsetsResponse;
import org.apache.kafka.server.util.PartitionMetadataClient;

/// Asks the leaders of partitions for their high watermarks, for the lag of share groups. A leader that does not
/// respond quickly yields an error for its partitions. Any thread.
public record EndOffsets(
        int nodeId,
        Supplier<ClusterImage> image,
        Function<TopicIdPartition, Optional<ReadOnlyReplica>> replicas,
        PeerNetwork peers)
        implements PartitionMetadataClient {
    private static final int TIMEOUT_MS = 1_500;

    @Override
    public Map<TopicPartition, CompletableFuture<OffsetResponse>> listLatestOffsets(Set<TopicPartition> partitions) {
        ClusterImage now = image.get();
        Map<Integer, List<TopicPartition>> byLeader = partitions.stream()
                .collect(Collectors.groupingBy(partition ->
                        now.partition(partition).map(PartitionImage::leader).orElse(PartitionImage.NO_LEADER)));
        Map<TopicPartition, CompletableFuture<OffsetResponse>> ends = new HashMap<>();
        byLeader.forEach((leader, led) -> {
            if (leader == nodeId || leader == PartitionImage.NO_LEADER) {
                led.forEach(partition -> ends.put(partition, CompletableFuture.completedFuture(here(now, partition))));
                return;
            }
            CompletableFuture<Map<TopicPartition, OffsetResponse>> there = ask(leader, led);
            led.forEach(partition ->
                    ends.put(partition, there.thenApply(found -> found.getOrDefault(partition, unavailable()))));
        });
        return ends;
    }

    private OffsetResponse here(ClusterImage now, TopicPartition partition) {
        return now.topic(partition.topic())
                .flatMap(topic -> replicas.apply(new TopicIdPartition(topic.id(), partition)))
                .map(ReadOnlyReplica::view)
                .filter(PartitionView::leading)
                .map(view -> new OffsetResponse(view.highWatermark(), Errors.NONE))
                .orElseGet(EndOffsets::unavailable);
    }

    /// Empty if `leader` does not respond.
    private CompletableFuture<Map<TopicPartition, OffsetResponse>> ask(int leader, List<TopicPartition> partitions) {
        Map<TopicPartition, ListOffsetsPartition> latest = new HashMap<>();
        for (TopicPartition partition : partitions) {
            latest.put(
                    partition,
                    new ListOffsetsPartition()
                            .setPartitionIndex(partition.partition())
                            .setTimestamp(ListOffsetsRequest.LATEST_TIMESTAMP));
        }
        ListOffsetsRequest.Builder request = ListOffsetsRequest.Builder.forConsumer(
                        false, IsolationLevel.READ_UNCOMMITTED)
                .setTargetTimes(ListOffsetsRequest.toListOffsetsTopics(latest));
        return peers.to(leader, PeerNetwork.Purpose.END_OFFSETS)
                .send(request, TIMEOUT_MS)
                .thenApply(response -> {
                    response.release().run();
                    return endsIn((ListOffsetsResponse) response.body());
                })
                .exceptionally(_ -> Map.of())
                .toCompletableFuture();
    }

    private static Map<TopicPartition, OffsetResponse> endsIn(ListOffsetsResponse response) {
        Map<TopicPartition, OffsetResponse> ends = new HashMap<>();
        for (var topic : response.topics()) {
            for (var end : topic.partitions()) {
                ends.put(
                        new TopicPartition(topic.name(), end.partitionIndex()),
                        new OffsetResponse(end.offset(), Errors.forCode(end.errorCode())));
            }
        }
        return ends;
    }

    private static OffsetResponse unavailable() {
        return new OffsetResponse(-1, Errors.LEADER_NOT_AVAILABLE);
    }

    @Override
    public void close() {}
}
