package io.chronik.queues.state;

import io.chronik.metadata.ClusterImage;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.coordinator.common.runtime.CoordinatorMetadataDelta;
import org.apache.kafka.coordinator.common.runtime.CoordinatorMetadataImage;

/// The topics that share partitions may have state for, as Kafka's shard asks for them. A topic in the trash is one
/// of them, so that it has its queues again when it is restored. This is a view of the node's current image.
record KnownTopics(Supplier<ClusterImage> image) implements CoordinatorMetadataImage {
    private record Known(String name, Uuid id, int partitionCount) implements TopicMetadata {
        @Override
        public List<String> partitionRacks(int partition) {
            return List.of();
        }
    }

    @Override
    public Optional<TopicMetadata> topicMetadata(Uuid id) {
        ClusterImage now = image.get();
        return now.topic(id)
                .<TopicMetadata>map(
                        topic -> new Known(topic.name(), id, topic.partitions().size()))
                .or(() -> now.trash()
                        .topic(id)
                        .map(topic ->
                                new Known(topic.name(), id, topic.partitions().size())));
    }

    @Override
    public Optional<TopicMetadata> topicMetadata(String name) {
        return image.get().topic(name).flatMap(topic -> topicMetadata(topic.id()));
    }

    @Override
    public Set<Uuid> topicIds() {
        return image.get().topicsById().keySet();
    }

    @Override
    public Set<String> topicNames() {
        return image.get().topicsByName().keySet();
    }

    @Override
    public CoordinatorMetadataDelta emptyDelta() {
        return CoordinatorMetadataDelta.EMPTY;
    }

    @Override
    public long version() {
        return image.get().appliedIndex();
    }

    @Override
    public boolean isEmpty() {
        return false;
    }
}
