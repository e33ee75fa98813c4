package io.chronik.queues.redrive;

import io.chronik.admin.redrive.RedriveResponse.Outcome;
import io.chronik.queues.partition.stored.LetterId;
import io.chronik.queues.partition.stored.StoredLetter;
import java.util.List;
import java.util.Optional;

/// The response to a [LedgerRequest].
sealed interface LedgerResponse {
    /// One outcome for each candidate, up to the one that reached the limit.
    record Returned(List<Outcome> outcomes) implements LedgerResponse {}

    /// @param unfinishedCount of the whole share partition
    /// @param changedMs no letter of the share partition has changed its state since; empty if that is not known
    record Exchanged(List<StoredLetter> taken, long unfinishedCount, Optional<Long> changedMs)
            implements LedgerResponse {
        Exchanged(List<StoredLetter> taken, long unfinishedCount) {
            this(taken, unfinishedCount, Optional.empty());
        }
    }

    /// A newer leader of the share partition has taken letters. Nothing was changed.
    record Fenced() implements LedgerResponse {}

    /// @param letters the first unfinished one of each dead-letter partition
    record Unfinished(List<LetterId> letters) implements LedgerResponse {}

    /// @param queues those of the group that have unfinished letters
    record Counted(List<QueueCount> queues) implements LedgerResponse {}

    record QueueCount(QueueId queue, long unfinishedCount) {}

    record Woken() implements LedgerResponse {}
}
