/// Decisions about existing partitions: leader elections, ISR changes and reassignments, including those that drain
/// a node or grow an internal topic. [ReplicaTargets] and [TopicResizer] choose the nodes for those, and for the
/// balancer.
///
/// Start reading at [PartitionElections], whose rules the other classes share, then [AlterPartitions] and
/// [Reassignments].
@NullMarked
package io.chronik.metadata.controller.partitions;

import org.jspecify.annotations.NullMarked;
