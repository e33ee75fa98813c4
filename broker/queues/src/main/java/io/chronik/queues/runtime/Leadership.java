package io.chronik.queues.runtime;

import io.chronik.base.Lane;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import org.apache.kafka.server.share.SharePartitionKey;

/// One share partition in one leader epoch: what all parts of its [SharePartitionLeader] have in common.
record Leadership(
        RuntimeContext context,
        Lane lane,
        String groupId,
        ReadOnlyReplica replica,
        int leaderEpoch,
        CurrentConfig config) {

    SharePartitionKey key() {
        return SharePartitionKey.getInstance(groupId, replica.id());
    }

    /// Any thread.
    boolean lastsIn(PartitionView view) {
        return view.leading() && view.leaderEpoch() == leaderEpoch;
    }

    long wallClockMs() {
        return context.clock().nowMs();
    }
}
