package io.chronik.replication;

/// What a replica does in one leader epoch. What it knows for that epoch alone is in here, and ends with it.
sealed interface ReplicaRole permits ReplicaRole.Idle, ReplicaRole.Closed, Leading, Following {
    /// Waiting for the metadata, or without a leader, or not a replica.
    record Idle() implements ReplicaRole {}

    /// For good.
    record Closed() implements ReplicaRole {}
}
