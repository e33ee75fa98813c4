package io.chronik.simulator.mutants;

import static io.chronik.simulator.mutants.Mutant.mutant;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Shows that the balancing simulation can fail: it must detect every mutant.
@Tag("mutants")
class BalancingMutantsTest {
    /// For when a change of the product has changed what happens under the noted seeds.
    private static final int OTHER_SEEDS = Integer.getInteger("sim.mutant.seeds", 400);

    static List<Mutant> mutants() {
        return List.of(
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
                        42L),
                mutant(
                        "a move ends before its new replica is in sync",
                        "Reassignments",
                        "if (!state.isr().containsAll(target)) return Optional.empty();",
                        ""));
    }

    @ParameterizedTest
    @MethodSource("mutants")
    void isFound(Mutant mutant) {
        MutantCode code = MutantCode.of(mutant);
        LongStream seeds =
                LongStream.concat(mutant.seeds().stream().mapToLong(seed -> seed), LongStream.range(0, OTHER_SEEDS));

        assertThat(seeds.anyMatch(seed -> code.runBalancing(seed).isPresent())).isTrue();
    }
}
