package io.chronik.simulator.queues;

import io.chronik.metadata.controller.partitions.Reassignments;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.SimulatedTopics;
import io.chronik.simulator.client.Operator;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.queues.model.QueueOracle;
import io.chronik.simulator.queues.model.Situation;
import java.util.List;
import java.util.Optional;

/// Stops all workers from time to time, resets their group, and starts them again. It may add a partition before or
/// during the first pause, which takes place even if the faults have ended.
final class GroupOperator {
    /// Longer than a running node takes to act on metadata that it has applied.
    private static final int POLL_MS = 40;

    private final Cluster cluster;
    private final GroupPlan plan;
    private final ShareMembers members;
    private final SeededRandom chance;
    private final GroupReset reset;
    private boolean isBusy = true;

    GroupOperator(Cluster cluster, GroupPlan plan, ShareMembers members, QueueOracle oracle) {
        this.cluster = cluster;
        this.plan = plan;
        this.members = members;
        this.chance = cluster.chance("share group operator");
        this.reset = new GroupReset(cluster, chance, members, oracle);
    }

    /// A partition that is older than the group would not count as added.
    void start() {
        if (!members.hasTakenUpTopics()) {
            cluster.time().afterMs(POLL_MS, this::start);
            return;
        }
        cluster.time().afterMs(chance.between(50, 1_200), () -> {
            if (chance.percent(30)) addPartition(this::pause);
            else pause();
        });
    }

    boolean isBusy() {
        return isBusy;
    }

    private void pause() {
        isBusy = true;
        members.pause();
        cluster.time().afterMs(chance.between(0, 200), () -> addPartition(this::resetSoon));
    }

    private void resetSoon() {
        cluster.time().afterMs(chance.between(0, 150), () -> {
            if (!plan.resets()) {
                resume();
                return;
            }
            // Somebody starts the workers too early.
            if (chance.percent(15)) cluster.time().afterMs(chance.between(0, 200), members::resume);
            reset.run(this::resume);
        });
    }

    private void resume() {
        members.resume();
        isBusy = false;
        cluster.time().afterMs(chance.between(300, 2_000), () -> {
            if (!cluster.network().isCalm()) pause();
        });
    }

    /// Goes on when every running node has acted on the partition.
    private void addPartition(Runnable then) {
        SimulatedTopics topics = cluster.topics();
        if (!plan.addsPartition()) {
            then.run();
            return;
        }
        if (topics.isAwaited(cluster.image(), SimulatedTopics.ADDED)) {
            if (members.isPaused()) cluster.reached().add(Situation.PARTITION_ADDED_WITHOUT_WORKERS);
            int shift = chance.below(cluster.nodes().size());
            List<Integer> replicas = Reassignments.target(cluster.state(0)).stream()
                    .map(node -> 1 + (node + shift) % cluster.nodes().size())
                    .toList();
            new Operator(cluster).add(SimulatedTopics.ADDED, replicas);
        }
        boolean wasKnown = isKnownToAll();
        cluster.time().afterMs(POLL_MS, wasKnown ? () -> whenStillKnown(then) : () -> addPartition(then));
    }

    private void whenStillKnown(Runnable then) {
        if (isKnownToAll()) then.run();
        else addPartition(then);
    }

    /// A node that is down coordinates nothing until it has caught up.
    private boolean isKnownToAll() {
        if (cluster.topics().isAwaited(cluster.image(), SimulatedTopics.ADDED)) return false;
        return cluster.nodes().stream()
                .map(SimulatedNode::running)
                .flatMap(Optional::stream)
                .allMatch(
                        node -> node.process().runs() && cluster.topics().exists(node.known(), SimulatedTopics.ADDED));
    }
}
