package io.chronik.server.authorization;

import io.chronik.server.authorization.Requirement.WhenDenied;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// One thing that a row of the table asks of a request. `needs` says what for whoever reads the table; `take` does it.
///
/// @param <Q> the request's data
/// @param <A> the answer's data
public record PermissionCheck<Q extends ApiMessage, A extends ApiMessage>(
        List<Requirement> needs, Consumer<AuthorizedRequest<Q, A>> take) {

    /// What a request needs the right on; null when this request needs none.
    @FunctionalInterface
    public interface RequestResource<Q extends ApiMessage, A extends ApiMessage> {
        @Nullable
        ResourcePermission of(AuthorizedRequest<Q, A> passage);
    }

    /// What a part of a request needs the right on; null when its handler is to say what is wrong with it.
    @FunctionalInterface
    public interface PartResource<Q extends ApiMessage, A extends ApiMessage, P> {
        @Nullable
        ResourcePermission of(P part, AuthorizedRequest<Q, A> passage);
    }

    /// Decides about one part of a request: `NONE` leaves it to the handler, any other error is its response.
    @FunctionalInterface
    public interface PartCheck<Q extends ApiMessage, A extends ApiMessage, P> {
        Errors of(P part, AuthorizedRequest<Q, A> passage);
    }

    /// A part of a request that its sender has no right to.
    public record Rejected<P>(P part, Errors error) {}

    /// Without the right, all is refused.
    public static <Q extends ApiMessage, A extends ApiMessage> PermissionCheck<Q, A> wholeRequest(
            Permission right, RequestResource<Q, A> asking) {
        return new PermissionCheck<>(List.of(new Requirement(right, WhenDenied.REJECT_REQUEST)), passage -> {
            ResourcePermission ask = asking.of(passage);
            if (ask != null && !passage.permissions().authorize(ask))
                passage.reject(ask.permission().deniedError());
        });
    }

    /// Without a right, a part is refused, and `add` puts it into the answer. When no part is left, the handler is only
    /// asked if `evenForNothing`.
    public static <Q extends ApiMessage, A extends ApiMessage, P> PermissionCheck<Q, A> eachPart(
            List<Permission> rights,
            Function<Q, ? extends @Nullable Collection<P>> parts,
            PartResource<Q, A, P> asking,
            boolean evenForNothing,
            BiConsumer<A, List<Rejected<P>>> add) {
        return eachPartChecked(rights, parts, checking(asking), evenForNothing, add);
    }

    /// The same for parts that can also be rejected for another reason than a missing permission.
    public static <Q extends ApiMessage, A extends ApiMessage, P> PermissionCheck<Q, A> eachPartChecked(
            List<Permission> rights,
            Function<Q, ? extends @Nullable Collection<P>> parts,
            PartCheck<Q, A, P> check,
            boolean evenForNothing,
            BiConsumer<A, List<Rejected<P>>> add) {
        List<Requirement> needs = rights.stream()
                .map(right -> new Requirement(right, WhenDenied.REJECT_PART))
                .toList();
        return new PermissionCheck<>(needs, passage -> {
            Collection<P> all = parts.apply(passage.data());
            if (all == null) return;
            List<Rejected<P>> refused = removeFailing(all, check, passage);
            if (refused.isEmpty()) return;
            passage.editResponse(answer -> add.accept(answer, refused));
            passage.restoreOnFailure(() -> refused.forEach(one -> all.add(one.part())));
            if (all.isEmpty() && !evenForNothing) passage.skipHandler();
        });
    }

    /// The same for parts that all need one right.
    public static <Q extends ApiMessage, A extends ApiMessage, P> PermissionCheck<Q, A> eachPart(
            Permission right,
            Function<Q, ? extends @Nullable Collection<P>> parts,
            Function<P, @Nullable String> name,
            BiConsumer<A, List<Rejected<P>>> add) {
        return eachPart(
                List.of(right),
                parts,
                (part, _) -> {
                    String named = name.apply(part);
                    return named == null ? null : right.on(named);
                },
                false,
                add);
    }

    public static <Q extends ApiMessage, A extends ApiMessage, P> List<Rejected<P>> removeDenied(
            Collection<P> all, PartResource<Q, A, P> asking, AuthorizedRequest<Q, A> passage) {
        return removeFailing(all, checking(asking), passage);
    }

    public static <Q extends ApiMessage, A extends ApiMessage, P> List<Rejected<P>> removeFailing(
            Collection<P> all, PartCheck<Q, A, P> check, AuthorizedRequest<Q, A> passage) {
        List<Rejected<P>> refused = new ArrayList<>(0);
        all.removeIf(part -> {
            Errors error = check.of(part, passage);
            if (error == Errors.NONE) return false;
            refused.add(new Rejected<>(part, error));
            return true;
        });
        return refused;
    }

    private static <Q extends ApiMessage, A extends ApiMessage, P> PartCheck<Q, A, P> checking(
            PartResource<Q, A, P> asking) {
        return (part, passage) -> {
            ResourcePermission ask = asking.of(part, passage);
            return ask == null ? Errors.NONE : passage.check(ask);
        };
    }

    /// What has not the right is not in the answer: `keep` removes all whose name does not pass.
    public static <Q extends ApiMessage, A extends ApiMessage> PermissionCheck<Q, A> filterResponse(
            Permission right, BiConsumer<A, Predicate<String>> keep) {
        return new PermissionCheck<>(
                List.of(new Requirement(right, WhenDenied.OMIT)),
                passage -> passage.editResponse(answer ->
                        keep.accept(answer, name -> passage.permissions().isAllowed(right.on(name)))));
    }

    /// A list as the answer has it, which may not be changed, and more.
    public static <T> List<T> concat(List<T> some, Collection<? extends T> more) {
        List<T> all = new ArrayList<>(some.size() + more.size());
        all.addAll(some);
        all.addAll(more);
        return all;
    }
}
