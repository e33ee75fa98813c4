package io.chronik.simulator.mutants;

import static io.chronik.simulator.mutants.Mutant.mutant;

import java.util.List;

/// Shows that the balancing simulation can fail: it must detect every mutant.
final class BalancingMutants {
    private BalancingMutants() {}

    static final List<Mutant> ALL = List.of(
            mutant("moves are not limited", "RunningMoves", "running.size() < settings.maxMoves()", "true"),
            mutant(
                    "a rebalance ends while it waits",
                    "Balancer",
                    "if (waiting.isEmpty()) return trigger == Trigger.DISK || (equalize && electLeaders());",
                    "if (waiting.isEmpty()) return true;",
                    10L),
            mutant(
                    "moves begin while a node is down",
                    "Obstacles",
                    "return inactiveNode(image).or(() -> drain(image))",
                    "return drain(image)",
                    10L),
            mutant(
                    "a stale plan overrides an operator's reassignment",
                    "Balancer",
                    "state == null || state.moving() || !state.replicas().equals(move.from())",
                    "state == null",
                    7L),
            mutant(
                    "a move ends before its new replica is in sync",
                    "Reassignments",
                    "if (!state.isr().containsAll(target)) return Optional.empty();",
                    ""));
}
