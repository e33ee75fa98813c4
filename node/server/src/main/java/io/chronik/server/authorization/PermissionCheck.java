package io.chronik.server.authorization;

import io.chronik.api.authorization.Permission;
import io.chronik.api.authorization.ResourcePermission;
import io.chronik.server.authorization.Requirement.WhenDenied;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// One step of authorizing a request. `action` performs it, and `requirements` documents it for the reference page.
/// The static factories cover the common cases. A custom check uses the constructor and the methods of
/// [AuthorizedRequest].
///
/// @param <Q> the request's data
/// @param <A> the response's data
public record PermissionCheck<Q extends ApiMessage, A extends ApiMessage>(
        List<Requirement> requirements, Consumer<AuthorizedRequest<Q, A>> action) {

    /// Finds the resource that a request needs a permission on. Null if this request needs none.
    @FunctionalInterface
    public interface RequestResource<Q extends ApiMessage, A extends ApiMessage> {
        @Nullable
        ResourcePermission of(AuthorizedRequest<Q, A> request);
    }

    /// Finds the resource that one part of a request needs a permission on. Null for an invalid part, which the
    /// handler rejects.
    @FunctionalInterface
    public interface PartResource<Q extends ApiMessage, A extends ApiMessage, P> {
        @Nullable
        ResourcePermission of(P part, AuthorizedRequest<Q, A> request);
    }

    /// Decides about one part of a request: `NONE` leaves it to the handler, any other error is its response.
    @FunctionalInterface
    public interface PartCheck<Q extends ApiMessage, A extends ApiMessage, P> {
        Errors of(P part, AuthorizedRequest<Q, A> request);
    }

    /// A part that was removed from a request, such as one topic, with its error.
    public record Rejected<P>(P part, Errors error) {}

    /// A custom check of one permission.
    public PermissionCheck(Permission permission, WhenDenied whenDenied, Consumer<AuthorizedRequest<Q, A>> action) {
        this(List.of(new Requirement(permission, whenDenied)), action);
    }

    /// Rejects the whole request unless the permission is granted.
    public static <Q extends ApiMessage, A extends ApiMessage> PermissionCheck<Q, A> wholeRequest(
            Permission permission, RequestResource<Q, A> resource) {
        return new PermissionCheck<>(permission, WhenDenied.REJECT_REQUEST, request -> {
            ResourcePermission requested = resource.of(request);
            if (requested != null && !request.permissions().authorize(requested))
                request.reject(requested.permission().deniedError());
        });
    }

    /// Rejects the whole request unless the permission is granted on the resource that it names. A request that names
    /// none needs no permission.
    public static <Q extends ApiMessage, A extends ApiMessage> PermissionCheck<Q, A> named(
            Permission permission, Function<Q, @Nullable String> name) {
        return wholeRequest(permission, request -> {
            String named = name.apply(request.data());
            return named == null ? null : permission.on(named);
        });
    }

    /// Like [#named], for several resources. Each denial reaches the audit log.
    public static <Q extends ApiMessage, A extends ApiMessage> PermissionCheck<Q, A> allNamed(
            Permission permission, Function<Q, @Nullable Collection<String>> names) {
        return new PermissionCheck<>(permission, WhenDenied.REJECT_REQUEST, request -> {
            Collection<String> all = names.apply(request.data());
            if (all == null) return;
            boolean allowed = true;
            for (String name : all) allowed &= request.permissions().authorize(permission.on(name));
            if (!allowed) request.reject(permission.deniedError());
        });
    }

    /// Rejects the whole request unless `operation` is allowed on the cluster.
    public static PermissionCheck<ApiMessage, ApiMessage> onCluster(AclOperation operation) {
        Permission permission = Permission.ofCluster(operation);
        return wholeRequest(permission, _ -> permission.onCluster());
    }

    /// Removes each denied part from the request, and lets `report` add its error to the response. If no part
    /// remains, the handler is called only if `handleIfEmpty`.
    public static <Q extends ApiMessage, A extends ApiMessage, P> PermissionCheck<Q, A> eachPart(
            List<Permission> permissions,
            Function<Q, ? extends @Nullable Collection<P>> parts,
            PartResource<Q, A, P> resource,
            boolean handleIfEmpty,
            BiConsumer<A, List<Rejected<P>>> report) {
        return eachPartChecked(permissions, parts, checking(resource), handleIfEmpty, report);
    }

    /// Like [#eachPart], for parts that can also be rejected for a reason other than a missing permission.
    public static <Q extends ApiMessage, A extends ApiMessage, P> PermissionCheck<Q, A> eachPartChecked(
            List<Permission> permissions,
            Function<Q, ? extends @Nullable Collection<P>> parts,
            PartCheck<Q, A, P> check,
            boolean handleIfEmpty,
            BiConsumer<A, List<Rejected<P>>> report) {
        List<Requirement> requirements = permissions.stream()
                .map(permission -> new Requirement(permission, WhenDenied.REJECT_PART))
                .toList();
        return new PermissionCheck<>(requirements, request -> {
            Collection<P> all = parts.apply(request.data());
            if (all == null) return;
            List<Rejected<P>> rejections = removeFailing(all, check, request);
            if (rejections.isEmpty()) return;
            request.editResponse(response -> report.accept(response, rejections));
            request.restoreOnFailure(() -> rejections.forEach(rejection -> all.add(rejection.part())));
            if (all.isEmpty() && !handleIfEmpty) request.skipHandler();
        });
    }

    /// Like the other [#eachPart], for parts that all need the same permission.
    public static <Q extends ApiMessage, A extends ApiMessage, P> PermissionCheck<Q, A> eachPart(
            Permission permission,
            Function<Q, ? extends @Nullable Collection<P>> parts,
            Function<P, @Nullable String> name,
            BiConsumer<A, List<Rejected<P>>> report) {
        return eachPart(
                List.of(permission),
                parts,
                (part, _) -> {
                    String named = name.apply(part);
                    return named == null ? null : permission.on(named);
                },
                false,
                report);
    }

    /// Removes the denied parts from `all`, and returns them. For checks that the factories above cannot express.
    public static <Q extends ApiMessage, A extends ApiMessage, P> List<Rejected<P>> removeDenied(
            Collection<P> all, PartResource<Q, A, P> resource, AuthorizedRequest<Q, A> request) {
        return removeFailing(all, checking(resource), request);
    }

    /// Removes the parts for which `check` returns an error from `all`, and returns them.
    public static <Q extends ApiMessage, A extends ApiMessage, P> List<Rejected<P>> removeFailing(
            Collection<P> all, PartCheck<Q, A, P> check, AuthorizedRequest<Q, A> request) {
        List<Rejected<P>> rejections = new ArrayList<>(0);
        all.removeIf(part -> {
            Errors error = check.of(part, request);
            if (error == Errors.NONE) return false;
            rejections.add(new Rejected<>(part, error));
            return true;
        });
        return rejections;
    }

    private static <Q extends ApiMessage, A extends ApiMessage, P> PartCheck<Q, A, P> checking(
            PartResource<Q, A, P> resource) {
        return (part, request) -> {
            ResourcePermission requested = resource.of(part, request);
            return requested == null ? Errors.NONE : request.check(requested);
        };
    }

    /// Hides resources from the response: `keep` must remove each one whose name fails the given test.
    public static <Q extends ApiMessage, A extends ApiMessage> PermissionCheck<Q, A> filterResponse(
            Permission permission, BiConsumer<A, Predicate<String>> keep) {
        return new PermissionCheck<>(
                permission,
                WhenDenied.OMIT,
                request -> request.editResponse(response ->
                        keep.accept(response, name -> request.permissions().isAllowed(permission.on(name)))));
    }

    /// A new list with the elements of both, because the lists in a response can be immutable.
    public static <T> List<T> concat(List<T> some, Collection<? extends T> more) {
        List<T> all = new ArrayList<>(some.size() + more.size());
        all.addAll(some);
        all.addAll(more);
        return all;
    }

    /// Turns each rejected part into its element of the response.
    public static <P, R> List<R> toResponses(List<Rejected<P>> rejections, BiFunction<P, Errors, R> response) {
        return rejections.stream()
                .map(rejection -> response.apply(rejection.part(), rejection.error()))
                .toList();
    }
}
