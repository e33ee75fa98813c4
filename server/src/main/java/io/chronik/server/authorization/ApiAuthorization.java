package io.chronik.server.authorization;

import io.chronik.server.api.ApiHandler;
import io.chronik.server.net.ClientRequest;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/// What one API needs: its steps in their order. `changes`: what it does is worth a line in the audit log even when it
/// is allowed.
///
/// @param <Q> the request's data
/// @param <A> the answer's data
public record ApiAuthorization<Q extends ApiMessage, A extends ApiMessage>(
        ApiKeys api, boolean changes, List<PermissionCheck<Q, A>> steps) {

    public static ApiAuthorization<ApiMessage, ApiMessage> of(ApiKeys api) {
        return new ApiAuthorization<>(api, false, List.of());
    }

    public static <Q extends ApiMessage, A extends ApiMessage> ApiAuthorization<Q, A> of(
            ApiKeys api, PermissionCheck<Q, A> step) {
        return new ApiAuthorization<>(api, false, List.of(step));
    }

    public static <Q extends ApiMessage, A extends ApiMessage> ApiAuthorization<Q, A> of(
            ApiKeys api, PermissionCheck<Q, A> first, PermissionCheck<Q, A> second) {
        return new ApiAuthorization<>(api, false, List.of(first, second));
    }

    public static <Q extends ApiMessage, A extends ApiMessage> ApiAuthorization<Q, A> of(
            ApiKeys api, PermissionCheck<Q, A> first, PermissionCheck<Q, A> second, PermissionCheck<Q, A> third) {
        return new ApiAuthorization<>(api, false, List.of(first, second, third));
    }

    public static <Q extends ApiMessage, A extends ApiMessage> ApiAuthorization<Q, A> changing(
            ApiKeys api, PermissionCheck<Q, A> step) {
        return new ApiAuthorization<>(api, true, List.of(step));
    }

    public static <Q extends ApiMessage, A extends ApiMessage> ApiAuthorization<Q, A> changing(
            ApiKeys api, PermissionCheck<Q, A> first, PermissionCheck<Q, A> second) {
        return new ApiAuthorization<>(api, true, List.of(first, second));
    }

    public List<Requirement> needs() {
        return steps.stream().flatMap(step -> step.needs().stream()).toList();
    }

    public void pass(ClientRequest request, ClientPermissions access, TopicLookup ground, ApiHandler handler) {
        AuthorizedRequest<Q, A> passage = new AuthorizedRequest<>(request, access, ground);
        for (PermissionCheck<Q, A> step : steps) {
            step.take().accept(passage);
            if (passage.isAnswered()) return;
        }
        passage.enter(handler);
    }
}
