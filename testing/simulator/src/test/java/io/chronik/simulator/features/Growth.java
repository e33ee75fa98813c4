package io.chronik.simulator.features;

import io.chronik.metadata.Rebalance;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.balancing.BalancingDecisions;
import io.chronik.server.extension.ControllerDecision;
import io.chronik.simulator.Activity;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Feature;
import io.chronik.simulator.Milestone;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.client.Operator;
import io.chronik.simulator.oracle.BalancingOracle;
import java.util.Optional;
import java.util.stream.IntStream;

/// A node joins a cluster that has data, under the seed's faults, and the balancer gives it its share. The replication
/// invariants are checked throughout, and those of [BalancingOracle] at each commit and at the end.
public final class Growth implements Activity {
    private static final int MAX_QUIET_MS = 20_000;
    private static final int REST_MS = 2_200;

    private final Cluster cluster;
    private final BalancingOracle oracle;

    public Growth(Cluster cluster) {
        this.cluster = cluster;
        this.oracle = new BalancingOracle(cluster);
        cluster.addCommitListener(oracle::onCommitted);
        cluster.nodes().getLast().setAway(true);
    }

    @Override
    public void start() {
        SimulatedNode joining = cluster.nodes().getLast();
        joining.setAway(false);
        cluster.time().afterMs(cluster.chance("join").between(100, 900), joining::start);
    }

    @Override
    public void endFaults() {
        if (oracle.moveCount() > 0) cluster.reached().add(Milestone.MOVED_UNDER_FAULTS);
    }

    @Override
    public void finish() {
        awaitIdle();
        if (cluster.faults().reassignMs() > 0
                || cluster.faults().moveLeaderMs() > 0
                || cluster.scenario().hasAny(Feature.NEW_REPLICAS, Feature.TIERS, Feature.TRASH)) {
            // The balancer has left alone what the operator placed or undeleted. A request overrides that.
            requestRebalance();
            awaitIdle();
        }
        oracle.checkBalanced();
        unbalanceByHand();
        cluster.runFor(REST_MS);
        oracle.checkNothingHasMovedSince();
        cluster.oracle().checkAtRest();
    }

    private void awaitIdle() {
        cluster.await(
                "B4: the balancer does not finish",
                () -> Optional.of(cluster.image().balancing()).filter(_ -> !oracle.isIdle()),
                MAX_QUIET_MS,
                () -> 0);
    }

    /// Repeats the request until it is committed, because the controller may still change.
    private void requestRebalance() {
        cluster.awaitThat("B4: no rebalance begins", () -> {
            if (cluster.image().balancing().isActive()) return true;
            new Operator(cluster)
                    .ask(controller -> ControllerDecision.here(controller, context -> {
                        var decisions = new BalancingDecisions(
                                context.newest(), context.settings(), context.catalog(), context.disks());
                        return new Decision<>(decisions.start(Rebalance.CONFIGURED_THROTTLE), true);
                    }));
            return false;
        });
    }

    /// Puts all partitions on the first nodes, which an idle balancer must accept.
    private void unbalanceByHand() {
        Operator operator = new Operator(cluster);
        for (int index = 0; index < cluster.topics().count(); index++) {
            int replicaCount = cluster.state(index).replicas().size();
            operator.reassign(
                    index, IntStream.rangeClosed(1, replicaCount).boxed().toList());
        }
    }
}
