package io.chronik.partitions;

import io.chronik.replication.Partition;

/// Called on a partition's lane after its replica on this node has become the leader or stopped being it. Used by
/// coordinators. Must not block.
public interface LeadershipListener {
    void onLeading(Partition partition, int leaderEpoch);

    void onNotLeading(Partition partition, int leaderEpoch);
}
