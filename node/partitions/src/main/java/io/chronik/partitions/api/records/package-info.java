/// The handlers of requests about a partition's log: Produce, ListOffsets, DeleteRecords, OffsetForLeaderEpoch,
/// DescribeProducers and DescribeLogDirs. They find the local replica with [PartitionLookup], then either read its
/// published view or send work to its lane.
///
/// Start reading at [ProduceHandler].
@NullMarked
package io.chronik.partitions.api.records;

import org.jspecify.annotations.NullMarked;
