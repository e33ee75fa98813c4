package io.chronik.log.checkpoint;

import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.producer.ProducerSnapshot;
import java.util.Optional;

/// What a log knows beyond the records that it still has. Each way of copying a log carries this, or rebuilds it from
/// the batches that compaction keeps for that purpose (`docs/design/copies.md`). Immutable.
///
/// @param epochs also of the offsets whose batches compaction has removed
/// @param level how far tombstones and transaction markers are purged
/// @param producers their sequences, transactions and skipped batches. Empty if the receiver replays the batches.
public record LogHistory(LeaderEpochHistory epochs, CompactionLevel level, Optional<ProducerSnapshot> producers) {
    /// The history of a source that has lost no batch, or whose release sends none.
    public static final LogHistory NONE =
            new LogHistory(LeaderEpochHistory.EMPTY, CompactionLevel.NONE, Optional.empty());
}
