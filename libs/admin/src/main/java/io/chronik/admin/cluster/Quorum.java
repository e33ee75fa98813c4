package io.chronik.admin.cluster;

import io.chronik.protocol.AdminResults;
import io.chronik.protocol.health.VoterProgress;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.QuorumInfo;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;

/// The metadata quorum as its leader sees it. `highWatermark` is how far the log is committed.
public record Quorum(int leader, long epoch, long highWatermark, List<Replica> voters, List<Replica> observers) {
    /// One replica of the metadata log. `lag` is the number of entries that it is behind the leader.
    /// `lastCaughtUpMs` is when it last had the whole log, by the leader's clock.
    public record Replica(
            int id,
            String directoryId,
            long logEndOffset,
            long lag,
            @Nullable Long lastCaughtUpMs) {}

    /// Empty if the cluster does not support DescribeQuorum.
    public static Optional<Quorum> of(Admin admin) {
        var response = admin.describeMetadataQuorum().quorumInfo();
        if (AdminResults.errorOf(response).orElse(null) instanceof UnsupportedVersionException) return Optional.empty();
        return Optional.of(of(AdminResults.await(response)));
    }

    public static Quorum of(QuorumInfo info) {
        long end = info.voters().stream()
                .filter(voter -> voter.replicaId() == info.leaderId())
                .mapToLong(QuorumInfo.ReplicaState::logEndOffset)
                .findFirst()
                .orElse(info.highWatermark());
        return new Quorum(
                info.leaderId(),
                info.leaderEpoch(),
                info.highWatermark(),
                replicas(info.voters(), end),
                replicas(info.observers(), end));
    }

    private static List<Replica> replicas(List<QuorumInfo.ReplicaState> states, long end) {
        return states.stream()
                .map(state -> new Replica(
                        state.replicaId(),
                        state.replicaDirectoryId().toString(),
                        state.logEndOffset(),
                        Math.max(0, end - Math.max(0, state.logEndOffset())),
                        known(state.lastCaughtUpTimestamp())))
                .sorted(Comparator.comparingInt(Replica::id))
                .toList();
    }

    private static @Nullable Long known(OptionalLong timestamp) {
        return timestamp.isPresent() && timestamp.getAsLong() >= 0 ? timestamp.getAsLong() : null;
    }

    /// The nodes whose votes can be counted on: they follow the leader with the data directory that votes.
    public List<Integer> workingVoters() {
        return voters.stream().filter(this::works).map(Replica::id).toList();
    }

    private boolean works(Replica voter) {
        return progress().works(progressOf(voter));
    }

    private boolean isDisplaced(Replica voter) {
        return progress().isDisplaced(progressOf(voter));
    }

    private VoterProgress progress() {
        return new VoterProgress(
                leader,
                highWatermark,
                voters.stream().map(Quorum::progressOf).toList(),
                observers.stream().map(Quorum::progressOf).toList());
    }

    private static VoterProgress.Replica progressOf(Replica replica) {
        return new VoterProgress.Replica(
                replica.id(), replica.logEndOffset(), Objects.requireNonNullElse(replica.lastCaughtUpMs(), -1L));
    }

    /// One warning for each of the `active` nodes whose vote cannot be counted on.
    public List<String> warnings(List<Integer> active) {
        return voters.stream()
                .filter(voter -> active.contains(voter.id()) && !works(voter))
                .map(voter -> "node " + voter.id() + " cannot vote in the metadata quorum: "
                        + (isDisplaced(voter)
                                ? "its vote is still with another data directory"
                                : "it is not keeping up with the metadata log"))
                .toList();
    }

    /// Like [#roleOf], but `lagging` for a voter that does not keep up.
    public String roleOfActive(int node) {
        String role = roleOf(node);
        return role.equals("voter") && !workingVoters().contains(node) ? "lagging" : role;
    }

    /// `leader`, `voter`, `observer`, or `-` if the leader knows of no replica on the node.
    public String roleOf(int node) {
        if (node == leader) {
            return "leader";
        }
        if (voters.stream().anyMatch(voter -> voter.id() == node && !isDisplaced(voter))) {
            return "voter";
        }
        return observers.stream().anyMatch(observer -> observer.id() == node) ? "observer" : "-";
    }
}
