package io.chronik.partitions;

import io.chronik.replication.ReadOnlyReplica;

/// Called on a partition's lane after its replica on this node has become the leader or stopped being it. Used by
/// coordinators. Must not block.
public interface LeadershipListener {
    void onLeading(ReadOnlyReplica partition, int leaderEpoch);

    void onNotLeading(ReadOnlyReplica partition, int leaderEpoch);
}
