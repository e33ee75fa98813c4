package io.chronik.metadata;

import io.chronik.metadata.election.Elr;
import io.chronik.metadata.election.FormerDirectory;
import io.chronik.metadata.share.AwaitedGroups;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;

/// A change of the cluster's state, replicated by Raft and applied in the same order on every node.
/// Everything that could differ between nodes (ids, epochs, times) is in the command.
///
/// The simple name of each record is its name on disk (`CommandCodec`): renaming one is a change of format.
public sealed interface Command
        permits BalancingCommand,
                Command.AddFormerDirectory,
                Command.AddNode,
                Command.AddPartitions,
                Command.AllocateProducerIds,
                Command.AssignPartition,
                Command.AwaitGroups,
                Command.BeginShutdown,
                Command.CreateTopic,
                Command.DeleteTopic,
                Command.DrainNode,
                Command.FenceNode,
                Command.Noop,
                Command.RaftEpoch,
                Command.RecordNodeIndexes,
                Command.RemoveFormerDirectory,
                Command.RemoveNode,
                Command.SetConfig,
                Command.SetFeature,
                Command.SetPartitionLeader,
                Command.UnfenceNode,
                Command.UpdateIsr,
                LinkCommand,
                RecoveryCommand,
                SecurityCommand,
                TierCommand,
                TrashCommand {
    /// Changes nothing, but takes an index in the log.
    record Noop() implements Command {}

    /// Only in snapshots, where it changes nothing: the offsets and timestamps of the batches that were committed in
    /// one epoch of the replaced log. The bounds are inclusive.
    record RaftEpoch(int epoch, long firstOffset, long lastOffset, long earliestMs, long latestMs) implements Command {}

    /// Creates a topic with its first partitions (partition i is `partitions.get(i)`) and its configs.
    record CreateTopic(String name, Uuid id, List<PartitionImage> partitions, SortedMap<String, String> configs)
            implements Command {
        public CreateTopic {
            partitions = List.copyOf(partitions);
            configs = sorted(configs);
        }
    }

    /// Partitions `firstPartition`, `firstPartition + 1`… of a topic that has exactly `firstPartition` of them.
    record AddPartitions(Uuid topicId, int firstPartition, List<PartitionImage> partitions) implements Command {
        public AddPartitions {
            partitions = List.copyOf(partitions);
        }
    }

    /// Deletes a topic with its partitions and configs.
    record DeleteTopic(Uuid topicId) implements Command {}

    /// Sets or replaces a topic's mark. The topic may be in the trash, or about to be created.
    record AwaitGroups(Uuid topicId, AwaitedGroups groups) implements Command {}

    /// Sets and removes dynamic configs of one topic, group or node. A BROKER resource with an empty name is the
    /// cluster-wide default.
    record SetConfig(ConfigResource resource, SortedMap<String, String> set, List<String> removed) implements Command {
        public SetConfig {
            set = sorted(set);
            removed = List.copyOf(removed);
        }
    }

    /// All producer ids below `nextProducerId` are allocated. The last block went to `nodeId` in its registration
    /// `nodeEpoch`.
    record AllocateProducerIds(int nodeId, long nodeEpoch, long nextProducerId) implements Command {}

    /// A node registers, for the first time or again with a larger epoch.
    record AddNode(NodeImage node) implements Command {}

    /// Unregisters a node. `epoch` is that of the registration that ends.
    record RemoveNode(int nodeId, long epoch) implements Command {}

    /// Records a directory that was replaced, or adds replicas to one that is recorded.
    record AddFormerDirectory(FormerDirectory directory) implements Command {}

    /// The directory has returned, or no partition waits for it any more.
    record RemoveFormerDirectory(Uuid directoryId) implements Command {}

    /// Fences a node that is presumed dead, so that it may not lead.
    record FenceNode(int nodeId, long epoch) implements Command {}

    /// Unfences a node that is alive and has caught up to its registration, so that it may lead.
    record UnfenceNode(int nodeId, long epoch) implements Command {}

    /// Begins a controlled shutdown. The node gets no new leaderships, and keeps its current ones until they have
    /// moved.
    record BeginShutdown(int nodeId, long epoch) implements Command {}

    /// Starts or cancels moving all replicas off a node.
    record DrainNode(int nodeId, boolean draining) implements Command {}

    /// Records the metadata index that each node has on its disk.
    record RecordNodeIndexes(List<NodeIndex> nodes) implements Command {
        public RecordNodeIndexes {
            nodes = List.copyOf(nodes);
        }

        public record NodeIndex(int nodeId, long epoch, long index) {}
    }

    /// Finalizes a feature level. Level 0 disables the feature.
    record SetFeature(String name, short level) implements Command {}

    /// Replaces a partition's whole state, including its replicas. Reassignments use it.
    record AssignPartition(Uuid topicId, int partition, PartitionImage state) implements Command {}

    /// The leader elections of many partitions.
    record SetPartitionLeader(List<TopicElections> topics) implements Command {
        public SetPartitionLeader {
            topics = List.copyOf(topics);
        }

        public record TopicElections(Uuid topicId, List<Election> partitions) {
            public TopicElections {
                partitions = List.copyOf(partitions);
            }
        }
    }

    /// One partition's new leader ([PartitionImage#NO_LEADER] for none), with its ISR and epochs. `unclean` means
    /// that the leader may lack acknowledged records.
    record Election(
            int partition,
            int leader,
            List<Integer> isr,
            int leaderEpoch,
            int partitionEpoch,
            boolean unclean,
            Elr elr) {
        public Election {
            isr = List.copyOf(isr);
        }

        public Election(
                int partition, int leader, List<Integer> isr, int leaderEpoch, int partitionEpoch, boolean unclean) {
            this(partition, leader, isr, leaderEpoch, partitionEpoch, unclean, Elr.NONE);
        }
    }

    /// An ISR change that the leader of `leaderEpoch` requested.
    record UpdateIsr(Uuid topicId, int partition, List<Integer> isr, int leaderEpoch, int partitionEpoch, Elr elr)
            implements Command {
        public UpdateIsr {
            isr = List.copyOf(isr);
        }

        public UpdateIsr(Uuid topicId, int partition, List<Integer> isr, int leaderEpoch, int partitionEpoch) {
            this(topicId, partition, isr, leaderEpoch, partitionEpoch, Elr.NONE);
        }
    }

    /// Whether `command` names an eligible leader replica, which its older versions cannot.
    static boolean hasElr(Command command) {
        Stream<Elr> all = switch (command) {
            case CreateTopic create -> create.partitions().stream().map(PartitionImage::elr);
            case AddPartitions add -> add.partitions().stream().map(PartitionImage::elr);
            case TrashCommand.SetTrashedPartitions set ->
                set.partitions().stream().map(PartitionImage::elr);
            case AssignPartition assign -> Stream.of(assign.state().elr());
            case UpdateIsr update -> Stream.of(update.elr());
            case SetPartitionLeader elections ->
                elections.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .map(Election::elr);
            default -> Stream.empty();
        };
        return !all.allMatch(Elr::isEmpty);
    }

    private static SortedMap<String, String> sorted(Map<String, String> map) {
        return Collections.unmodifiableSortedMap(new TreeMap<>(map));
    }
}
