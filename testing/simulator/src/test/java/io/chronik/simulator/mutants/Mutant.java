package io.chronik.simulator.mutants;

import java.util.List;

/// A deliberate bug: `original`, which occurs exactly once in the source of the class `type`, is replaced by `changed`.
///
/// @param type the simple name of a class; if that is not unique in the product, after its directory and a slash
/// @param seeds seeds that are known to detect the bug, and are tried first
record Mutant(String name, String type, String original, String changed, List<Long> seeds) {
    Mutant {
        seeds = List.copyOf(seeds);
    }

    static Mutant mutant(String name, String type, String original, String changed, Long... seeds) {
        return new Mutant(name, type, original, changed, List.of(seeds));
    }

    @Override
    public String toString() {
        return name;
    }
}
