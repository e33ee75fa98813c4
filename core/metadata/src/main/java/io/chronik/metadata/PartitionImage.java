package io.chronik.metadata;

import io.chronik.metadata.election.Elr;
import java.util.List;

/// The assignment and leadership of a partition.
///
/// @param replicas in order of preference. During a reassignment: the target replicas, followed by `removing`
/// @param adding the replicas that the partition did not have before. One that an earlier target had is also removing
/// @param isr a subset of `replicas`, which is empty if all its members have crashed or lost their data
/// @param leaderEpoch increases with every election
/// @param partitionEpoch increases with every change of this record
/// @param uncleanEpoch the leader epoch of the last unclean election, or [#NEVER]
public record PartitionImage(
        List<Integer> replicas,
        List<Integer> adding,
        List<Integer> removing,
        List<Integer> isr,
        int leader,
        int leaderEpoch,
        int partitionEpoch,
        int uncleanEpoch,
        Elr elr) {
    public static final int NO_LEADER = -1;
    public static final int NEVER = -1;

    public PartitionImage {
        replicas = List.copyOf(replicas);
        adding = List.copyOf(adding);
        removing = List.copyOf(removing);
        isr = isr.equals(replicas) ? replicas : List.copyOf(isr);
    }

    /// A partition without eligible leader replicas.
    public PartitionImage(
            List<Integer> replicas,
            List<Integer> adding,
            List<Integer> removing,
            List<Integer> isr,
            int leader,
            int leaderEpoch,
            int partitionEpoch,
            int uncleanEpoch) {
        this(replicas, adding, removing, isr, leader, leaderEpoch, partitionEpoch, uncleanEpoch, Elr.NONE);
    }

    /// A partition without a reassignment that has never had an unclean election.
    public PartitionImage(List<Integer> replicas, List<Integer> isr, int leader, int leaderEpoch, int partitionEpoch) {
        this(replicas, List.of(), List.of(), isr, leader, leaderEpoch, partitionEpoch, NEVER);
    }

    /// A new partition: all epochs are 0, and the first ISR member leads.
    public static PartitionImage fresh(List<Integer> replicas, List<Integer> isr) {
        return new PartitionImage(replicas, isr, isr.getFirst(), 0, 0);
    }

    public PartitionImage withLeaderEpoch(int epoch) {
        return new PartitionImage(replicas, adding, removing, isr, leader, epoch, partitionEpoch, uncleanEpoch, elr);
    }

    public boolean hasLeader() {
        return leader != NO_LEADER;
    }

    /// Whether `node` can be elected without an unclean election.
    public boolean isCandidate(int node) {
        return isr.contains(node) || elr.contains(node);
    }

    public List<Integer> candidates() {
        return replicas.stream().filter(this::isCandidate).toList();
    }

    /// The candidates that `nextIsr` leaves out.
    public Elr outside(List<Integer> nextIsr) {
        List<Integer> trusted = replicas.stream()
                .filter(node -> isr.contains(node) || elr.eligible().contains(node))
                .toList();
        return Elr.of(trusted, elr.lastKnown()).filter(node -> !nextIsr.contains(node));
    }

    public boolean moving() {
        return !adding.isEmpty() || !removing.isEmpty();
    }

    PartitionImage with(Command.Election election) {
        return new PartitionImage(
                replicas,
                adding,
                removing,
                election.isr(),
                election.leader(),
                election.leaderEpoch(),
                election.partitionEpoch(),
                election.unclean() ? election.leaderEpoch() : uncleanEpoch,
                election.elr());
    }

    PartitionImage with(Command.UpdateIsr update) {
        return new PartitionImage(
                replicas,
                adding,
                removing,
                update.isr(),
                leader,
                leaderEpoch,
                update.partitionEpoch(),
                uncleanEpoch,
                update.elr());
    }
}
