package io.chronik.replication;

import io.chronik.base.Lane;
import org.apache.kafka.common.TopicIdPartition;

/// The changes that one kind of caller may make to a [Partition]. Such a caller gets its part, and never the whole.
/// The methods of this class are for any thread, and those of a part run on the [#lane()] unless they say otherwise.
public abstract sealed class ReplicaPart
        permits ReplicaWriter, ReplicaRetention, ReplicaTiering, ReplicaMirror, ReplicaLoading, ReplicaRepair {
    final ReplicaState replica;

    ReplicaPart(ReplicaState replica) {
        this.replica = replica;
    }

    public final TopicIdPartition id() {
        return replica.id;
    }

    public final Lane lane() {
        return replica.lane;
    }

    /// The latest published state.
    public final PartitionView view() {
        return replica.view();
    }

    public final ReadOnlyReplica readOnly() {
        return replica.partition;
    }
}
