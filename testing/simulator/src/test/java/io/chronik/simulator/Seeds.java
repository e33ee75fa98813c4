package io.chronik.simulator;

import io.chronik.simulator.machine.BadMachine;
import java.util.EnumSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/// Runs a range of seeds on all cores, and goes on after a failure.
final class Seeds {
    final Queue<String> failures = new ConcurrentLinkedQueue<>();
    final Set<Enum<?>> reached = ConcurrentHashMap.newKeySet();
    private final Set<Set<Feature>> combinations = ConcurrentHashMap.newKeySet();

    private Seeds() {}

    /// Arguments: PRESET FIRST COUNT.
    public static void main(String[] args) {
        System.exit(
                run(Preset.named(args[0]), Long.parseLong(args[1]), Integer.parseInt(args[2]))
                                .failures
                                .isEmpty()
                        ? 0
                        : 1);
    }

    static Seeds run(Preset preset, long first, int count) {
        Seeds seeds = new Seeds();
        long beginNs = System.nanoTime();
        AtomicLong next = new AtomicLong(first);
        IntStream.range(0, Runtime.getRuntime().availableProcessors())
                .parallel()
                .forEach(_ -> {
                    for (long seed; (seed = next.getAndIncrement()) < first + count; )
                        seeds.runOne(preset, preset == Preset.FREE ? seed : BadMachine.mixed(first, seed), count == 1);
                });
        System.out.printf(
                "simulation: %d %s seeds from %d in %d s, %d failed%n",
                count, preset, first, (System.nanoTime() - beginNs) / 1_000_000_000, seeds.failures.size());
        if (preset == Preset.FREE && count >= preset.seedCount) seeds.printUncombined();
        return seeds;
    }

    private void runOne(Preset preset, long seed, boolean printsStack) {
        if (seed % 1_000 == 999) System.out.printf("simulation: at %s seed %d%n", preset, seed);
        combinations.add(preset.draw(seed).features());
        try {
            reached.addAll(ShrunkCaps.call(seed, _ -> Simulation.run(preset.name(), seed))
                    .reached());
        } catch (AssertionError failure) {
            failures.add(String.valueOf(failure.getMessage()));
            if (printsStack) failure.printStackTrace(System.out);
            else System.out.println(failure.getMessage());
        }
    }

    private void printUncombined() {
        for (Feature one : Feature.values()) {
            Set<Feature> others = EnumSet.allOf(Feature.class);
            others.removeIf(other -> other.compareTo(one) > 0);
            combinations.stream().filter(drawn -> drawn.contains(one)).forEach(others::removeAll);
            if (!others.isEmpty()) System.out.printf("simulation: no seed has combined %s with %s%n", one, others);
        }
    }
}
