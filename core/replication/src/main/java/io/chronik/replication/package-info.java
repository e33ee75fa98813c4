/// The replication protocol for one partition: the leader and follower roles, the ISR (in-sync replicas), the high
/// watermark, and when an append is acknowledged.
///
/// Start reading at [Partition], then [Leading] with [ReplicaProgress], and then [Following]. Features and services
/// see a replica only as a [ReadOnlyReplica], or as the [ReplicaPart] for their job.
///
/// The package does no I/O and has no threads or clocks of its own, so the simulator runs it unchanged. It appends
/// to a [PartitionLog][io.chronik.log.PartitionLog], requests fsyncs from a
/// [DiskSyncer][io.chronik.log.sync.DiskSyncer], and reaches other nodes through [PartitionPeers].
@NullMarked
package io.chronik.replication;

import org.jspecify.annotations.NullMarked;
