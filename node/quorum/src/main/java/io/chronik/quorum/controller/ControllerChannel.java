package io.chronik.quorum.controller;

import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;

/// Sends requests to whichever node is the controller. Thread-safe.
public interface ControllerChannel {
    /// Sends to the current controller, and retries after NOT_CONTROLLER, after a disconnect, and while there is no
    /// controller. A request may therefore be executed twice. Fails with `TimeoutException` after `timeoutMs`.
    <R extends AbstractResponse> CompletableFuture<R> send(
            AbstractRequest.Builder<?> request, long timeoutMs, Class<R> type);

    /// Completes when this node has applied everything that the controller had committed at the time of the call.
    CompletableFuture<Void> barrier(long timeoutMs);
}
