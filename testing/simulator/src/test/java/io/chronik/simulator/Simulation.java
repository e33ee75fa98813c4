package io.chronik.simulator;

import io.chronik.simulator.client.Producers;
import io.chronik.simulator.features.LostMajority;
import io.chronik.simulator.oracle.HealthOracle;
import io.chronik.simulator.oracle.SimulationFailure;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

/// Runs a [Scenario] for a few virtual seconds: first with faults, and then without, when the cluster must make
/// progress and come to rest.
public final class Simulation {
    private Simulation() {}

    /// @param digest of all events
    /// @param reached the [Milestone]s and other cases that the run has reached
    record Result(String digest, Set<Enum<?>> reached) {}

    /// Throws if an invariant is violated.
    static Result run(String preset, long seed) {
        Cluster cluster = new Cluster(Preset.named(preset).draw(seed));
        SimulationFailure.FIRST.remove();
        try {
            run(cluster);
            if (SimulationFailure.FIRST.get() != null) throw SimulationFailure.FIRST.get();
            return new Result(cluster.digest().hex(), cluster.reached());
        } catch (RuntimeException | Error e) {
            Throwable first = Objects.<Throwable>requireNonNullElse(SimulationFailure.FIRST.get(), e);
            String where = cluster.scenario() + " at " + cluster.time().nowUs() + " us: ";
            String replay = "--simulate-" + preset.toLowerCase(Locale.ROOT) + " " + ShrunkCaps.replayArguments(seed);
            throw new AssertionError(where + first + "\nreplay: ./check " + replay, first);
        } finally {
            cluster.threads().close();
        }
    }

    private static void run(Cluster cluster) {
        List<Activity> activities = cluster.activities();
        activities.addAll(List.of(new Producers(cluster), new HealthOracle(cluster)));
        // Transactions have groups of their own.
        if (!cluster.has(Feature.GROUPS)) activities.add(cluster.groups());
        for (Feature feature : cluster.scenario().features()) activities.add(feature.activity.apply(cluster));
        Nemesis nemesis = new Nemesis(cluster, cluster.chance("nemesis"));
        cluster.trace("%s %s", cluster.scenario(), cluster.faults());
        cluster.nodes().forEach(SimulatedNode::start);
        cluster.quorum().begin();
        activities.forEach(Activity::start);
        nemesis.start();
        cluster.runFor(cluster.scenario().faultsMs());
        if (activities.getLast() instanceof LostMajority disaster) {
            disaster.finish(); // Another cluster goes on in place of this one.
            return;
        }
        activities.forEach(Activity::endFaults);
        nemesis.stop();
        activities.forEach(Activity::awaitProgress);
        activities.forEach(Activity::stopClients);
        activities.reversed().forEach(Activity::settle);
        cluster.oracle().checkAtRest();
        activities.forEach(Activity::finish);
    }
}
