package io.chronik.metadata.controller.partitions;

import io.chronik.base.Tags;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.Rebalance.PartitionKey;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.controller.Decision;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AssignReplicasToDirsRequestData;
import org.apache.kafka.common.message.AssignReplicasToDirsResponseData;
import org.apache.kafka.common.message.AssignReplicasToDirsResponseData.DirectoryData;
import org.apache.kafka.common.message.AssignReplicasToDirsResponseData.PartitionData;
import org.apache.kafka.common.message.AssignReplicasToDirsResponseData.TopicData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/// AssignReplicasToDirs, which Chronik supports only to report replicas as [#LOST]. A lost replica leaves the ISR
/// even if it is the last member, because a partition without a leader is better than a leader without the data.
public final class LostReplicas {
    /// What Kafka calls DirectoryId.LOST.
    public static final Uuid LOST = new Uuid(0L, 2L);

    private final int node;
    private final ClusterImage image;
    private final PartitionElections elections;
    private final ElectionBatches batches = new ElectionBatches();
    /// A request can name a partition several times.
    private final Set<PartitionKey> decided = new HashSet<>();

    public LostReplicas(int node, ClusterImage image, PartitionElections elections) {
        this.node = node;
        this.image = image;
        this.elections = elections;
    }

    public Decision<AssignReplicasToDirsResponseData> decide(AssignReplicasToDirsRequestData request) {
        AssignReplicasToDirsResponseData response = new AssignReplicasToDirsResponseData();
        for (var directory : request.directories()) {
            DirectoryData answer = new DirectoryData().setId(directory.id());
            for (var topic : directory.topics()) {
                TopicData ofTopic = new TopicData().setTopicId(topic.topicId());
                for (var partition : topic.partitions()) {
                    Errors error =
                            directory.id().equals(LOST) ? lose(topic.topicId(), partition) : Errors.INVALID_REQUEST;
                    ofTopic.partitions()
                            .add(new PartitionData()
                                    .setPartitionIndex(partition.partitionIndex())
                                    .setErrorCode(error.code()));
                }
                answer.topics().add(ofTopic);
            }
            response.directories().add(answer);
        }
        return new Decision<>(batches.commands(), response);
    }

    /// A node's report of one replica, which it has decided on in `partitionEpoch`.
    public static AssignReplicasToDirsRequestData.PartitionData entry(int index, int partitionEpoch) {
        var entry = new AssignReplicasToDirsRequestData.PartitionData().setPartitionIndex(index);
        entry.unknownTaggedFields().add(field(partitionEpoch));
        return entry;
    }

    private static RawTaggedField field(int partitionEpoch) {
        return new RawTaggedField(
                Tags.PARTITION_EPOCH,
                ByteBuffer.allocate(Integer.BYTES).putInt(partitionEpoch).array());
    }

    private static boolean isOutdated(AssignReplicasToDirsRequestData.PartitionData entry, PartitionImage state) {
        return entry.unknownTaggedFields().stream()
                .anyMatch(sent -> sent.tag() == Tags.PARTITION_EPOCH && !sent.equals(field(state.partitionEpoch())));
    }

    private Errors lose(Uuid topicId, AssignReplicasToDirsRequestData.PartitionData entry) {
        int index = entry.partitionIndex();
        Optional<TopicImage> topic = image.topic(topicId);
        if (topic.isEmpty()) return Errors.UNKNOWN_TOPIC_ID;
        if (index < 0 || index >= topic.get().partitions().size()) return Errors.UNKNOWN_TOPIC_OR_PARTITION;
        PartitionImage before = topic.get().partitions().get(index);
        if (!before.replicas().contains(node)) return Errors.UNKNOWN_TOPIC_OR_PARTITION;
        // The node may have counted on another replica. If not, it reports again.
        boolean isLast = before.candidates().equals(List.of(node));
        if (isLast && isOutdated(entry, before)) return Errors.NONE;
        if (!decided.add(new PartitionKey(topicId, index))) return Errors.NONE;
        boolean fences =
                ElrPolicy.isEnabled(image) && entry.unknownTaggedFields().contains(field(before.partitionEpoch()));
        elections
                .onLostReplica(node, topic.get(), index, before, fences)
                .ifPresent(election -> batches.add(topicId, election));
        return Errors.NONE;
    }
}
