package io.chronik.transactions.coordinator;

import java.util.concurrent.CompletableFuture;

/// Gives out ids that no producer of the cluster has had. Any thread.
@FunctionalInterface
public interface ProducerIds {
    /// Fails with a retriable `ApiException` when there is none at the moment.
    CompletableFuture<Long> next();
}
