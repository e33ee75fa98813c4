package io.chronik.metadata.controller.partitions;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.Rebalance.PartitionKey;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.TrashCommand;
import io.chronik.metadata.TrashedTopic;
import io.chronik.metadata.election.Elr;
import io.chronik.metadata.election.FormerDirectory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/// Decides about the partitions that are left without a leader when a node registers with another data directory, or
/// an older copy of its own. Nothing is committed without a leader, so a directory that was complete stays complete
/// until the next election. The same holds for a trashed partition until it is restored.
///
/// @param before the image without the registration
/// @param after the image in which the node has left all ISRs
public record DirectoryChange(int nodeId, ClusterImage before, ClusterImage after) {
    /// Records the directory that the node had, and makes the one that it has a candidate again where it was one.
    /// `previousIndex` is the last metadata index in that directory.
    public List<Command> onOtherDirectory(long previousIndex) {
        if (MetadataVersions.finalized(before) < MetadataVersions.FORMER_DIRECTORIES) return new ArrayList<>();
        Uuid directoryId = after.node(nodeId).orElseThrow().directoryId();
        List<Command> commands = new ArrayList<>();
        for (FormerDirectory former : new TreeMap<>(before.formerDirectories()).values()) {
            boolean isBack = former.id().equals(directoryId);
            if (isBack && previousIndex < former.reportedIndex()) continue; // An older copy of it.
            if (isBack) {
                commands.addAll(readmit(former));
                commands.addAll(readmitInTrash(former));
            }
            if (isBack || former.replicas().stream().noneMatch(this::isAwaited))
                commands.add(new Command.RemoveFormerDirectory(former.id()));
        }
        replaced().parts().forEach(part -> commands.add(new Command.AddFormerDirectory(part)));
        return commands;
    }

    /// Gives an older copy of the node's directory the partitions that have no other replica. That is an unclean
    /// election, because they may have had later records.
    public List<Command> onRestoredDirectory() {
        ElectionBatches batches = new ElectionBatches();
        for (FormerDirectory.Replica replica : replaced().replicas()) {
            waiting(replica)
                    .filter(state -> state.replicas().size() == 1)
                    .ifPresent(state -> batches.add(
                            replica.topicId(),
                            new Command.Election(
                                    replica.partition(),
                                    PartitionImage.NO_LEADER,
                                    state.replicas(),
                                    state.leaderEpoch() + 1,
                                    state.partitionEpoch() + 1,
                                    true)));
        }
        return batches.commands();
    }

    private FormerDirectory replaced() {
        List<FormerDirectory.Replica> replicas = new ArrayList<>();
        for (TopicImage topic : after.topicsOf(nodeId)) {
            List<PartitionImage> earlier =
                    before.topic(topic.id()).orElseThrow().partitions();
            for (int index = 0; index < earlier.size(); index++) {
                PartitionImage state = topic.partitions().get(index);
                if (earlier.get(index).isCandidate(nodeId) && !state.hasLeader())
                    replicas.add(new FormerDirectory.Replica(topic.id(), index, state.leaderEpoch()));
            }
        }
        for (TrashedTopic topic : after.trash().oldestFirst()) {
            List<PartitionImage> earlier =
                    before.trash().topic(topic.id()).orElseThrow().partitions();
            for (int index = 0; index < earlier.size(); index++) {
                PartitionImage state = topic.partitions().get(index);
                if (earlier.get(index).isCandidate(nodeId) && state.isr().isEmpty())
                    replicas.add(new FormerDirectory.Replica(topic.id(), index, state.leaderEpoch()));
            }
        }
        NodeImage node = before.node(nodeId).orElseThrow();
        return new FormerDirectory(node.directoryId(), nodeId, node.reportedIndex(), replicas);
    }

    private List<Command> readmit(FormerDirectory former) {
        ElectionBatches batches = new ElectionBatches();
        for (FormerDirectory.Replica replica : former.replicas())
            waiting(replica)
                    .filter(state -> state.replicas().contains(nodeId))
                    .ifPresent(state -> batches.add(replica.topicId(), asCandidate(replica.partition(), state)));
        return batches.commands();
    }

    private List<Command> readmitInTrash(FormerDirectory former) {
        Map<Uuid, List<PartitionImage>> changed = new TreeMap<>();
        for (FormerDirectory.Replica replica : former.replicas()) {
            PartitionImage state = waitingInTrash(replica).orElse(null);
            if (state == null || !state.replicas().contains(nodeId)) continue;
            Command.Election election = asCandidate(replica.partition(), state);
            changed.computeIfAbsent(
                            replica.topicId(),
                            id -> new ArrayList<>(
                                    after.trash().topic(id).orElseThrow().partitions()))
                    .set(
                            replica.partition(),
                            new PartitionImage(
                                    state.replicas(),
                                    state.adding(),
                                    state.removing(),
                                    election.isr(),
                                    PartitionImage.NO_LEADER,
                                    state.leaderEpoch(),
                                    state.partitionEpoch(),
                                    state.uncleanEpoch(),
                                    election.elr()));
        }
        List<Command> commands = new ArrayList<>();
        changed.forEach((id, partitions) -> commands.addAll(TrashCommand.ofPartitions(id, partitions)));
        return commands;
    }

    /// The election as after an unclean start: an only replica is in sync, and any other is compared with its peers.
    private Command.Election asCandidate(int partition, PartitionImage state) {
        boolean isOnly = state.replicas().size() == 1;
        List<Integer> lastKnown = Stream.concat(state.elr().lastKnown().stream(), Stream.of(nodeId))
                .toList();
        return new Command.Election(
                partition,
                PartitionImage.NO_LEADER,
                isOnly ? state.replicas() : state.isr(),
                state.leaderEpoch(),
                state.partitionEpoch() + 1,
                false,
                isOnly ? Elr.NONE : Elr.of(state.elr().eligible(), lastKnown));
    }

    private boolean isAwaited(FormerDirectory.Replica replica) {
        return waiting(replica).isPresent() || waitingInTrash(replica).isPresent();
    }

    private Optional<PartitionImage> waitingInTrash(FormerDirectory.Replica replica) {
        return after.trash()
                .topic(replica.topicId())
                .map(topic -> topic.partitions().get(replica.partition()))
                .filter(state -> state.leaderEpoch() == replica.leaderEpoch());
    }

    /// The replica's partition, if it has had no leader since.
    private Optional<PartitionImage> waiting(FormerDirectory.Replica replica) {
        return new PartitionKey(replica.topicId(), replica.partition())
                .in(after)
                .filter(state -> state.leaderEpoch() == replica.leaderEpoch());
    }
}
