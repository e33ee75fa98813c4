package io.chronik.replication;

/// The role of a replica in one leader epoch. It holds the state that is valid only for that epoch.
sealed interface ReplicaRole permits ReplicaRole.Idle, ReplicaRole.Closed, Leading, Following {
    /// No metadata has arrived yet, the partition has no leader, or this node is not a replica.
    record Idle() implements ReplicaRole {}

    /// The final state.
    record Closed() implements ReplicaRole {}
}
