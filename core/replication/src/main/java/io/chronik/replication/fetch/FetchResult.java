package io.chronik.replication.fetch;

import io.chronik.log.checkpoint.LogHistory;
import io.chronik.log.checkpoint.LogStart;
import io.chronik.log.cleaner.PurgeLimit;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/// The leader's response to the [FetchPoint] with the same fetch id.
public sealed interface FetchResult {
    long fetchId();

    /// Complete batches from the fetch offset on, possibly none. The buffer is valid only during the call that
    /// delivers it.
    ///
    /// @param leaderRetainedBytes what the leader has behind an unconfirmed start, or 0 if it has not said
    /// @param leaderCompactedBytes see `PartitionView.compactedBytesFor`; empty from an older release
    /// @param history what the leader's log knows about the offsets of these batches
    /// @param purgeLimit the response to a [FetchPoint#settledOffset()]
    record Records(
            long fetchId,
            MemoryRecords records,
            long leaderHighWatermark,
            LogStart leaderStart,
            long leaderRetainedBytes,
            OptionalLong leaderCompactedBytes,
            LogHistory history,
            Optional<PurgeLimit> purgeLimit)
            implements FetchResult {
        /// Records from a log that is not compacted.
        public Records(long fetchId, MemoryRecords records, long leaderHighWatermark, LogStart leaderStart) {
            this(
                    fetchId,
                    records,
                    leaderHighWatermark,
                    leaderStart,
                    0,
                    OptionalLong.empty(),
                    LogHistory.NONE,
                    Optional.empty());
        }
    }

    /// The follower's log has diverged. `epoch` is the leader's largest epoch that is not above the follower's last
    /// one, and it ends at `endOffset` (KIP-595).
    record Diverged(long fetchId, int epoch, long endOffset) implements FetchResult {}

    /// The fetch offset is outside the leader's log, [leaderStart, leaderEndOffset].
    /// For [FetchPoint#NO_OFFSET], the end is that of the follower's last epoch, if it has named one.
    /// `history` has the leader's level, and its producers at that start offset if the follower must restart there.
    record OutOfRange(
            long fetchId, LogStart leaderStart, long leaderRetainedBytes, long leaderEndOffset, LogHistory history)
            implements FetchResult {
        /// The result from a leader that has not said what it retains.
        public OutOfRange(long fetchId, LogStart leaderStart, long leaderEndOffset, LogHistory history) {
            this(fetchId, leaderStart, 0, leaderEndOffset, history);
        }
    }

    record Failed(long fetchId, Errors error) implements FetchResult {}
}
