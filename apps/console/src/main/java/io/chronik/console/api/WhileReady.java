package io.chronik.console.api;

import io.chronik.http.Call;
import io.chronik.http.protocol.HttpError;
import io.chronik.protocol.AdminResults;
import io.chronik.server.feature.ServingContext;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.function.Supplier;

/// Gives up on a handler that only reads as soon as the node loses the quorum. Otherwise its requests to other nodes
/// would time out one by one, and it would then report what was true before.
record WhileReady<T>(Supplier<ServingContext> node, Function<Call, T> handler) implements Function<Call, T> {
    private static final long CHECK_INTERVAL_MS = 500;

    @Override
    public T apply(Call call) {
        FutureTask<T> result = new FutureTask<>(() -> handler.apply(call));
        Thread.startVirtualThread(result);
        while (AdminResults.find(result, CHECK_INTERVAL_MS).isEmpty() && !result.isDone()) {
            if (node.get().obstacle().get().isPresent()
                    || Thread.currentThread().isInterrupted()) throw new HttpError(503, "this node is not ready");
        }
        if (AdminResults.errorOf(result).orElse(null) instanceof RuntimeException failure) throw failure;
        return AdminResults.await(result);
    }
}
