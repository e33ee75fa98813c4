package io.chronik.groups.coordinator;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.RegisterBrokerRecord;
import org.apache.kafka.common.metadata.RemoveTopicRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.metadata.UnregisterBrokerRecord;
import org.apache.kafka.coordinator.group.GroupCoordinatorShard.DeletedTopic;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.MetadataProvenance;
import org.apache.kafka.image.TopicsDelta;
import org.jspecify.annotations.Nullable;

/// Converts our [ClusterImage] into the metadata that Kafka's group coordinator reads: topics, their ids and
/// partition counts, and the racks of the replicas. Elections and ISR changes are not passed on.
///
/// Each step visits only the topics that have changed. Used by one thread.
@SuppressWarnings("ReferenceEquality") // What did not change is shared.
final class TopicMetadata {
    private ClusterImage seen = ClusterImage.EMPTY;
    private MetadataImage image = MetadataImage.EMPTY;

    /// What to tell the coordinator: the change, and the state after it.
    record Step(MetadataDelta delta, MetadataImage image) {
        List<DeletedTopic> deleted() {
            TopicsDelta topics = delta.topicsDelta();
            if (topics == null) return List.of();
            return topics.deletedTopicIds().stream()
                    .map(id -> new DeletedTopic(id, topics.image().getTopic(id).name()))
                    .toList();
        }

        /// A delta with only the deletions, without those of `hidden`.
        MetadataDelta deletionsWithout(Set<DeletedTopic> hidden) {
            List<DeletedTopic> shown =
                    deleted().stream().filter(topic -> !hidden.contains(topic)).toList();
            MetadataDelta before =
                    new MetadataDelta.Builder().setImage(MetadataImage.EMPTY).build();
            shown.forEach(topic ->
                    before.replay(new TopicRecord().setName(topic.name()).setTopicId(topic.id())));
            MetadataDelta deletions = new MetadataDelta.Builder()
                    .setImage(before.apply(MetadataProvenance.EMPTY))
                    .build();
            shown.forEach(topic -> deletions.replay(new RemoveTopicRecord().setTopicId(topic.id())));
            return deletions;
        }
    }

    /// Stands where this one does, and goes on by itself.
    TopicMetadata copy() {
        TopicMetadata copy = new TopicMetadata();
        copy.seen = seen;
        copy.image = image;
        return copy;
    }

    /// Goes on to `next`; empty when nothing that groups care about differs from the image of the last call.
    Optional<Step> advanceTo(ClusterImage next) {
        MetadataDelta delta = new MetadataDelta.Builder().setImage(image).build();
        boolean changed = replayRacks(delta, next);
        if (next.topicsById() != seen.topicsById()) changed |= replayTopics(delta, next);
        seen = next;
        if (!changed) return Optional.empty();
        image = delta.apply(new MetadataProvenance(Math.max(next.appliedIndex(), image.offset() + 1), 0, 0, true));
        return Optional.of(new Step(delta, image));
    }

    private boolean replayRacks(MetadataDelta delta, ClusterImage next) {
        if (next.nodes() == seen.nodes()) return false;
        boolean changed = false;
        for (NodeImage node : next.nodes().values()) {
            String rackBefore = seen.node(node.id()).map(NodeImage::rack).orElse(null);
            if (Objects.equals(node.rack(), rackBefore)) continue;
            changed = true;
            if (node.rack() != null) delta.replay(registration(node.id(), node.rack()));
            else delta.replay(new UnregisterBrokerRecord().setBrokerId(node.id()));
        }
        for (NodeImage gone : seen.nodes().values()) {
            if (gone.rack() == null || next.node(gone.id()).isPresent()) continue;
            changed = true;
            delta.replay(new UnregisterBrokerRecord().setBrokerId(gone.id()));
        }
        return changed;
    }

    private static RegisterBrokerRecord registration(int nodeId, String rack) {
        return new RegisterBrokerRecord()
                .setBrokerId(nodeId)
                .setIncarnationId(Uuid.ONE_UUID)
                .setFenced(false)
                .setRack(rack);
    }

    /// Deletions come first: a topic may have been created anew under its name.
    private boolean replayTopics(MetadataDelta delta, ClusterImage next) {
        List<TopicImage> differing = new ArrayList<>();
        boolean changed = false;
        for (Uuid id : next.topicsChangedSince(seen)) {
            TopicImage topic = next.topicsById().get(id);
            if (topic != null) differing.add(topic);
            else {
                delta.replay(new RemoveTopicRecord().setTopicId(id));
                changed = true;
            }
        }
        for (TopicImage topic : differing) changed |= replayTopic(delta, topic);
        return changed;
    }

    private boolean replayTopic(MetadataDelta delta, TopicImage topic) {
        TopicImage before = seen.topicsById().get(topic.id());
        if (before == null) delta.replay(new TopicRecord().setName(topic.name()).setTopicId(topic.id()));
        return replayPartitions(delta, topic, before);
    }

    private static boolean replayPartitions(MetadataDelta delta, TopicImage topic, @Nullable TopicImage before) {
        boolean changed = before == null;
        List<PartitionImage> known = before == null ? List.of() : before.partitions();
        for (int partition = 0; partition < topic.partitions().size(); partition++) {
            PartitionImage now = topic.partitions().get(partition);
            if (partition < known.size()
                    && now.replicas().equals(known.get(partition).replicas())) continue;
            changed = true;
            delta.replay(registration(topic.id(), partition, now));
        }
        return changed;
    }

    private static PartitionRecord registration(Uuid topicId, int partition, PartitionImage now) {
        return new PartitionRecord()
                .setTopicId(topicId)
                .setPartitionId(partition)
                .setReplicas(now.replicas())
                .setIsr(now.isr())
                .setLeader(now.leader())
                .setLeaderEpoch(now.leaderEpoch())
                .setPartitionEpoch(now.partitionEpoch());
    }
}
