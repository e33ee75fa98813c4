package io.chronik.metadata.election;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/// The replicas outside a partition's ISR that have acknowledged every committed record (KIP-966). That stays
/// true because a leader commits nothing while there are any (`docs/design/replication.md`).
///
/// @param eligible the eligible leader replicas
/// @param lastKnown those that have had an unclean start since, and may have lost records without noticing
public record Elr(List<Integer> eligible, List<Integer> lastKnown) {
    public static final Elr NONE = new Elr(List.of(), List.of());

    public Elr {
        eligible = List.copyOf(eligible);
        lastKnown = List.copyOf(lastKnown);
    }

    /// Shares [#NONE], which nearly every partition has.
    public static Elr of(List<Integer> eligible, List<Integer> lastKnown) {
        return eligible.isEmpty() && lastKnown.isEmpty() ? NONE : new Elr(eligible, lastKnown);
    }

    public boolean isEmpty() {
        return eligible.isEmpty() && lastKnown.isEmpty();
    }

    public boolean contains(int node) {
        return eligible.contains(node) || lastKnown.contains(node);
    }

    public Elr filter(IntPredicate stays) {
        if (isEmpty()) return NONE;
        return of(
                eligible.stream().filter(stays::test).toList(),
                lastKnown.stream().filter(stays::test).toList());
    }

    public Elr without(int node) {
        return filter(member -> member != node);
    }

    /// `node` has had an unclean start.
    public Elr doubting(int node) {
        if (!eligible.contains(node)) return this;
        return of(
                without(node).eligible,
                Stream.concat(lastKnown.stream(), Stream.of(node)).toList());
    }
}
