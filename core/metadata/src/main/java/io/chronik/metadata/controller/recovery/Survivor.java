package io.chronik.metadata.controller.recovery;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/// A data directory that has outlived the majority of the voters.
///
/// @param logs the partitions that have files in the directory
public record Survivor(int nodeId, Uuid directoryId, Map<TopicIdPartition, Log> logs) {

    public Survivor {
        logs = Map.copyOf(logs);
    }

    /// A replica's log as the node would find it at its next start.
    ///
    /// @param lastEpoch the leader epoch of the last record, or -1
    /// @param damaged whether it has lost records that it once held
    /// @param epochs by the offset at which each begins
    public record Log(
            long startOffset,
            long endOffset,
            int lastEpoch,
            boolean damaged,
            List<OpenTransaction> open,
            NavigableMap<Long, Integer> epochs) {
        public static final Log EMPTY = new Log(0, 0, -1, false, List.of());

        public Log {
            open = List.copyOf(open);
        }

        /// A log without its earlier epochs.
        public Log(long startOffset, long endOffset, int lastEpoch, boolean damaged, List<OpenTransaction> open) {
            this(startOffset, endOffset, lastEpoch, damaged, open, Collections.emptyNavigableMap());
        }

        /// Whether its record at `offset` is known to be of another leader epoch.
        boolean differsAt(long offset, int epoch) {
            Map.Entry<Long, Integer> own = epochs.floorEntry(offset);
            return offset >= startOffset && offset < endOffset && own != null && own.getValue() != epoch;
        }
    }

    /// A transaction that has records in a log, but no marker.
    ///
    /// @param coordinatorEpoch that of the producer's last marker in this log, or -1
    public record OpenTransaction(long producerId, short producerEpoch, int coordinatorEpoch, long firstOffset) {}

    Log log(TopicIdPartition partition) {
        return logs.getOrDefault(partition, Log.EMPTY);
    }
}
