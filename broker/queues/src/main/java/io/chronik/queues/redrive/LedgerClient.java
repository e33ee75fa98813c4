package io.chronik.queues.redrive;

import java.util.concurrent.CompletionStage;

/// Reaches the ledger on whichever node leads it. Thread-safe.
interface LedgerClient {
    /// False until the cluster's first redrive.
    boolean exists();

    /// One attempt. A request that fails may still have taken effect.
    CompletionStage<LedgerResponse> send(LedgerRequest request);
}
