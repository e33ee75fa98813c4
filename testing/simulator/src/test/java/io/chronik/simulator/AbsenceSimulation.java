package io.chronik.simulator;

import io.chronik.simulator.client.SimulatedClient;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.oracle.Oracle;
import java.util.Optional;

/// Runs the [Simulation], with its groups, transactions and faults, for months of a [Calendar]. Producers and groups
/// stay away for days, and so does one node after the other. All its invariants hold, and one more:
///
/// - K3: a replica that stays away keeps no tombstone on the others for more than a week after its compaction.
public final class AbsenceSimulation {
    private static final int WEEK_AND_MORE_DAYS = 9;
    private static final int PATIENCE_STEPS = 30;
    private static final int RETURN_MS = 6_000;

    private final Cluster cluster;
    private final long seed;
    private final SeededRandom chance;
    private final Calendar calendar;
    private final Absences absences;

    record Result(long days, long longestAbsenceDays, boolean hasExpiredOffsets, boolean wasVolumeAwaited) {}

    private AbsenceSimulation(long seed) {
        this.seed = seed;
        cluster = new Cluster(seed, Cluster.Kind.AGING);
        chance = new SeededRandom(seed, "absences");
        calendar = new Calendar(cluster, new SeededRandom(seed, "calendar"));
        absences = new Absences(cluster, chance);
    }

    /// Throws if an invariant is violated.
    static Result run(long seed) {
        AbsenceSimulation simulation = new AbsenceSimulation(seed);
        try {
            return simulation.run();
        } catch (RuntimeException | Error e) {
            throw new AssertionError(
                    "absence seed " + seed + " at " + simulation.cluster.time().nowUs() + " us: " + e, e);
        }
    }

    private Result run() {
        cluster.clients().forEach(SimulatedClient::speedUp);
        work();
        cluster.time().afterMs(Simulation.FAULTS_MS, () -> {
            calendar.setAway(false);
            absences.end();
        });
        var _ = Simulation.run(cluster, seed);
        checkErasure();
        return new Result(
                cluster.wallMs() / Calendar.DAY_MS,
                absences.longestMs() / Calendar.DAY_MS,
                cluster.groups().hasExpiredOffsets(),
                absences.wasVolumeAwaited());
    }

    private void later(long ms, Runnable event) {
        if (cluster.time().nowMs() + ms < Simulation.FAULTS_MS) cluster.time().afterMs(ms, event);
    }

    private void work() {
        calendar.setAway(false);
        long workMs = chance.between(50, 180);
        if (cluster.wallMs() > Calendar.DAY_MS) later(chance.between(0, workMs), absences::begin);
        later(workMs, () -> {
            calendar.setAway(true);
            awaitProducers(PATIENCE_STEPS);
        });
    }

    /// They may be waiting for the absent node.
    private void awaitProducers(int stepsLeft) {
        if (stepsLeft == 0) absences.end();
        if (calendar.mayAge()) rest((int) chance.between(4, 12));
        else later(Calendar.STEP_MS, () -> awaitProducers(stepsLeft - 1));
    }

    private void rest(int steps) {
        if (chance.percent(2)) absences.end();
        if (steps == 0) work();
        else
            later(Calendar.STEP_MS, () -> {
                calendar.step(chance.between(Calendar.DAY_MS / 8, 4 * Calendar.DAY_MS));
                rest(steps - 1);
            });
    }

    /// Without faults or clients, a last node goes away and returns.
    private void checkErasure() {
        calendar.setAway(true);
        long beganMs = cluster.wallMs();
        absences.begin();
        runFor(3 * SimulatedNode.SESSION_MS);
        for (int day = 0; day < WEEK_AND_MORE_DAYS; day++) {
            calendar.step(Calendar.DAY_MS);
            runFor(3 * Calendar.STEP_MS);
        }
        cluster.oracle().checkErased(beganMs + Calendar.DAY_MS);
        absences.end();
        long deadlineMs = cluster.time().nowMs() + RETURN_MS;
        Optional<String> incomplete;
        do {
            runFor(100);
            incomplete = Simulation.anyIncompleteIsr(cluster, cluster.topics().count());
        } while (incomplete.isPresent() && cluster.time().nowMs() < deadlineMs);
        Oracle.check(incomplete.isEmpty(), "a node that has returned is not in sync: %s", incomplete);
    }

    private void runFor(long ms) {
        cluster.time().runUntilMs(cluster.time().nowMs() + ms);
    }
}
