package io.chronik.simulator.links;

import static io.chronik.simulator.oracle.Oracle.check;

import io.chronik.links.mirror.MirrorFailure;
import io.chronik.links.mirror.MirrorProgress;
import io.chronik.links.progress.PartitionProgress;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.LinkCommand;
import io.chronik.metadata.controller.links.MirrorTransitions;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinkSource;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.MirrorState;
import io.chronik.replication.PartitionView;
import io.chronik.simulator.Activity;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Replica;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.client.Operator;
import io.chronik.simulator.environment.SeededRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/// A link that mirrors the cluster's first partition. It runs a [SimulatedFetcher] wherever a node believes that it
/// leads a mirroring topic, and checks the link's invariants. [MirrorOracle] has L1 to L3.
///
/// - L4: a promotion that is not forced loses nothing and aborts nothing.
/// - L5: after recovery the mirror is promoted, every producer works, and no transaction is open.
/// - L6: a mirror fails only if its source has truncated its log, or expired records or markers.
public final class SimulatedLink implements Activity {
    public static final int PARTITION = 0;
    static final String NAME = "link";
    private static final int TICK_MS = 10;
    private static final int CHECK_MS = 500;

    public enum Outcome {
        PROMOTED,
        FORCED,
        FAILED_AND_FORCED
    }

    private final Cluster cluster;
    private final SeededRandom chance;
    private final SimulatedSource source;
    private final MirrorOracle oracle;
    private final Operator operator;
    private final Uuid topicId;

    /// By node.
    private final Map<Integer, SimulatedFetcher> fetchers = new TreeMap<>();

    private boolean failed;
    private boolean forced;
    private boolean promoted;

    public SimulatedLink(Cluster cluster) {
        this.cluster = cluster;
        this.chance = cluster.chance("link");
        this.source = new SimulatedSource(cluster, cluster.chance("source"));
        this.oracle = new MirrorOracle(cluster.oracle(), source, cluster.chance("mirror oracle"));
        this.operator = new Operator(cluster);
        this.topicId = cluster.topics().id(PARTITION).topicId();
    }

    /// The commands that make `id` a mirror.
    public static List<Command> bootstrap(TopicIdPartition id) {
        LinkSource source = LinkSource.of("source:9092", "source", Map.of());
        return List.of(
                new LinkCommand.SetLink(
                        new Link(NAME, new Uuid(6, 6), source, List.of(), List.of(), 0, Set.of(), Link.State.ACTIVE)),
                new LinkCommand.SetMirror(
                        new Mirror(id.topicId(), id.topic(), NAME, Uuid.ZERO_UUID, new MirrorState.Mirroring())));
    }

    /// Half of the seeds promote while there are faults.
    @Override
    public void start() {
        long faultsEndMs = cluster.scenario().faultsMs();
        cluster.trace("the source is %s", source.kind());
        source.start();
        cluster.addCommitListener(this::onCommitted);
        long cutoverMs = chance.percent(50) ? faultsEndMs : chance.between(faultsEndMs / 3, faultsEndMs);
        new LinkOperator(cluster, this, source, chance).start(cutoverMs);
        tick();
        checkRegularly();
    }

    Uuid topicId() {
        return topicId;
    }

    MirrorState stateIn(ClusterImage image) {
        return image.links().mirror(topicId).map(Mirror::state).orElse(new MirrorState.Paused());
    }

    @Override
    public void awaitProgress() {
        cluster.awaitThat("L5: the mirror is not promoted", () -> promoted);
    }

    private void tick() {
        for (SimulatedNode node : cluster.nodes()) {
            node.running().filter(running -> running.process().runs()).ifPresent(running -> tick(node.id(), running));
        }
        cluster.time().afterMs(TICK_MS, this::tick);
    }

    private void tick(int node, SimulatedNode.RunningNode running) {
        Optional<Replica> led = running.replica(PARTITION)
                .filter(replica -> replica.partition().view().leading());
        SimulatedFetcher fetcher = fetchers.get(node);
        if (led.isEmpty() || !(stateIn(running.known()) instanceof MirrorState.Mirroring)) {
            if (fetcher != null) fetcher.stop();
        } else if (fetcher == null
                || fetcher.isStopped()
                || !fetcher.isOf(led.get().partition())) {
            if (fetcher != null) fetcher.stop();
            fetchers.put(node, new SimulatedFetcher(cluster, source, chance, led.get()));
        } else fetcher.failure().ifPresent(this::onFailure);
    }

    private void onFailure(MirrorFailure failure) {
        boolean lacksMarker = source.kind() == SimulatedSource.Kind.COMPACTED
                && failure.cause() == MirrorFailure.Cause.EXPIRED
                && failure.fromOffset() == failure.toOffset();
        check(source.isHarmed() || lacksMarker, "L6: the mirror of an intact source fails: %s", failure);
        failed = true;
        operator.decide(image -> MirrorTransitions.fail(image, topicId, failure.message()));
    }

    /// As the node reports it, with a fresh end offset from the source. Empty unless it believes that it leads.
    Optional<PartitionProgress> progressOn(SimulatedNode.RunningNode running) {
        Replica replica = running.replica(PARTITION).orElse(null);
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
                source.log().endOffset(),
                0,
                0,
                copied.openTransactions().size(),
                false,
                "",
                Optional.empty()));
    }

    private void onCommitted(ClusterImage image) {
        // A mirror that is deleted comes back as an ordinary topic, as after a forced promotion.
        boolean isDeleted = !cluster.topics().exists(image, PARTITION);
        if (promoted || !(isDeleted || stateIn(image) instanceof MirrorState.Promoted)) return;
        promoted = true;
        forced = !(stateIn(image) instanceof MirrorState.Promoted promotion) || promotion.forced();
        long endOffset = cluster.oracle().committedEndOffset(PARTITION);
        oracle.onPromoted(endOffset);
        if (forced) return;
        SourceLog log = source.log();
        check(
                endOffset == log.endOffset(),
                "L4: promoted at %d, and the source ends at %d",
                endOffset,
                log.endOffset());
        // A transaction whose records the source has deleted has nothing left to abort.
        boolean hasOpen = log.present().values().stream()
                .anyMatch(batch ->
                        batch.transaction() != null && batch.transaction().isOpen());
        check(!hasOpen, "L4: promoted while %s are in a transaction", log.inTransaction());
    }

    private List<Replica> replicas() {
        return cluster.replicas(PARTITION).stream()
                .filter(replica -> replica.partition().view().role() != PartitionView.Role.IDLE)
                .toList();
    }

    private void checkRegularly() {
        List<Replica> replicas = replicas();
        if (!replicas.isEmpty()) oracle.checkReplica(chance.pick(replicas));
        cluster.time().afterMs(chance.between(1, CHECK_MS), this::checkRegularly);
    }

    @Override
    public void finish() {
        for (Replica replica : replicas()) {
            oracle.checkReplica(replica);
            PartitionView view = replica.partition().view();
            check(view.lastStableOffset() == view.log().endOffset(), "L5: %s has an open transaction", replica);
        }
        cluster.reached().add(!forced ? Outcome.PROMOTED : failed ? Outcome.FAILED_AND_FORCED : Outcome.FORCED);
    }
}
