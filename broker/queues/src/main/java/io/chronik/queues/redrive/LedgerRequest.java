package io.chronik.queues.redrive;

import io.chronik.base.Tags;
import io.chronik.protocol.extension.Extension;
import io.chronik.queues.partition.stored.LetterId;
import io.chronik.queues.partition.stored.StoredLetter;
import java.util.List;
import java.util.Optional;

/// What nodes send each other about redriven records.
sealed interface LedgerRequest {
    static Extension<LedgerRequest, LedgerResponse> extension() {
        return new Extension<>(Tags.PEER_REDRIVE, "redrive", LedgerRequest.class, LedgerResponse.class);
    }

    /// A request to the ledger's leader: returns those of `candidates` that were not returned before, in order, up to
    /// `limit`.
    ///
    /// @param logStart the start of the candidates' dead-letter partition; what lies before it can be forgotten
    record Return(List<Candidate> candidates, LetterId logStart, int limit, boolean dryRun) implements LedgerRequest {}

    /// @param isDuplicate marks the letter as finished instead, because another copy of it has been returned
    record Candidate(QueueId queue, LetterId letter, boolean isDuplicate) {}

    /// A request from a share partition's leader to the ledger's: stores `changes`, and takes the first `wanted`
    /// letters that are unfinished afterwards. Taking letters fences all earlier leaders of the share partition.
    ///
    /// @param from where the letters begin; only from metadata version 10 on
    record Exchange(QueueId queue, int leaderEpoch, List<StoredLetter> changes, int wanted, Optional<LetterId> from)
            implements LedgerRequest {}

    /// A request to the ledger's leader, from metadata version 10 on: the unfinished letters count as never returned.
    record Withdraw(QueueId queue) implements LedgerRequest {}

    /// A request to the ledger's leader, from metadata version 10 on.
    record Count(String groupId) implements LedgerRequest {}

    /// A request to the ledger's leader, before retention deletes dead letters.
    record FindUnfinished() implements LedgerRequest {}

    /// A request to the leader of share partitions: they have new letters.
    ///
    /// @param from the first of them; only from metadata version 10 on
    record Wake(List<QueueId> queues, Optional<LetterId> from) implements LedgerRequest {}
}
