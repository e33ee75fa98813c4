package io.chronik.metadata.controller.partitions;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/// The steps of a partition reassignment. The new replicas are added, catch up, and join the ISR like any other.
/// Once all target replicas are in the ISR, the old ones are removed.
public final class Reassignments {
    private Reassignments() {}

    /// The target replicas of a reassignment, or the current replicas if there is none.
    public static List<Integer> target(PartitionImage state) {
        return without(state.replicas(), state.removing());
    }

    /// The original replicas of a reassignment, or the current replicas if there is none.
    static List<Integer> original(PartitionImage state) {
        return without(state.replicas(), state.adding());
    }

    /// The state that completes the reassignment, once all target replicas are in the ISR and one of them can lead.
    /// The leader epoch increases even if the leader stays, which fences the requests of removed replicas.
    public static Optional<PartitionImage> next(PartitionImage state, IntPredicate mayLead) {
        if (!state.moving()) return Optional.empty();
        List<Integer> target = target(state);
        if (!state.isr().containsAll(target)) return Optional.empty();
        return settle(state, target, mayLead);
    }

    /// Completes at most `limit` reassignments whose target replicas have entered the ISR by an election, or could not
    /// lead when they did. An ISR proposal completes the others.
    public static List<Command> completeReady(ClusterImage image, int limit) {
        if (image.nodes().size() < 2) return new ArrayList<>();
        IntPredicate mayLead = new PartitionElections(image, _ -> false)::mayLead;
        List<Command> commands = new ArrayList<>();
        for (TopicImage topic : image.topicsById().values()) {
            int partition = 0;
            for (PartitionImage state : topic.partitions()) {
                int index = partition++;
                next(state, mayLead)
                        .ifPresent(done -> commands.add(new Command.AssignPartition(topic.id(), index, done)));
                if (commands.size() >= limit) return commands;
            }
        }
        return commands;
    }

    /// Ends the reassignment with `replicas`, a subset of the current ones. Empty if none of them could lead.
    static Optional<PartitionImage> settle(PartitionImage state, List<Integer> replicas, IntPredicate mayLead) {
        List<Integer> isr = replicas.stream().filter(state.isr()::contains).toList();
        int leader = state.leader();
        if (!isr.contains(leader)) {
            leader = isr.stream().filter(mayLead::test).findFirst().orElse(PartitionImage.NO_LEADER);
            if (leader == PartitionImage.NO_LEADER) return Optional.empty();
        }
        boolean newTerm =
                leader != state.leader() || replicas.size() < state.replicas().size();
        return Optional.of(new PartitionImage(
                replicas,
                List.of(),
                List.of(),
                isr,
                leader,
                newTerm ? state.leaderEpoch() + 1 : state.leaderEpoch(),
                state.partitionEpoch() + 1,
                state.uncleanEpoch(),
                state.elr().filter(replicas::contains)));
    }

    public static List<Integer> without(List<Integer> replicas, List<Integer> others) {
        return others.isEmpty()
                ? replicas
                : replicas.stream().filter(replica -> !others.contains(replica)).toList();
    }
}
