package io.chronik.server.feature;

import io.chronik.api.request.ApiHandler;
import io.chronik.host.isolation.FeatureGuard;
import io.chronik.net.ClientRequest;
import io.chronik.net.DelegatingRequest;
import io.chronik.net.response.ErrorResponses;
import org.apache.kafka.common.errors.ApiException;

/// A Kafka request to an optional feature. However it fails, the guard hears of it, and the client gets a response.
final class GuardedRequest extends DelegatingRequest {
    private final FeatureGuard guard;

    private GuardedRequest(ClientRequest request, FeatureGuard guard) {
        super(request);
        this.guard = guard;
    }

    static ApiHandler around(ApiHandler handler, FeatureGuard guard) {
        if (!guard.isOptional()) return handler;
        return received -> {
            ClientRequest request = new GuardedRequest(received, guard);
            request.guarded(() -> handler.handle(request)).run();
        };
    }

    @Override
    public Runnable guarded(Runnable part) {
        return () -> {
            try {
                guard.requireEnabled();
                part.run();
            } catch (Throwable failure) {
                fail(failure);
            }
        };
    }

    @Override
    public void fail(Throwable failure) {
        Throwable cause = ErrorResponses.causeOf(failure);
        request.fail(cause instanceof ApiException ? cause : guard.onRequestFailed(cause));
    }
}
