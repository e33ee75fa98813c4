package io.chronik.partitions.lease;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/// The roles that node `self` had both when a request arrived and at the confirmation. None without one.
record KeptRoles(int self, boolean confirmed, ClusterImage before, ClusterImage now) {
    /// Looks the topic up by `topicId`, or by name if that is ZERO_UUID.
    boolean has(String name, Uuid topicId, int partition) {
        if (!confirmed) return false;
        if (before.appliedIndex() == now.appliedIndex()) return true;
        TopicImage earlier = (topicId.equals(Uuid.ZERO_UUID) ? before.topic(name) : before.topic(topicId)).orElse(null);
        if (earlier == null
                || partition < 0
                || partition >= earlier.partitions().size()) return true; // It is newer than the request.
        PartitionImage was = earlier.partitions().get(partition);
        return now.partition(new TopicIdPartition(earlier.id(), partition, earlier.name()))
                .filter(is -> is.leaderEpoch() == was.leaderEpoch())
                .filter(is -> is.isr().contains(self) || !was.isr().contains(self))
                .isPresent();
    }

    boolean allLeaderships(String topic) {
        List<PartitionImage> partitions = before.topic(topic)
                .<List<PartitionImage>>map(TopicImage::partitions)
                .orElse(List.of());
        return confirmed
                && IntStream.range(0, partitions.size())
                        .allMatch(index -> partitions.get(index).leader() != self || has(topic, Uuid.ZERO_UUID, index));
    }
}
