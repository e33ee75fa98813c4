/// Runs the share partitions of the topic partitions that this node leads (`docs/design/queues.md`). The
/// decisions are those of [io.chronik.queues.partition.SharePartition]; this package connects it to the log,
/// the share coordinator, the dead-letter writer and timers, all of which it gets from a
/// [io.chronik.queues.runtime.RuntimeContext].
///
/// Everything of one group runs on the lane of one [io.chronik.queues.runtime.ShareShard]. Start reading at
/// [io.chronik.queues.runtime.SharePartitionLeader].
@NullMarked
package io.chronik.queues.runtime;

import org.jspecify.annotations.NullMarked;
