package io.chronik.simulator;

import io.chronik.metadata.Rebalance;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.balancing.BalancingDecisions;
import io.chronik.server.extension.ControllerDecision;
import io.chronik.simulator.client.Operator;
import io.chronik.simulator.client.SimulatedClient;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.oracle.BalancingOracle;
import io.chronik.simulator.oracle.Oracle;
import java.util.stream.IntStream;

/// A node joins a cluster that has data, under the seed's faults, and the balancer gives it its share. The replication
/// invariants are checked throughout, and those of [BalancingOracle] at each commit and at the end.
public final class BalancingSimulation {
    private static final int FAULTS_MS = 4_500;
    private static final int MAX_QUIET_MS = 20_000;
    private static final int REST_MS = 2_200;
    private static final int POLL_MS = 100;

    private final Cluster cluster;
    private final BalancingOracle oracle;

    private BalancingSimulation(long seed) {
        this.cluster = new Cluster(seed, Cluster.Kind.GROWING);
        this.oracle = new BalancingOracle(cluster);
    }

    /// Returns how many moves began while faults were injected. Throws if an invariant is violated.
    static int run(long seed) {
        BalancingSimulation simulation = new BalancingSimulation(seed);
        try {
            return simulation.grow(seed);
        } catch (RuntimeException | Error e) {
            throw new AssertionError(
                    "balancing seed " + seed + " at "
                            + simulation.cluster.time().nowUs() + " us: " + e,
                    e);
        }
    }

    private int grow(long seed) {
        cluster.addCommitListener(oracle::onCommitted);
        cluster.nodes().subList(0, cluster.nodes().size() - 1).forEach(SimulatedNode::start);
        cluster.quorum().begin();
        cluster.clients().forEach(SimulatedClient::start);
        cluster.clients().forEach(SimulatedClient::slowDown);
        cluster.time()
                .afterMs(
                        new SeededRandom(seed, "join").between(100, 900),
                        cluster.nodes().getLast()::start);
        Nemesis nemesis = new Nemesis(cluster, new SeededRandom(seed, "nemesis"));
        nemesis.start();
        runFor(FAULTS_MS);
        nemesis.stop();
        int movesUnderFaults = oracle.moveCount();

        awaitIdle();
        if (cluster.faults().reassignMs() > 0 || cluster.faults().moveLeaderMs() > 0) {
            // The balancer has left alone what the operator placed. A request overrides that.
            requestRebalance();
            awaitIdle();
        }
        oracle.checkBalanced();
        cluster.clients().forEach(SimulatedClient::stop);
        unbalanceByHand();
        runFor(REST_MS);
        oracle.checkNothingHasMovedSince();
        for (int i = 0; i < 10 && !cluster.quorum().isSettled(); i++) runFor(20);
        cluster.oracle().atEnd();
        return movesUnderFaults;
    }

    private void awaitIdle() {
        long endMs = cluster.time().nowMs() + MAX_QUIET_MS;
        do {
            runFor(POLL_MS);
            Oracle.check(
                    cluster.time().nowMs() < endMs,
                    "B4: the balancer does not finish: %s",
                    cluster.image().balancing());
        } while (!oracle.isIdle());
    }

    /// Repeats the request until it is committed, because the controller may still change.
    private void requestRebalance() {
        while (!cluster.image().balancing().isActive()) {
            cluster.quorum()
                    .leader()
                    .ifPresent(leader -> leader.process().run(() -> {
                        var controller = cluster.node(leader.node())
                                .running()
                                .orElseThrow()
                                .controller();
                        var _ = ControllerDecision.here(
                                controller,
                                context -> new Decision<>(
                                        new BalancingDecisions(
                                                        context.newest(),
                                                        context.settings(),
                                                        context.catalog(),
                                                        context.disks())
                                                .start(Rebalance.CONFIGURED_THROTTLE),
                                        true));
                    }));
            runFor(POLL_MS / 2);
        }
    }

    /// Puts all partitions on the first nodes, which an idle balancer must accept.
    private void unbalanceByHand() {
        Operator operator = new Operator(cluster);
        for (int index = 0; index < cluster.topics().count(); index++) {
            int replicaCount = cluster.topics()
                    .partition(cluster.image(), index)
                    .replicas()
                    .size();
            operator.reassign(
                    index, IntStream.rangeClosed(1, replicaCount).boxed().toList());
        }
    }

    private void runFor(long ms) {
        cluster.time().runUntilMs(cluster.time().nowMs() + ms);
    }
}
