package io.chronik.bench.report;

import io.chronik.bench.cases.Cases;
import io.chronik.bench.load.Measured;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// Combines the pairs of runs from one commit on one kind of machine. Five pairs of all sustained loads take two
/// hours, so they may be measured in several sittings.
final class MergedRuns {
    private static final List<String> SAME =
            List.of("commit", "processor", "cores", "memory", "kernel", "fileSystem", "java", "secondsOfARun");

    private MergedRuns() {}

    /// Each of the results, its sustained loads with the pairs of all sittings.
    static List<Results> joined(List<Results> all) {
        return all.stream().map(each -> joined(each, all)).toList();
    }

    private static Results joined(Results own, List<Results> all) {
        Results joined = new Results(own.facts());
        joined.addLimits(own.limits());
        own.runs()
                .forEach((name, runs) -> sittings(name, own, all)
                        .forEach(sitting -> sitting.forEach(
                                (broker, measured) -> measured.forEach(run -> joined.add(name, broker, run)))));
        return joined;
    }

    private static Stream<Map<String, List<Measured>>> sittings(String name, Results own, List<Results> all) {
        if (!Cases.isSustained(name) || !hasPairs(own, name)) return Stream.of(runs(own, name));
        return all.stream()
                .filter(other -> isAlike(own, other) && hasPairs(other, name))
                .map(other -> runs(other, name));
    }

    private static boolean isAlike(Results one, Results other) {
        return SAME.stream()
                .allMatch(fact ->
                        Objects.equals(one.facts().get(fact), other.facts().get(fact)));
    }

    /// A run without its partner would shift all pairs behind it.
    private static boolean hasPairs(Results results, String name) {
        Map<String, List<Measured>> runs = runs(results, name);
        List<Measured> own = runs.get(Cases.CHRONIK);
        List<Measured> peer = runs.get(Cases.KAFKA);
        return own != null && peer != null && own.size() == peer.size();
    }

    private static Map<String, List<Measured>> runs(Results results, String name) {
        return results.runs().getOrDefault(name, Map.of());
    }
}
