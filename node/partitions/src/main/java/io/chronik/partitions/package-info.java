/// The partition replicas of this node, which are opened, assigned their roles, closed and deleted as the metadata
/// changes. It relies on the metadata image, the log store, and the `replication` module.
///
/// Start reading at [PartitionRegistry], which finds replicas, and [ReplicaLifecycle], which opens and closes them.
/// [OfflineReplicas] handles replicas whose data is lost or unreadable, and
/// [PartitionMaintenance] has the periodic tasks: ISR checks, retention, compaction and checkpoints.
@NullMarked
package io.chronik.partitions;

import org.jspecify.annotations.NullMarked;
