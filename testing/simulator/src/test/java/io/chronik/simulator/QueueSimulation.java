package io.chronik.simulator;

import io.chronik.partitions.repair.RepairStatus;
import io.chronik.partitions.repair.Repairs;
import io.chronik.simulator.client.SimulatedClient;
import io.chronik.simulator.client.TransactionalId;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.oracle.Oracle;
import io.chronik.simulator.queues.SimulatedQueue;
import io.chronik.simulator.queues.model.QueueOracle;
import io.chronik.simulator.queues.model.Situation;
import java.util.Set;
import java.util.function.BooleanSupplier;

/// Runs a share group under one seed and all of the cluster's faults, and then lets it finish every record.
public final class QueueSimulation {
    private static final int MAX_DELAY_MS = 1_200;
    private static final int FAULTS_MS = 2_500;

    /// The longest timeout is that of a dead letter's write.
    private static final int MAX_STALL_MS = 25_000;

    private static final int STEP_MS = 20;

    private QueueSimulation() {}

    record Result(String digest, int finishedCount, Set<Situation> situations) {}

    /// Throws if an invariant is violated.
    static Result run(long seed) {
        Cluster cluster = new Cluster(seed, Cluster.Kind.QUEUE);
        try {
            return run(cluster, seed);
        } catch (RuntimeException | Error e) {
            throw new AssertionError(
                    "queue seed " + seed + " at " + cluster.time().nowUs() + " us: " + e
                            + "\nreplay: ./check --simulate-queue " + ShrunkCaps.replayArguments(seed),
                    e);
        }
    }

    private static Result run(Cluster cluster, long seed) {
        Nemesis nemesis = new Nemesis(cluster, new SeededRandom(seed, "nemesis"));
        SimulatedQueue queue = new SimulatedQueue(cluster, seed, cluster.oracle()::startOffset, MAX_DELAY_MS);
        QueueOracle oracle = queue.oracle();
        cluster.trace("%s", cluster.faults());
        cluster.nodes().forEach(SimulatedNode::start);
        cluster.quorum().begin();
        cluster.clients().forEach(SimulatedClient::slowDown);
        cluster.clients().forEach(SimulatedClient::start);
        cluster.transactions().ids().forEach(TransactionalId::slowDown);
        cluster.transactions().ids().forEach(TransactionalId::start);
        queue.start();
        nemesis.start();
        cluster.time().runUntilMs(FAULTS_MS);
        nemesis.stop();
        cluster.clients().forEach(SimulatedClient::stop);
        cluster.transactions().ids().forEach(TransactionalId::stop);
        drain(cluster, queue);
        return new Result(cluster.digest().hex(), oracle.finishedCount(), oracle.atEnd());
    }

    static void drain(Cluster cluster, SimulatedQueue queue) {
        QueueOracle oracle = queue.oracle();
        BooleanSupplier drained =
                () -> producersRest(cluster) && oracle.anyUnfinished().isEmpty();
        Oracle.check(
                runUntil(cluster, oracle, drained) || (skipLostRecords(cluster) && runUntil(cluster, oracle, drained)),
                "Q11: the queue stalls at %s",
                oracle.anyUnfinished());
        queue.stop();
        Oracle.check(runUntil(cluster, oracle, oracle::isStateTopicPruned), "Q10: the state topic is not pruned");
    }

    /// Does what health advises for damaged records that were never replicated. The oracles still require every
    /// committed record. Returns false if no node reports any.
    private static boolean skipLostRecords(Cluster cluster) {
        boolean isReported = false;
        for (SimulatedNode node : cluster.nodes()) {
            Repairs repairs = node.running().orElseThrow().repairs();
            for (RepairStatus.Range range : repairs.status().ranges()) {
                var _ = repairs.skip(range.partition(), range.fromOffset(), range.toOffset(), false);
                isReported = true;
            }
        }
        return isReported;
    }

    private static boolean producersRest(Cluster cluster) {
        return cluster.clients().stream().noneMatch(SimulatedClient::waits)
                && cluster.transactions().ids().stream().allMatch(TransactionalId::rests);
    }

    /// False if no record is finished for too long.
    private static boolean runUntil(Cluster cluster, QueueOracle oracle, BooleanSupplier done) {
        long progressMs = cluster.time().nowMs();
        while (!done.getAsBoolean()) {
            if (cluster.time().nowMs() - progressMs > MAX_STALL_MS) return false;
            int before = oracle.finishedCount();
            cluster.time().runUntilMs(cluster.time().nowMs() + STEP_MS);
            if (oracle.finishedCount() > before) progressMs = cluster.time().nowMs();
        }
        return true;
    }
}
