package io.chronik.registry.store;

import io.chronik.registry.api.CachingSchemaParser;
import io.chronik.registry.state.RegistryState;
import java.util.concurrent.CompletableFuture;

/// The registry as this node knows it. Thread-safe; no method blocks.
public interface RegistryView {
    /// The current copy, which can lag the leader, and is empty until it has been loaded. From the first call on, the
    /// node follows the leader in the background.
    RegistryState state();

    /// Completes with a state that has every change that was acknowledged before the call, on any node. That is the
    /// empty state if the registry has never been written to. Concurrent calls share one request to the leader.
    ///
    /// Fails with [RegistryUnavailableException] if no leader can be reached in time. Callbacks run on the thread
    /// that follows the leader, so they must not block or parse.
    CompletableFuture<RegistryState> catchUp();

    /// The cache that the REST API uses too.
    CachingSchemaParser parsedSchemas();
}
