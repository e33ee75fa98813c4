package io.chronik.queues.redrive;

import io.chronik.metadata.ClusterImage;
import io.chronik.queues.deadletter.DeadLetters;
import io.chronik.queues.deadletter.KeptReads;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/// For a share partition to which nobody returns dead letters.
public final class NothingRedriven implements LedgerClient {
    private NothingRedriven() {}

    public static RedriveQueue.Factory factory(DeadLetters deadLetters, KeptReads memory) {
        var context = new RedriveContext(
                new NothingRedriven(),
                deadLetters,
                _ -> Optional.empty(),
                _ -> Optional.empty(),
                _ -> Optional.empty(),
                () -> ClusterImage.EMPTY,
                memory,
                new RedriveReport(() -> 0));
        return target -> new RedriveQueue(context, target, _ -> {});
    }

    @Override
    public boolean exists() {
        return false;
    }

    @Override
    public CompletionStage<LedgerResponse> send(LedgerRequest request) {
        throw new AssertionError("there is no ledger");
    }
}
