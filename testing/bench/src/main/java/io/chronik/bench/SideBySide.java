package io.chronik.bench;

import io.chronik.bench.broker.ChronikRecipe;
import io.chronik.bench.broker.Distribution;
import io.chronik.bench.broker.KafkaRecipe;
import io.chronik.bench.broker.Recipe;
import io.chronik.bench.cases.Case;
import io.chronik.bench.cases.Cases;
import io.chronik.bench.report.Results;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// Unpacks this commit's distribution, measures cases with it and with Kafka, and cleans up. `brokers` selects
/// which of a case's brokers take part.
record SideBySide(Path work, Comparison.Plan plan, UnaryOperator<List<String>> brokers) {
    /// Adds what it sees to `results` and runs `afterEach` case. Returns what could not be measured, in words.
    List<String> measure(List<Case> cases, Results results, Consumer<Case> afterEach) {
        Distribution distribution =
                Distribution.unpack(Distribution.ofThisCheckout(), work).trained();
        try (Fleet fleet = new Fleet(recipes(distribution, KafkaRecipe.STOPPED_BETWEEN_RUNS), work)) {
            Comparison comparison = new Comparison(fleet, recipes(distribution, Map.of()), work, plan, results);
            comparison.rehearse();
            for (Case each : cases) {
                long beginNs = System.nanoTime();
                comparison.measure(each, brokers.apply(each.brokers()));
                System.out.println(each.name() + " took " + Math.round((System.nanoTime() - beginNs) / 1e9) + " s");
                afterEach.accept(each);
            }
            return comparison.failures();
        } finally {
            distribution.delete();
        }
    }

    /// `more` are settings of Kafka, in both of its ways.
    private static Map<String, Recipe> recipes(Distribution distribution, Map<String, String> more) {
        Map<String, String> fsync = new HashMap<>(more);
        fsync.putAll(KafkaRecipe.FSYNC);
        return Map.of(
                Cases.CHRONIK,
                new ChronikRecipe(distribution.launcher()),
                Cases.KAFKA,
                KafkaRecipe.of(Cases.KAFKA, more),
                Cases.KAFKA_FSYNC,
                KafkaRecipe.of(Cases.KAFKA_FSYNC, fsync));
    }
}
