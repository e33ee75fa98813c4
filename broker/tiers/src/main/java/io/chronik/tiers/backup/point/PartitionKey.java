package io.chronik.tiers.backup.point;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TierCommand;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.tier.RemoteLog;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/// Names a partition in several images.
public record PartitionKey(Uuid topicId, int index) implements Comparable<PartitionKey> {
    public static List<PartitionKey> of(TopicImage topic) {
        return IntStream.range(0, topic.partitions().size())
                .mapToObj(index -> new PartitionKey(topic.id(), index))
                .toList();
    }

    public Optional<PartitionImage> in(ClusterImage image) {
        return image.topic(topicId)
                .filter(topic -> index < topic.partitions().size())
                .map(topic -> topic.partitions().get(index));
    }

    public RemoteLog logIn(ClusterImage image) {
        return image.tiers().remoteLog(topicId, index);
    }

    /// `image` with another remote log for this partition, at the same index.
    public ClusterImage withLog(ClusterImage image, RemoteLog log) {
        return log.equals(logIn(image))
                ? image
                : image.apply(new TierCommand.SetRemoteLog(topicId, index, log)).at(image.appliedIndex());
    }

    @Override
    public int compareTo(PartitionKey other) {
        int byTopic = topicId.compareTo(other.topicId);
        return byTopic != 0 ? byTopic : Integer.compare(index, other.index);
    }
}
