package io.chronik.server.partitions;

import io.chronik.log.config.LogSettings.Durability;
import io.chronik.log.read.LogView;
import io.chronik.metadata.PartitionImage;
import java.util.List;

/// How much of its data a replica has lost.
enum ReplicaLoss {
    NONE,
    /// The log cannot be opened. Its data may be intact.
    UNREADABLE,
    /// Some ranges are damaged.
    PARTS,
    /// Committed records are missing at the end of the log, or the whole log is gone.
    COMMITTED;

    /// `committed` is the checkpointed high watermark. Without fsync, a power failure can lose the end of a log, as
    /// in Kafka, so such a log is considered lost only if it is empty.
    static ReplicaLoss of(LogView log, long committed, Durability durability) {
        boolean empty = log.sizeBytes() == 0;
        boolean ends = committed > log.endOffset() && (empty || durability == Durability.FSYNC);
        if (ends || (empty && log.damaged())) return COMMITTED;
        return log.damaged() ? PARTS : NONE;
    }

    /// Whether the replica must go offline, so that another one leads and it is copied again. A partition's only
    /// replica never does. The last ISR member keeps serving if only some ranges are damaged. If it has lost
    /// committed records at the end, the partition stays without a leader instead.
    boolean goesOffline(int node, PartitionImage state) {
        if (this == NONE || state.replicas().size() == 1) return false;
        return this == COMMITTED
                || !(state.isr().equals(List.of(node)) || state.candidates().equals(List.of(node)));
    }
}
