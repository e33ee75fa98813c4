package io.chronik.metadata;

import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;

/// What a run of commands has changed. It is collected while they are applied, so that listeners need not compare
/// whole images.
///
/// @param topics the topics that were created, changed, deleted, or taken out of the trash
/// @param partitions for existing topics in which only some partitions changed, those partitions
/// @param nodes the nodes that were registered, changed or removed
/// @param configs the resources whose configs changed
/// @param security whether anything in [ClusterImage#security] changed
/// @param everything whether the image was replaced as a whole; the other components then list all that either
///     image has
public record ImageDelta(
        ClusterImage before,
        ClusterImage after,
        SortedSet<Uuid> topics,
        Map<Uuid, SortedSet<Integer>> partitions,
        SortedSet<Integer> nodes,
        Set<ConfigResource> configs,
        boolean security,
        boolean everything) {

    /// The delta between two images without the commands in between. Its cost is proportional to their sizes.
    public static ImageDelta whole(ClusterImage before, ClusterImage after) {
        SortedSet<Uuid> topics = new TreeSet<>(before.topicsById().keySet());
        topics.addAll(after.topicsById().keySet());
        topics.addAll(before.trash().topics().keySet());
        SortedSet<Integer> nodes = new TreeSet<>(before.nodes().keySet());
        nodes.addAll(after.nodes().keySet());
        Set<ConfigResource> configs = new HashSet<>(before.configs().keySet());
        configs.addAll(after.configs().keySet());
        return new ImageDelta(before, after, topics, Map.of(), nodes, configs, true, true);
    }

    /// Whether a link or a mirror changed. A topic whose mirror state changed is also in `topics`.
    @SuppressWarnings("ReferenceEquality") // An unchanged part of the image is the same object.
    public boolean links() {
        return everything
                || before.links().links() != after.links().links()
                || before.links().mirrors() != after.links().mirrors();
    }

    /// The changed partitions of a changed topic that exist after the change, in order.
    public Collection<Integer> partitionsOf(Uuid topic) {
        SortedSet<Integer> known = partitions.get(topic);
        if (known != null) return known;
        int count =
                after.topic(topic).map(TopicImage::partitions).map(List::size).orElse(0);
        return IntStream.range(0, count).boxed().toList();
    }

    /// Applies commands one by one and records what they touch. Used by one thread.
    public static final class Builder {
        private final ClusterImage before;
        private final SortedSet<Uuid> topics = new TreeSet<>();
        private final Map<Uuid, SortedSet<Integer>> partitions = new HashMap<>();
        private final SortedSet<Integer> nodes = new TreeSet<>();
        private final Set<ConfigResource> configs = new HashSet<>();
        private boolean security;
        private ClusterImage image;

        public Builder(ClusterImage before) {
            this.before = before;
            this.image = before;
        }

        public void apply(Command command) {
            note(command);
            image = image.apply(command);
        }

        /// What changed up to the entry `index` of the log.
        public ImageDelta at(long index) {
            return new ImageDelta(
                    before,
                    image.at(index),
                    Collections.unmodifiableSortedSet(topics),
                    Collections.unmodifiableMap(partitions),
                    Collections.unmodifiableSortedSet(nodes),
                    Collections.unmodifiableSet(configs),
                    security,
                    false);
        }

        private void note(Command command) {
            switch (command) {
                case BalancingCommand _, RecoveryCommand _ -> {}
                case Command.Noop _, Command.AllocateProducerIds _, Command.SetFeature _, Command.AwaitGroups _ -> {}
                case Command.AddFormerDirectory _, Command.RemoveFormerDirectory _, Command.RaftEpoch _ -> {}
                case SecurityCommand _ -> security = true;
                case TierCommand.SetRemoteLog set -> {
                    if (image.topic(set.topicId()).isPresent()) partition(set.topicId(), set.partition());
                }
                case TierCommand _ -> {}
                case LinkCommand.SetMirror set -> allPartitions(set.mirror().topicId());
                case LinkCommand.RemoveLink(String name) ->
                    image.links().mirrorsOf(name).forEach(mirror -> allPartitions(mirror.topicId()));
                case LinkCommand _ -> {}
                case TrashCommand.TrashTopic delete -> note(new Command.DeleteTopic(delete.topicId()));
                case TrashCommand.RestoreTopic restore -> {
                    topics.add(restore.topicId());
                    whole(restore.restoredId(), restore.name());
                }
                case TrashCommand.PurgeTopic purge -> topics.add(purge.topicId());
                case TrashCommand _ -> {}
                case Command.CreateTopic create -> whole(create.id(), create.name());
                case Command.DeleteTopic(Uuid id) ->
                    whole(id, image.topic(id).map(TopicImage::name).orElse(""));
                case Command.AddPartitions add -> {
                    for (int i = 0; i < add.partitions().size(); i++) {
                        partition(add.topicId(), add.firstPartition() + i);
                    }
                }
                case Command.SetConfig set -> configs.add(set.resource());
                case Command.AddNode add -> nodes.add(add.node().id());
                case Command.RemoveNode remove -> nodes.add(remove.nodeId());
                case Command.FenceNode fence -> nodes.add(fence.nodeId());
                case Command.UnfenceNode unfence -> nodes.add(unfence.nodeId());
                case Command.BeginShutdown shutdown -> nodes.add(shutdown.nodeId());
                case Command.DrainNode drain -> nodes.add(drain.nodeId());
                case Command.RecordNodeIndexes indexes -> indexes.nodes().forEach(node -> nodes.add(node.nodeId()));
                case Command.AssignPartition assign -> partition(assign.topicId(), assign.partition());
                case Command.SetPartitionLeader elections -> {
                    for (Command.SetPartitionLeader.TopicElections topic : elections.topics()) {
                        topic.partitions().forEach(one -> partition(topic.topicId(), one.partition()));
                    }
                }
                case Command.UpdateIsr update -> partition(update.topicId(), update.partition());
            }
        }

        /// A topic is created or deleted, with its configs.
        private void whole(Uuid topic, String name) {
            topics.add(topic);
            partitions.remove(topic);
            ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, name);
            configs.add(resource);
        }

        private void allPartitions(Uuid topic) {
            if (image.topic(topic).isEmpty()) return;
            topics.add(topic);
            partitions.remove(topic);
        }

        private void partition(Uuid topic, int partition) {
            if (topics.add(topic)) partitions.put(topic, new TreeSet<>());
            SortedSet<Integer> known = partitions.get(topic);
            if (known != null) known.add(partition);
        }
    }
}
