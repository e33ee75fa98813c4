package io.chronik.metadata.controller.partitions;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TrashCommand;
import io.chronik.metadata.TrashedTopic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/// Gives the partitions of a trashed topic their state after a restore. Nobody has elected leaders for them
/// meanwhile, and their nodes may have gone.
///
/// Only a replica that was in the ISR at the deletion and still has its data may lead, because only those have every
/// committed record. The replicas of nodes that were removed are replaced, and catch up like any other.
public final class RestoredPartitions {
    private final ClusterImage image;
    private final PartitionElections elections;
    private final ReplicaTargets targets;
    private final int leaderEpoch;

    /// `leaderEpoch` is greater than any that the topic has had.
    public RestoredPartitions(ClusterImage image, int leaderEpoch) {
        this.image = image;
        this.elections = new PartitionElections(image, _ -> false);
        this.targets = new ReplicaTargets(image);
        this.leaderEpoch = leaderEpoch;
    }

    /// Makes `node` last known in the trashed partitions, so that its logs are compared after a restore.
    public static List<Command> onUncleanStart(ClusterImage image, int node) {
        if (!ElrPolicy.isEnabled(image)) return new ArrayList<>();
        List<Command> commands = new ArrayList<>();
        for (TrashedTopic topic : image.trash().oldestFirst()) {
            List<PartitionImage> doubted = topic.partitions().stream()
                    .map(state -> doubting(state, node))
                    .toList();
            if (!doubted.equals(topic.partitions())) commands.addAll(TrashCommand.ofPartitions(topic.id(), doubted));
        }
        return commands;
    }

    private static PartitionImage doubting(PartitionImage state, int node) {
        if (state.replicas().size() == 1 || !state.isCandidate(node)) return state;
        List<Integer> isr = Reassignments.without(state.isr(), List.of(node));
        return new PartitionImage(
                state.replicas(),
                state.adding(),
                state.removing(),
                isr,
                state.leader() == node ? PartitionImage.NO_LEADER : state.leader(),
                state.leaderEpoch(),
                state.partitionEpoch(),
                state.uncleanEpoch(),
                state.outside(isr).doubting(node));
    }

    /// The state of a partition whose replicas `complete`, at least one, have all its committed records. It has no
    /// leader yet if none of those is both alive and in the ISR.
    public PartitionImage clean(PartitionImage trashed, List<Integer> complete) {
        PartitionImage placed = onRegisteredNodes(trashed);
        // An only replica has no other log to be compared with.
        List<Integer> inSync = placed.replicas().size() == 1
                ? complete
                : trashed.isr().stream().filter(complete::contains).toList();
        List<Integer> alive = inSync.stream().filter(elections::mayLead).toList();
        int leader = alive.contains(trashed.leader())
                ? trashed.leader()
                : alive.stream().findFirst().orElse(PartitionImage.NO_LEADER);
        PartitionImage state = new PartitionImage(
                placed.replicas(),
                placed.adding(),
                placed.removing(),
                alive.isEmpty() ? inSync : alive,
                leader,
                leaderEpoch,
                trashed.partitionEpoch() + 1,
                trashed.uncleanEpoch(),
                (trashed.elr().isEmpty() || alive.isEmpty() ? trashed.elr() : trashed.outside(alive))
                        .filter(node ->
                                complete.contains(node) && placed.replicas().size() > 1));
        return Reassignments.next(state, elections::mayLead).orElse(state);
    }

    /// The state of a partition that has lost all its in-sync replicas: an unclean election among the others,
    /// preferably of one that `hasData`. Empty if no node can lead it.
    public Optional<PartitionImage> unclean(PartitionImage trashed, IntPredicate hasData) {
        List<Integer> replicas = onRegisteredNodes(trashed).replicas();
        return replicas.stream()
                .filter(elections::mayLead)
                .min(Comparator.comparing(node -> !hasData.test(node)))
                .map(leader -> new PartitionImage(
                        replicas,
                        List.of(),
                        List.of(),
                        List.of(leader),
                        leader,
                        leaderEpoch,
                        trashed.partitionEpoch() + 1,
                        leaderEpoch));
    }

    private PartitionImage onRegisteredNodes(PartitionImage trashed) {
        List<Integer> gone = trashed.replicas().stream()
                .filter(node -> image.node(node).isEmpty())
                .toList();
        if (gone.isEmpty()) return trashed;
        // A reassignment that has lost a node is abandoned, and all remaining replicas stay.
        List<Integer> replicas = new ArrayList<>(Reassignments.without(trashed.replicas(), gone));
        while (replicas.size() < Reassignments.target(trashed).size()) {
            Optional<Integer> next = targets.nextEvenIfDown(replicas);
            if (next.isEmpty()) break;
            replicas.add(next.get());
        }
        return new PartitionImage(replicas, List.of(), PartitionImage.NO_LEADER, 0, 0);
    }
}
