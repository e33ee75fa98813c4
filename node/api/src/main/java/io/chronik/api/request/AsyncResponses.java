package io.chronik.api.request;

import io.chronik.net.ClientRequest;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;

/// Completes requests whose result arrives in a future.
public final class AsyncResponses {
    private AsyncResponses() {}

    /// Responds once, with the result of `work` or with its failure.
    public static <T> void reply(
            ClientRequest request,
            CompletableFuture<T> work,
            Function<? super T, ? extends AbstractResponse> response) {
        var _ = work.whenComplete((result, failure) -> {
            if (failure == null)
                request.guarded(() -> request.reply(response.apply(result))).run();
            else request.fail(forClient(failure));
        });
    }

    /// Expected failures get Kafka's standard message, except where our message tells the operator what to do:
    /// about an old metadata version, or a limit.
    private static Throwable forClient(Throwable failure) {
        if (failure instanceof UnsupportedVersionException || failure.getCause() instanceof UnsupportedVersionException)
            return failure;
        Errors error = ErrorMapping.of(failure);
        return error == Errors.UNKNOWN_SERVER_ERROR || error == Errors.POLICY_VIOLATION ? failure : error.exception();
    }
}
