package io.chronik.transactions.coordinator;

import java.util.concurrent.CompletableFuture;

/// Allocates producer ids that are unique in the cluster. Any thread.
@FunctionalInterface
public interface ProducerIds {
    /// Fails with a retriable `ApiException` when there is none at the moment.
    CompletableFuture<Long> next();
}
