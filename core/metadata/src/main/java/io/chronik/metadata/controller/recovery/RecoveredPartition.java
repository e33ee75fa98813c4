package io.chronik.metadata.controller.recovery;

import io.chronik.metadata.PartitionImage;
import org.apache.kafka.common.TopicIdPartition;

/// What a recovery makes of one partition.
///
/// @param before its state in the surviving metadata
/// @param leader the survivor whose `log` becomes the partition's
public record RecoveredPartition(
        TopicIdPartition id, Status status, PartitionImage before, PartitionImage after, int leader, Survivor.Log log) {

    /// How much of the partition survives, as far as the surviving metadata can tell.
    public enum Status {
        /// A survivor was in the ISR, so it has every record that was acknowledged with acks=all.
        IN_SYNC,
        /// No survivor was in the ISR. Acknowledged records from the end offset on may be lost.
        BEHIND,
        /// The best replica has lost records that it once held.
        DAMAGED,
        /// The copy in the object store has records that the best survivor lacks, and replaces the local logs.
        FROM_STORE,
        /// No survivor had a replica. The partition starts again empty.
        NO_REPLICA
    }
}
