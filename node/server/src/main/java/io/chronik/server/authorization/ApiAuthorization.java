package io.chronik.server.authorization;

import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.request.ApiHandler;
import io.chronik.net.ClientRequest;
import java.util.List;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/// How one API is authorized and audited. A feature registers one with each of its handlers:
///
///     Permission read = Permission.of(ResourceType.GROUP, AclOperation.READ);
///     ApiAuthorization<HeartbeatRequestData, ApiMessage> heartbeat = ApiAuthorization.of(
///             ApiKeys.HEARTBEAT, PermissionCheck.wholeRequest(read, request -> read.on(request.data().groupId())));
///
/// @param checks run in order, until one completes the request
/// @param logsAllowed whether the audit log records allowed operations too, not only denied ones
/// @param changes reads what a request changed, for the audit log; null if the API changes nothing worth logging
/// @param <Q> the request's data
/// @param <A> the response's data
public record ApiAuthorization<Q extends ApiMessage, A extends ApiMessage>(
        ApiKeys api,
        List<PermissionCheck<Q, A>> checks,
        boolean logsAllowed,
        @Nullable ChangeReader changes) {

    /// An API for which the audit log records only denials. Without `checks`, every client may use it.
    @SafeVarargs
    @SuppressWarnings("varargs") // List.of copies the array.
    public static <Q extends ApiMessage, A extends ApiMessage> ApiAuthorization<Q, A> of(
            ApiKeys api, PermissionCheck<Q, A>... checks) {
        return new ApiAuthorization<>(api, List.of(checks), false, null);
    }

    /// An API for which the audit log records every decision and every change.
    @SafeVarargs
    @SuppressWarnings("varargs") // List.of copies the array.
    public static <Q extends ApiMessage, A extends ApiMessage> ApiAuthorization<Q, A> administrative(
            ApiKeys api, ChangeReader changes, PermissionCheck<Q, A>... checks) {
        return new ApiAuthorization<>(api, List.of(checks), true, changes);
    }

    /// Records the changes of an API without recording its allowed operations. Metadata is an example: clients send it
    /// all the time, and only now and then it creates a topic.
    public ApiAuthorization<Q, A> withChanges(ChangeReader reader) {
        return new ApiAuthorization<>(api, checks, logsAllowed, reader);
    }

    /// The permissions that the API requires, in the order in which they are checked.
    public List<Requirement> requirements() {
        return checks.stream().flatMap(check -> check.requirements().stream()).toList();
    }

    /// Runs the checks, and passes what remains of the request to `handler`.
    public void authorize(
            ClientRequest request, ClientPermissions permissions, TopicLookup topics, ApiHandler handler) {
        AuthorizedRequest<Q, A> authorized = new AuthorizedRequest<>(request, permissions, topics);
        for (PermissionCheck<Q, A> check : checks) {
            check.action().accept(authorized);
            if (authorized.isCompleted()) return;
        }
        authorized.dispatch(handler);
    }
}
