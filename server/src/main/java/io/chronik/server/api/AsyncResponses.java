package io.chronik.server.api;

import io.chronik.server.net.ClientRequest;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;

/// Answers requests whose work is done elsewhere.
public final class AsyncResponses {
    private AsyncResponses() {}

    /// Replies once, with what `work` comes to or with its failure.
    public static <T> void reply(
            ClientRequest request,
            CompletableFuture<T> work,
            Function<? super T, ? extends AbstractResponse> response) {
        var _ = work.whenComplete((result, failure) -> {
            if (failure == null)
                request.guarded(() -> request.reply(response.apply(result))).run();
            else request.fail(told(failure));
        });
    }

    /// What is no mistake of ours is told in Kafka's words, except where our message says what the operator
    /// can do: about an old metadata version, or a limit.
    private static Throwable told(Throwable failure) {
        if (failure instanceof UnsupportedVersionException || failure.getCause() instanceof UnsupportedVersionException)
            return failure;
        Errors error = ErrorMapping.of(failure);
        return error == Errors.UNKNOWN_SERVER_ERROR || error == Errors.POLICY_VIOLATION ? failure : error.exception();
    }
}
