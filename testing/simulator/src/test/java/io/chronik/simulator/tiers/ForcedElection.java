package io.chronik.simulator.tiers;

import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.client.Operator;
import io.chronik.simulator.environment.SeededRandom;
import java.util.List;

/// Cuts a replica of the first partition off until it lags, and then elects it although it is not in the ISR.
final class ForcedElection {
    static final int PARTITION = 0;
    private static final int RETRY_MS = 10;

    private final Cluster cluster;
    private final SeededRandom chance;
    private final Operator operator;

    ForcedElection(Cluster cluster, SeededRandom chance) {
        this.cluster = cluster;
        this.chance = chance;
        this.operator = new Operator(cluster);
    }

    void start() {
        cluster.oracle().allowUncleanElections();
        cluster.time().afterMs(chance.between(300, 1_100), () -> {
            PartitionImage state = cluster.state(PARTITION);
            int victim = chance.pick(state.replicas());
            // That election would make a damaged copy the only one.
            if (cluster.badMachine().mayLoseData(victim)) return;
            Runnable heal = cluster.isolate(victim);
            cluster.time().afterMs(chance.between(200, 600), () -> {
                heal.run();
                elect(victim);
            });
        });
    }

    private void elect(int victim) {
        if (cluster.network().isCalm()) return;
        operator.decide(image -> {
            PartitionImage state = cluster.topics().partition(image, PARTITION);
            boolean isActive = image.node(victim).filter(node -> !node.fenced()).isPresent();
            boolean lags = state.replicas().contains(victim) && !state.isr().contains(victim);
            // The twin can follow only one change of history.
            if (!isActive || !lags || state.uncleanEpoch() != PartitionImage.NEVER) return List.of();
            Command.Election election = new Command.Election(
                    0, victim, List.of(victim), state.leaderEpoch() + 1, state.partitionEpoch() + 1, true);
            return List.of(new Command.SetPartitionLeader(List.of(new Command.SetPartitionLeader.TopicElections(
                    cluster.topics().id(PARTITION).topicId(), List.of(election)))));
        });
        cluster.time().afterMs(RETRY_MS, () -> elect(victim));
    }
}
