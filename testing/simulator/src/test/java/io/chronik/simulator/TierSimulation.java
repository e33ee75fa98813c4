package io.chronik.simulator;

import io.chronik.simulator.client.SimulatedClient;
import io.chronik.simulator.client.TransactionalId;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.oracle.Oracle;
import io.chronik.simulator.tiers.SimulatedTiers;
import io.chronik.simulator.tiers.Situation;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Runs tiered topics under one seed, with all of the cluster's faults and those of the object store. It then lets the
/// cluster upload, serve and clean up everything.
public final class TierSimulation {
    private static final int FAULTS_MS = 2_000;
    private static final int MAX_QUIET_MS = 8_000;
    private static final int STEP_MS = 10;
    private static final int PROGRESS_SEEDS = 250;

    private TierSimulation() {}

    record Result(String digest, Set<Situation> situations) {}

    /// Throws if an invariant is violated.
    static Result run(long seed) {
        Cluster cluster = new Cluster(seed, Cluster.Kind.TIERED);
        try {
            return run(cluster, seed);
        } catch (RuntimeException | Error e) {
            throw new AssertionError(
                    "tier seed " + seed + " at " + cluster.time().nowUs() + " us: " + e
                            + "\nreplay: ./check --simulate-tiers " + ShrunkCaps.replayArguments(seed),
                    e);
        }
    }

    private static Result run(Cluster cluster, long seed) {
        Nemesis nemesis = new Nemesis(cluster, new SeededRandom(seed, "nemesis"));
        SimulatedTiers tiers = new SimulatedTiers(cluster, seed, false);
        cluster.trace("%s", cluster.faults());
        cluster.nodes().forEach(SimulatedNode::start);
        cluster.quorum().begin();
        cluster.clients().forEach(SimulatedClient::start);
        cluster.transactions().ids().forEach(TransactionalId::start);
        tiers.start();
        nemesis.start(tiers.operator()::deleteRecords);
        cluster.time().runUntilMs(FAULTS_MS);

        nemesis.stop();
        tiers.stopClients();
        cluster.clients().forEach(SimulatedClient::stop);
        cluster.transactions().ids().forEach(TransactionalId::stop);
        runWhile(cluster, "a producer waits", () -> tiers.hasLostRecords() ? Optional.empty() : anyProducer(cluster));
        checkAtRest(cluster, tiers);
        return new Result(cluster.digest().hex(), tiers.situations());
    }

    static void checkAtRest(Cluster cluster, SimulatedTiers tiers) {
        runWhile(
                cluster,
                "a replica does not catch up",
                () -> Simulation.anyIncompleteIsr(cluster, cluster.topics().dataCount()));
        // A slow store needs longer for a backlog, so the limit applies to each upload.
        while (tiers.anyUnfinishedCopy().isPresent()) {
            long copiedCount = tiers.copiedCount();
            runWhile(
                    cluster,
                    "S8: the copy is not finished",
                    () -> tiers.anyUnfinishedCopy().filter(_ -> tiers.copiedCount() <= copiedCount));
        }
        runWhile(cluster, "S8: garbage is not collected", tiers::anyGarbage);
        runWhile(cluster, "S8: the log cannot be read", tiers::anyUnreadReplica);
        cluster.oracle().checkAcked();
    }

    private static Optional<String> anyProducer(Cluster cluster) {
        if (cluster.clients().stream().anyMatch(SimulatedClient::waits)) return Optional.of("for a batch");
        boolean rests = cluster.transactions().ids().stream().allMatch(TransactionalId::rests);
        return rests ? Optional.empty() : Optional.of("for its transaction");
    }

    private static void runWhile(Cluster cluster, String otherwise, Supplier<Optional<String>> remaining) {
        long endMs = cluster.time().nowMs() + MAX_QUIET_MS;
        for (Optional<String> left = remaining.get(); left.isPresent(); left = remaining.get()) {
            Oracle.check(cluster.time().nowMs() < endMs, "%s: %s", otherwise, left.get());
            cluster.time().runUntilMs(cluster.time().nowMs() + STEP_MS);
        }
    }

    /// Runs FIRST COUNT seeds in one thread, and lists those that fail.
    public static void main(String[] args) {
        long first = Long.parseLong(args[0]);
        int count = Integer.parseInt(args[1]);
        List<Long> failed = new ArrayList<>();
        Map<Situation, Integer> reached = new EnumMap<>(Situation.class);
        for (long seed = first; seed < first + count; seed++) {
            try {
                for (Situation situation : run(seed).situations()) reached.merge(situation, 1, Integer::sum);
            } catch (AssertionError e) {
                failed.add(seed);
                System.out.println(
                        String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
                if (count == 1) e.printStackTrace(System.out);
            }
            if ((seed + 1) % PROGRESS_SEEDS == 0) System.out.printf("at seed %d after %d ms%n", seed + 1, cpuMs());
        }

        System.out.printf(
                "seeds by situation: %s%n%d seeds in %d ms of a core, %d failed: %s%n",
                reached, count, cpuMs(), failed.size(), failed);
    }

    private static long cpuMs() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() / 1_000_000;
    }
}
