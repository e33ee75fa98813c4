package io.chronik.simulator.links;

import io.chronik.links.mirror.MirrorFailure;
import io.chronik.links.mirror.MirrorProgress;
import io.chronik.links.progress.PartitionProgress;
import io.chronik.log.producer.ActiveProducer;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.controller.links.MirrorTransitions;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.MirrorState;
import io.chronik.replication.PartitionView;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Replica;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.client.Operator;
import io.chronik.simulator.environment.SeededRandom;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;

/// One mirror of a link. It runs a [SimulatedFetcher] wherever a node believes that it leads the mirroring partition.
final class SimulatedMirror {
    private static final int TICK_MS = 10;

    private final Cluster cluster;
    private final int index;
    private final SourcePartition source;
    private final SeededRandom chance;
    private final Consumer<MirrorFailure> onFailure;
    private final Operator operator;
    private final Uuid topicId;

    /// By node.
    private final Map<Integer, SimulatedFetcher> fetchers = new TreeMap<>();

    SimulatedMirror(
            Cluster cluster,
            int index,
            SourcePartition source,
            SeededRandom chance,
            Consumer<MirrorFailure> onFailure) {
        this.cluster = cluster;
        this.index = index;
        this.source = source;
        this.chance = chance;
        this.onFailure = onFailure;
        this.operator = new Operator(cluster);
        this.topicId = cluster.topics().id(index).topicId();
    }

    Uuid topicId() {
        return topicId;
    }

    MirrorState stateIn(ClusterImage image) {
        return image.links().mirror(topicId).map(Mirror::state).orElse(new MirrorState.Paused());
    }

    void start() {
        for (SimulatedNode node : cluster.nodes()) {
            node.running().filter(running -> running.process().runs()).ifPresent(running -> tick(node.id(), running));
        }
        cluster.time().afterMs(TICK_MS, this::start);
    }

    private void tick(int node, SimulatedNode.RunningNode running) {
        Optional<Replica> led = running.replica(index)
                .filter(replica -> replica.partition().view().leading());
        SimulatedFetcher fetcher = fetchers.get(node);
        if (led.isEmpty() || !(stateIn(running.known()) instanceof MirrorState.Mirroring)) {
            if (fetcher != null) fetcher.stop();
        } else if (fetcher == null
                || fetcher.isStopped()
                || !fetcher.isOf(led.get().partition())) {
            if (fetcher != null) fetcher.stop();
            fetchers.put(node, new SimulatedFetcher(cluster, source, chance, led.get()));
        } else fetcher.failure().ifPresent(this::fail);
    }

    private void fail(MirrorFailure failure) {
        onFailure.accept(failure);
        operator.decide(image -> MirrorTransitions.fail(image, topicId, failure.message()));
    }

    /// From the node that leads in the committed metadata, if it responds.
    Optional<PartitionProgress> progress() {
        int leader = cluster.state(index).leader();
        return leader < 0
                ? Optional.empty()
                : cluster.node(leader)
                        .running()
                        .filter(running -> running.process().runs())
                        .flatMap(this::progressOn);
    }

    /// As the node reports it, with a fresh end offset from the source. Empty unless it believes that it leads.
    private Optional<PartitionProgress> progressOn(SimulatedNode.RunningNode running) {
        Replica replica = running.replica(index).orElse(null);
        if (replica == null || !replica.partition().view().leading()) return Optional.empty();
        SimulatedFetcher fetcher = fetchers.get(replica.node().id());
        MirrorProgress copied = MirrorProgress.of(replica.partition().view());
        PartitionProgress.State state = PartitionProgress.State.STOPPED;
        if (fetcher != null && fetcher.isOf(replica.partition()) && !fetcher.isStopped()) {
            copied = fetcher.progress();
            state = copied.verified() ? PartitionProgress.State.MIRRORING : PartitionProgress.State.STARTING;
        } else if (stateIn(running.known()) instanceof MirrorState.Mirroring) state = PartitionProgress.State.STARTING;
        return Optional.of(new PartitionProgress(
                topicId,
                0,
                replica.node().id(),
                state,
                copied.committedOffset(),
                copied.endOffset(),
                source.responds() ? source.endOffset() : PartitionProgress.UNKNOWN,
                0,
                0,
                copied.openTransactions().size(),
                false,
                "",
                Optional.of(logOf(replica.partition().view()))));
    }

    private static PartitionProgress.Log logOf(PartitionView view) {
        boolean hasTransactions = view.log().producers().stream().anyMatch(ActiveProducer::isTransactional);
        return new PartitionProgress.Log(view.log().startOffset(), view.lastStableOffset(), hasTransactions);
    }
}
