package io.chronik.simulator.features;

import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.controller.partitions.Reassignments;
import io.chronik.simulator.Activity;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.client.Operator;
import io.chronik.simulator.environment.SeededRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// The operator adds and removes single replicas, prefers other leaders, and restarts nodes. So partitions are often
/// led by a replica that knows only what it has copied.
public record NewReplicas(Cluster cluster) implements Activity {
    @Override
    public void start() {
        SeededRandom chance = cluster.chance("new replicas");
        if (chance.percent(50))
            cluster.every(chance.between(200, 600), chance, () -> {
                SimulatedNode node = chance.pick(cluster.nodes());
                node.stopCleanly(() -> cluster.time().afterMs(chance.between(1, 200), node::start));
            });
        for (int i = 0; i < cluster.topics().count(); i++) {
            int index = i;
            cluster.every(chance.between(80, 600), chance, () -> change(index, chance));
        }
    }

    private void change(int index, SeededRandom chance) {
        if (cluster.topics().isAwaited(cluster.image(), index)) return;
        Operator operator = new Operator(cluster);
        PartitionImage state = cluster.state(index);
        List<Integer> replicas = new ArrayList<>(Reassignments.target(state));
        Integer node = chance.pick(cluster.nodes()).id();
        if (!replicas.contains(node)) replicas.addFirst(node);
        else if (replicas.size() > (chance.percent(10) ? 2 : 3)
                && !state.moving()
                && state.isr().contains(node)) replicas.removeIf(node::equals);
        else if (chance.percent(30)) Collections.swap(replicas, 0, replicas.indexOf(node));
        operator.reassign(index, replicas);
        cluster.time().afterMs(chance.between(20, 200), () -> operator.electPreferred(index));
    }
}
