package io.chronik.simulator.features;

import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.simulator.Activity;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Milestone;
import io.chronik.simulator.client.Operator;
import io.chronik.simulator.client.SimulatedClient;
import io.chronik.simulator.environment.SeededRandom;
import java.util.List;

/// Cuts a replica of the first partition off until it lags, and then elects it although it is not in the ISR.
public record UncleanElections(Cluster cluster, SeededRandom chance) implements Activity {
    private static final int PARTITION = 0;
    private static final int RETRY_MS = 10;
    private static final int FIRST_NEW_CLIENT = 21;

    public UncleanElections(Cluster cluster) {
        this(cluster, cluster.chance("unclean elections"));
    }

    /// Each election gets a new producer, because the earlier ones may have lost their sequence numbers.
    @Override
    public void start() {
        cluster.oracle().allowUncleanElections();
        cluster.every(
                chance.between(500, 1_500),
                chance,
                () -> force(() -> {
                    int id = FIRST_NEW_CLIENT + cluster.clients().size();
                    cluster.clients().add(new SimulatedClient(id, PARTITION, cluster, cluster.chance("client " + id)));
                    cluster.clients().getLast().start();
                    cluster.reached().add(Milestone.UNCLEAN_ELECTION);
                }));
    }

    /// For a model that can follow only one change of history.
    public void startOne() {
        cluster.oracle().allowUncleanElections();
        cluster.time().afterMs(chance.between(300, 1_100), () -> force(() -> {}));
    }

    private void force(Runnable whenElected) {
        PartitionImage state = cluster.state(PARTITION);
        int victim = chance.pick(state.replicas());
        // That election would make a damaged copy the only one.
        if (cluster.badMachine().mayLoseData(victim)) return;
        Runnable heal = cluster.isolate(victim);
        cluster.time().afterMs(chance.between(200, 600), () -> {
            heal.run();
            elect(victim, state.uncleanEpoch(), whenElected);
        });
    }

    private void elect(int victim, int formerUncleanEpoch, Runnable whenElected) {
        if (cluster.network().isCalm()) return;
        new Operator(cluster).decide(image -> {
            PartitionImage state = cluster.topics().partition(image, PARTITION);
            boolean isActive = image.node(victim).filter(node -> !node.fenced()).isPresent();
            boolean lags = state.replicas().contains(victim) && !state.isr().contains(victim);
            if (!isActive
                    || !lags
                    || state.uncleanEpoch() != formerUncleanEpoch
                    || !cluster.topics().exists(image, PARTITION)) return List.of();
            Command.Election election = new Command.Election(
                    0, victim, List.of(victim), state.leaderEpoch() + 1, state.partitionEpoch() + 1, true);
            return List.of(new Command.SetPartitionLeader(List.of(new Command.SetPartitionLeader.TopicElections(
                    cluster.topics().id(image, PARTITION).topicId(), List.of(election)))));
        });
        if (cluster.state(PARTITION).uncleanEpoch() != formerUncleanEpoch) whenElected.run();
        else cluster.time().afterMs(RETRY_MS, () -> elect(victim, formerUncleanEpoch, whenElected));
    }
}
