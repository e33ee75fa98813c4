package io.chronik.simulator;

import io.chronik.metadata.PartitionImage;
import io.chronik.simulator.client.GroupClient;
import io.chronik.simulator.client.SimulatedClient;
import io.chronik.simulator.client.TransactionalId;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.oracle.Oracle;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import java.util.function.Predicate;

/// Runs a cluster for a few virtual seconds under one seed: first with faults, then without, so that it can
/// recover.
public final class Simulation {
    static final int FAULTS_MS = 3_000;
    private static final int QUIET_MS = 2_000;
    private static final int REST_MS = 1_200;

    /// Disks that are slow stay so, and a transaction waits for several rounds of them.
    private static final int MAX_QUIET_MS = 6_000;

    private static final int LAST_ANSWERS_MS = 100;

    private Simulation() {}

    /// What a seed led to.
    record Result(
            String digest, long events, int acked, int committedOffsets, int committedTransactions, int leaderEpochs) {}

    /// Throws when something is not as promised.
    static Result run(long seed) {
        Cluster cluster = new Cluster(seed);
        try {
            return run(cluster, seed);
        } catch (RuntimeException | Error e) {
            throw new AssertionError(
                    "seed " + seed + " at " + cluster.time().nowUs() + " us: " + e + "\nreplay: ./check --simulate "
                            + ShrunkCaps.replayArguments(seed),
                    e);
        }
    }

    static Result run(Cluster cluster, long seed) {
        Nemesis nemesis = new Nemesis(cluster, new SeededRandom(seed, "nemesis"));
        cluster.trace("%s", cluster.faults());
        cluster.nodes().forEach(SimulatedNode::start);
        cluster.quorum().begin();
        cluster.clients().forEach(SimulatedClient::start);
        cluster.groups().clients().forEach(GroupClient::start);
        cluster.transactions().ids().forEach(TransactionalId::start);
        nemesis.start();
        cluster.time().runUntilMs(FAULTS_MS);
        nemesis.stop();
        cluster.clients().forEach(SimulatedClient::slowDown);
        cluster.groups().clients().forEach(GroupClient::slowDown);
        cluster.transactions().ids().forEach(TransactionalId::slowDown);
        int ackedBefore = acked(cluster);
        cluster.groups().beginQuiet();
        cluster.time().runUntilMs(FAULTS_MS + QUIET_MS);
        Oracle.check(acked(cluster) > ackedBefore, "nothing is acknowledged although there are no faults any more");
        cluster.groups().checkQuiet();
        runUntilAll(cluster, TransactionalId::commits, FAULTS_MS + MAX_QUIET_MS);
        cluster.transactions().ids().forEach(TransactionalId::checkQuiet);
        long quietEndMs = cluster.time().nowMs();
        cluster.clients().forEach(SimulatedClient::stop);
        cluster.groups().clients().forEach(GroupClient::stop);
        cluster.transactions().ids().forEach(TransactionalId::stop);
        cluster.time().runUntilMs(quietEndMs + REST_MS - LAST_ANSWERS_MS);
        runUntilAll(cluster, TransactionalId::rests, quietEndMs + MAX_QUIET_MS);
        // A node may have handed over at the last moment, because its disk stays slow.
        while (cluster.time().nowMs() < quietEndMs + MAX_QUIET_MS
                && anyIncompleteIsr(cluster, cluster.topics().count()).isPresent())
            cluster.time().runUntilMs(cluster.time().nowMs() + REST_MS);
        cluster.groups().askAll();
        cluster.time().runUntilMs(cluster.time().nowMs() + LAST_ANSWERS_MS);
        cluster.groups().checkAllAnswered();
        for (SimulatedClient client : cluster.clients()) Oracle.check(!client.waits(), "a client still waits");
        // The controller goes on with its own business: not in the middle of a change.
        for (int i = 0; i < 10 && !cluster.quorum().isSettled(); i++) {
            cluster.time().runUntilMs(cluster.time().nowMs() + 20);
        }
        cluster.oracle().atEnd();
        int epochs = 0;
        for (int i = 0; i < cluster.topics().count(); i++) {
            epochs += cluster.topics().partition(cluster.image(), i).leaderEpoch();
        }
        return new Result(
                cluster.digest().hex(),
                cluster.time().eventCount(),
                acked(cluster),
                cluster.groups().ackedCount(),
                cluster.transactions().committedCount(),
                epochs);
    }

    private static void runUntilAll(Cluster cluster, Predicate<TransactionalId> done, long endMs) {
        while (cluster.time().nowMs() < endMs
                && !cluster.transactions().ids().stream().allMatch(done)) {
            cluster.time().runUntilMs(cluster.time().nowMs() + 100);
        }
    }

    /// Among the first `count` partitions.
    static Optional<String> anyIncompleteIsr(Cluster cluster, int count) {
        for (int index = 0; index < count; index++) {
            PartitionImage state = cluster.topics().partition(cluster.image(), index);
            if (!state.hasLeader()
                    || state.moving()
                    || state.isr().size() < state.replicas().size()) {
                return Optional.of(state.toString());
            }
        }
        return Optional.empty();
    }

    private static int acked(Cluster cluster) {
        int count = 0;
        for (SimulatedClient client : cluster.clients()) count += client.ackedCount();
        return count;
    }

    private static long cpuNs() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    /// Runs seeds by hand: FIRST COUNT.
    public static void main(String[] args) {
        long first = Long.parseLong(args[0]);
        int count = Integer.parseInt(args[1]);
        int failed = 0;
        long acked = 0;
        long offsets = 0;
        long transactions = 0;
        long events = 0;
        long epochs = 0;
        long beginNs = cpuNs();
        for (long seed = first; seed < first + count; seed++) {
            try {
                Result result = run(seed);
                acked += result.acked();
                offsets += result.committedOffsets();
                transactions += result.committedTransactions();
                events += result.events();
                epochs += result.leaderEpochs();
            } catch (AssertionError e) {
                failed++;
                System.out.println(
                        String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
                if (count == 1) e.printStackTrace(System.out);
            }
        }
        long ms = (cpuNs() - beginNs) / 1_000_000;
        System.out.printf(
                "%d seeds in %d ms of a core, %d failed; per seed %d events, %d acks, %d leader epochs; %d offsets and %d transactions committed%n",
                count, ms, failed, events / count, acked / count, epochs / count, offsets, transactions);
    }
}
