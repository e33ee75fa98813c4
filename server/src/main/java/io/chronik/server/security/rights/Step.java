package io.chronik.server.security.rights;

import io.chronik.server.security.rights.Need.Without;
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
record Step<Q extends ApiMessage, A extends ApiMessage>(List<Need> needs, Consumer<Passage<Q, A>> take) {

    /// What a request needs the right on; null when this request needs none.
    @FunctionalInterface
    interface Asking<Q extends ApiMessage, A extends ApiMessage> {
        @Nullable
        Ask of(Passage<Q, A> passage);
    }

    /// What a part of a request needs the right on; null when its handler is to say what is wrong with it.
    @FunctionalInterface
    interface PartAsking<Q extends ApiMessage, A extends ApiMessage, P> {
        @Nullable
        Ask of(P part, Passage<Q, A> passage);
    }

    /// Decides about one part of a request: `NONE` leaves it to the handler, any other error is its response.
    @FunctionalInterface
    interface PartCheck<Q extends ApiMessage, A extends ApiMessage, P> {
        Errors of(P part, Passage<Q, A> passage);
    }

    /// A part of a request that its sender has no right to.
    record Refused<P>(P part, Errors error) {}

    /// Without the right, all is refused.
    static <Q extends ApiMessage, A extends ApiMessage> Step<Q, A> whole(Right right, Asking<Q, A> asking) {
        return new Step<>(List.of(new Need(right, Without.ALL_REFUSED)), passage -> {
            Ask ask = asking.of(passage);
            if (ask != null && !passage.access().may(ask))
                passage.refuse(ask.right().missing());
        });
    }

    /// Without a right, a part is refused, and `add` puts it into the answer. When no part is left, the handler is only
    /// asked if `evenForNothing`.
    static <Q extends ApiMessage, A extends ApiMessage, P> Step<Q, A> parts(
            List<Right> rights,
            Function<Q, ? extends @Nullable Collection<P>> parts,
            PartAsking<Q, A, P> asking,
            boolean evenForNothing,
            BiConsumer<A, List<Refused<P>>> add) {
        return checkedParts(rights, parts, checking(asking), evenForNothing, add);
    }

    /// The same for parts that can also be rejected for another reason than a missing permission.
    static <Q extends ApiMessage, A extends ApiMessage, P> Step<Q, A> checkedParts(
            List<Right> rights,
            Function<Q, ? extends @Nullable Collection<P>> parts,
            PartCheck<Q, A, P> check,
            boolean evenForNothing,
            BiConsumer<A, List<Refused<P>>> add) {
        List<Need> needs = rights.stream()
                .map(right -> new Need(right, Without.PART_REFUSED))
                .toList();
        return new Step<>(needs, passage -> {
            Collection<P> all = parts.apply(passage.asked());
            if (all == null) return;
            List<Refused<P>> refused = takeOutFailing(all, check, passage);
            if (refused.isEmpty()) return;
            passage.change(answer -> add.accept(answer, refused));
            passage.tookOut(() -> refused.forEach(one -> all.add(one.part())));
            if (all.isEmpty() && !evenForNothing) passage.leftNothing();
        });
    }

    /// The same for parts that all need one right.
    static <Q extends ApiMessage, A extends ApiMessage, P> Step<Q, A> parts(
            Right right,
            Function<Q, ? extends @Nullable Collection<P>> parts,
            Function<P, @Nullable String> name,
            BiConsumer<A, List<Refused<P>>> add) {
        return parts(
                List.of(right),
                parts,
                (part, _) -> {
                    String named = name.apply(part);
                    return named == null ? null : right.on(named);
                },
                false,
                add);
    }

    static <Q extends ApiMessage, A extends ApiMessage, P> List<Refused<P>> takeOut(
            Collection<P> all, PartAsking<Q, A, P> asking, Passage<Q, A> passage) {
        return takeOutFailing(all, checking(asking), passage);
    }

    static <Q extends ApiMessage, A extends ApiMessage, P> List<Refused<P>> takeOutFailing(
            Collection<P> all, PartCheck<Q, A, P> check, Passage<Q, A> passage) {
        List<Refused<P>> refused = new ArrayList<>(0);
        all.removeIf(part -> {
            Errors error = check.of(part, passage);
            if (error == Errors.NONE) return false;
            refused.add(new Refused<>(part, error));
            return true;
        });
        return refused;
    }

    private static <Q extends ApiMessage, A extends ApiMessage, P> PartCheck<Q, A, P> checking(
            PartAsking<Q, A, P> asking) {
        return (part, passage) -> {
            Ask ask = asking.of(part, passage);
            return ask == null ? Errors.NONE : passage.check(ask);
        };
    }

    /// What has not the right is not in the answer: `keep` removes all whose name does not pass.
    static <Q extends ApiMessage, A extends ApiMessage> Step<Q, A> shown(
            Right right, BiConsumer<A, Predicate<String>> keep) {
        return new Step<>(
                List.of(new Need(right, Without.LEFT_OUT)),
                passage -> passage.change(
                        answer -> keep.accept(answer, name -> passage.access().sees(right.on(name)))));
    }

    /// A list as the answer has it, which may not be changed, and more.
    static <T> List<T> joined(List<T> some, Collection<? extends T> more) {
        List<T> all = new ArrayList<>(some.size() + more.size());
        all.addAll(some);
        all.addAll(more);
        return all;
    }
}
