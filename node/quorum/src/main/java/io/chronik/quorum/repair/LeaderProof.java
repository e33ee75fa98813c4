package io.chronik.quorum.repair;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DescribeQuorumResponseData.PartitionData;
import org.apache.kafka.common.message.DescribeQuorumResponseData.ReplicaState;

/// What two reports of a leader prove to a node that has forgotten entries or votes. Both were requested after the
/// node had stopped voting, and epochs never go back, so a voter that has fetched between them was in no later
/// epoch while the node still voted.
enum LeaderProof {
    /// The leader may have been replaced, or cannot commit without the node.
    NONE,
    /// The quorum works without the node, but a silent voter may hold its vote for a later epoch.
    MAJORITY,
    /// No later epoch has the node's vote or acknowledgement, so the leader's log has all that was promised.
    ALL_VOTERS;

    static LeaderProof of(int nodeId, PartitionData first, PartitionData second) {
        if (first.leaderEpoch() != second.leaderEpoch()) return NONE;
        long sinceMs = leader(first).lastFetchTimestamp();
        List<ReplicaState> others = second.currentVoters().stream()
                .filter(voter -> voter.replicaId() != nodeId)
                .toList();
        long following = others.stream()
                .filter(voter -> voter.lastFetchTimestamp() > sinceMs)
                .count();
        if (following <= second.currentVoters().size() / 2) return NONE;
        return following == others.size() ? ALL_VOTERS : MAJORITY;
    }

    /// The leader's state, whose fetch time is the time of the report. A leader that is removing itself is listed as an
    /// observer.
    static ReplicaState leader(PartitionData report) {
        return Stream.concat(report.currentVoters().stream(), report.observers().stream())
                .filter(replica -> replica.replicaId() == report.leaderId())
                .findFirst()
                .orElseThrow();
    }
}
