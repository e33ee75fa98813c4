package io.chronik.server.partitions;

import io.chronik.log.config.LogSettings.Durability;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.segment.LogDamaged;
import io.chronik.metadata.PartitionImage;
import java.util.List;

/// How much of its data a replica has lost.
enum ReplicaLoss {
    NONE,
    /// The log cannot be opened. Its data may be intact.
    UNREADABLE,
    /// Some records are lost and cannot be repaired by range, so the replica is copied as a whole.
    PARTS,
    /// The log ends in batches whose leader epoch is unknown, or that no other replica can get.
    DOUBTFUL_END,
    /// Committed records are missing at the end of the log, or the whole log is gone.
    COMMITTED;

    /// `committed` is the checkpointed high watermark. Without fsync, a power failure can lose the end of a log, as
    /// in Kafka, so such a log is considered lost only if it is empty.
    static ReplicaLoss of(LogView log, long committed, Durability durability) {
        boolean empty = log.sizeBytes() == 0;
        boolean ends = committed > log.endOffset() && (empty || durability == Durability.FSYNC);
        return ends ? COMMITTED : NONE;
    }

    /// Where the log would have to end to have a believable last leader epoch, by which logs are compared. Nothing
    /// confirms the epoch of the last batch after a crash, but it cannot be above the partition's `leaderEpoch`.
    static long believableEndOffset(LogView log, int leaderEpoch) {
        long end = log.endOffset();
        for (DamagedRange range : log.damage().reversed()) {
            if (range.unseen() && range.toOffset() == end) end = Math.max(log.startOffset(), range.fromOffset());
        }
        if (log.lastEpoch() <= leaderEpoch || log.damaged()) return end;
        try (LogSlice last = log.locate(end - 1, end, 0, true)) {
            return log.epochs().starts().getLast().startOffset() == last.baseOffset() ? last.baseOffset() : end;
        } catch (LogDamaged foundByTheNextRead) {
            return end;
        }
    }

    /// Whether the replica must go offline, so that another one leads and it is copied again. A partition's only
    /// replica never does. The last ISR member keeps serving if only some ranges are damaged. If it has lost
    /// committed records at the end, the partition stays without a leader instead.
    boolean goesOffline(int node, PartitionImage state) {
        if (this == NONE || state.replicas().size() == 1) return false;
        if (this == DOUBTFUL_END) return state.candidates().stream().anyMatch(other -> other != node);
        return this == COMMITTED
                || !(state.isr().equals(List.of(node)) || state.candidates().equals(List.of(node)));
    }
}
