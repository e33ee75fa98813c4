/// Repairs the damaged ranges of this node's replicas from other replicas and from the object store
/// (`docs/design/log.md`).
///
/// Start at [Repairs], which runs a [RepairRound] for each damaged replica. [RangeSearch] looks for a copy of some
/// offsets, [RangeHandler] is the other replica's side, and [ReplicaMatch] decides whether its batches may be used.
///
/// [ReplicaComparison] finds wrong batches by a [BatchVote], for scrubs and for [EpochConfirmations].
@NullMarked
package io.chronik.partitions.repair;

import org.jspecify.annotations.NullMarked;
