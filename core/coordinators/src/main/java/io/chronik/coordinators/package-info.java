/// The runtime of a coordinator: a replicated state machine whose state is stored in the partitions of one internal
/// topic, and held in memory by the nodes that lead them.
///
/// Start reading at [Coordinator][io.chronik.coordinators.Coordinator]. A feature implements
/// [CoordinatorShards][io.chronik.coordinators.CoordinatorShards], usually with Kafka's coordinator runtime on
/// [ShardPorts][io.chronik.coordinators.ShardPorts]. The server implements
/// [CoordinatorLog][io.chronik.coordinators.CoordinatorLog]. This module knows nothing about groups or
/// transactions.
@NullMarked
package io.chronik.coordinators;

import org.jspecify.annotations.NullMarked;
