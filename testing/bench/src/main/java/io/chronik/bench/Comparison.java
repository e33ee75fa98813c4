package io.chronik.bench;

import io.chronik.bench.broker.BrokerProcess;
import io.chronik.bench.broker.Recipe;
import io.chronik.bench.cases.Case;
import io.chronik.bench.cases.Case.Scale.Runs;
import io.chronik.bench.cases.Cases;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.MetadataPing;
import io.chronik.bench.load.Topics;
import io.chronik.bench.report.Results;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Runs each case with its brokers in turn. The order reverses every time, so that no broker always follows the
/// same one.
final class Comparison {
    /// `pairs` runs of each broker, of `seconds`. What comes in series comes `faults` times for Chronik and
    /// `kafkaFaults` times for Kafka, which takes ten times as long, spread over two rounds. Where Kafka is
    /// measured only for reference, it has at most `referenceRuns`.
    record Plan(
            int pairs,
            double seconds,
            int faults,
            int kafkaFaults,
            int referenceRuns,
            ApplicationOptions applications) {
        private static final int SERIES_ROUNDS = 2;
        private static final int CHART_PAIRS = 3;

        int rounds(Case each) {
            return switch (each) {
                case Case.Load _ -> pairs;
                case Case.App app -> app.kind() == Case.App.Kind.CHART_POINT ? Math.min(pairs, CHART_PAIRS) : pairs;
                case Case.Lifecycle lifecycle -> Math.min(pairs, lifecycle.rounds());
                case Case.Series _ -> Math.min(pairs, SERIES_ROUNDS);
                case Case.Scale scale -> scale.runs() == Runs.ONCE ? 1 : pairs;
            };
        }

        /// How often it happens to `broker` in `round`; all rounds together give the whole number.
        int times(Case.Series series, String broker, int round) {
            int all = broker.equals(Cases.CHRONIK) ? faults : kafkaFaults;
            int rounds = rounds(series);
            return all * (round + 1) / rounds - all * round / rounds;
        }

        /// Which of `brokers` run in that round.
        List<String> taking(Case each, List<String> brokers, int round) {
            boolean forReference = each instanceof Case.App app && app.kind() == Case.App.Kind.KAFKA_FOR_REFERENCE;
            int kafkaRuns = forReference ? referenceRuns : Integer.MAX_VALUE;
            if (each instanceof Case.Scale scale) kafkaRuns = scale.options().kafkaRuns();
            if (round < kafkaRuns) return brokers;
            return brokers.stream().filter(Cases.CHRONIK::equals).toList();
        }

        /// Who runs in a round, in order.
        static List<String> order(List<String> brokers, int round) {
            return round % 2 == 0 ? brokers : brokers.reversed();
        }
    }

    private final Fleet fleet;
    private final Map<String, Recipe> ownBrokers;
    private final Path work;
    private final Plan plan;
    private final Results results;
    private final ScaleRuns scaleRuns;
    private final List<String> failures = new ArrayList<>();

    Comparison(Fleet fleet, Map<String, Recipe> ownBrokers, Path work, Plan plan, Results results) {
        this.fleet = fleet;
        this.ownBrokers = Map.copyOf(ownBrokers);
        this.work = work;
        this.plan = plan;
        this.results = results;
        this.scaleRuns = new ScaleRuns(work);
    }

    /// Of the brokers that a lifecycle case starts.
    private Recipe recipe(String broker) {
        Recipe recipe = ownBrokers.get(broker);
        if (recipe == null) throw new IllegalArgumentException("no such broker: " + broker);
        return recipe;
    }

    /// What could not be measured, in words.
    List<String> failures() {
        return List.copyOf(failures);
    }

    /// The start that does not count: it finds files that nobody has read.
    void rehearse() {
        try (BrokerProcess broker = BrokerProcess.start(recipe(Cases.CHRONIK), work)) {
            Topics.await(() -> {
                if (!broker.isAlive()) throw new IllegalStateException("chronik ended, see " + broker.directory());
                return answers(broker);
            });
        }
    }

    private static boolean answers(BrokerProcess broker) {
        try {
            MetadataPing.ask(broker.bootstrap());
            return true;
        } catch (java.io.IOException notYet) {
            return false;
        }
    }

    void measure(Case each, List<String> brokers) {
        if (each instanceof Case.Scale scale && scale.runs() == Runs.CONSECUTIVE && brokers.size() > 1) {
            for (String broker : brokers) measure(each, List.of(broker));
            return;
        }
        if (each instanceof Case.Load load) warmUp(load, brokers);
        for (int round = 0; round < plan.rounds(each); round++)
            round(each, Plan.order(plan.taking(each, brokers, round), round), round);
        finish(each);
    }

    void round(Case each, List<String> brokersInOrder, int round) {
        for (String broker : brokersInOrder) run(each, broker, round);
    }

    void finish(Case each) {
        scaleRuns.finish();
        try {
            if (each instanceof Case.App app && app.hasBacklog()) fleet.deleteBacklogs();
        } catch (RuntimeException e) {
            System.out.println("the backlog was not deleted: " + Bench.rootMessage(e));
            fleet.discardAll();
        }
    }

    /// A short run of each that does not count: the clients' code for this load gets compiled, too.
    private void warmUp(Case.Load load, List<String> brokers) {
        for (String broker : brokers) {
            try {
                var _ = fleet.load(broker, load, plan.seconds / 2);
            } catch (RuntimeException e) {
                System.out.println("warm-up of " + load.name() + " on " + broker + " failed: " + Bench.rootMessage(e));
            }
        }
    }

    private void run(Case each, String broker, int round) {
        try {
            switch (each) {
                case Case.Load load -> add(each, broker, fleet.load(broker, load, plan.seconds));
                case Case.App app -> add(each, broker, fleet.application(broker, app, plan.applications, round));
                case Case.Lifecycle lifecycle -> {
                    fleet.discardAll();
                    add(each, broker, lifecycle.run().of(recipe(broker), work));
                }
                case Case.Scale scale -> {
                    fleet.discardAll();
                    if (!scaleRuns.hasFailed(broker)) add(each, broker, scaleRuns.run(scale, broker, recipe(broker)));
                }
                case Case.Series series -> {
                    fleet.discardAll();
                    series.run()
                            .of(
                                    recipe(broker),
                                    work,
                                    plan.times(series, broker, round),
                                    seen -> add(each, broker, seen));
                }
            }
        } catch (RuntimeException e) {
            if (fleet.isClosed()) throw e;
            failures.add("FAILED " + each.name() + " " + broker + ": " + Bench.rootMessage(e));
            System.out.println(failures.getLast());
            results.add(each.name(), broker, Measured.NOTHING);
            // The failure may have come from a paused broker that has died, or from a full volume.
            fleet.discardAll();
        }
    }

    private void add(Case each, String broker, Measured measured) {
        System.out.println(LocalTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.SECONDS) + " " + each.name()
                + " " + broker + " " + Bench.shortly(measured));
        results.add(each.name(), broker, measured);
    }
}
