package io.chronik.simulator.links;

import static io.chronik.simulator.oracle.Oracle.check;

import io.chronik.links.mirror.MirrorFailure;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.LinkCommand;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.link.LinkSource;
import io.chronik.metadata.link.Mirror;
import io.chronik.metadata.link.MirrorState;
import io.chronik.replication.PartitionView;
import io.chronik.simulator.Activity;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Replica;
import io.chronik.simulator.environment.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/// A link that mirrors the cluster's first partition. It checks the link's invariants, of which [MirrorOracle]
/// has L1 to L3.
///
/// - L4: a promotion that is not forced loses nothing and aborts nothing.
/// - L5: after recovery the mirror is promoted, every producer works, and no transaction is open.
/// - L6: a mirror fails only if its source has truncated its log, or expired records or markers.
public final class SimulatedLink implements Activity {
    public static final int PARTITION = 0;
    static final String NAME = "link";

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
    private final SimulatedMirror mirror;

    private boolean failed;
    private boolean forced;
    private boolean promoted;

    public SimulatedLink(Cluster cluster) {
        this.cluster = cluster;
        this.chance = cluster.chance("link");
        this.source = new SimulatedSource(cluster, cluster.chance("source"));
        this.oracle = new MirrorOracle(cluster.oracle(), source, cluster.chance("mirror oracle"));
        this.mirror = new SimulatedMirror(cluster, PARTITION, source, chance, this::onFailure);
    }

    /// The commands that make `ids` mirrors.
    public static List<Command> bootstrap(List<TopicIdPartition> ids) {
        List<Command> commands = new ArrayList<>();
        LinkSource source = LinkSource.of("source:9092", "source", Map.of());
        commands.add(new LinkCommand.SetLink(
                new Link(NAME, new Uuid(6, 6), source, List.of(), List.of(), 0, Set.of(), Link.State.ACTIVE)));
        for (TopicIdPartition id : ids)
            commands.add(new LinkCommand.SetMirror(
                    new Mirror(id.topicId(), id.topic(), NAME, Uuid.ZERO_UUID, new MirrorState.Mirroring())));
        return commands;
    }

    /// Half of the seeds promote while there are faults.
    @Override
    public void start() {
        long faultsEndMs = cluster.scenario().faultsMs();
        cluster.trace("the source is %s", source.kind());
        source.start();
        cluster.addCommitListener(this::onCommitted);
        long cutoverMs = chance.percent(50) ? faultsEndMs : chance.between(faultsEndMs / 3, faultsEndMs);
        new LinkOperator(cluster, mirror, source, chance).start(cutoverMs);
        mirror.start();
        checkRegularly();
    }

    @Override
    public void awaitProgress() {
        cluster.awaitThat("L5: the mirror is not promoted", () -> promoted);
    }

    private void onFailure(MirrorFailure failure) {
        boolean lacksMarker = source.kind() == SimulatedSource.Kind.COMPACTED
                && failure.cause() == MirrorFailure.Cause.EXPIRED
                && failure.fromOffset() == failure.toOffset();
        check(source.isHarmed() || lacksMarker, "L6: the mirror of an intact source fails: %s", failure);
        failed = true;
    }

    private void onCommitted(ClusterImage image) {
        // A mirror that is deleted comes back as an ordinary topic, as after a forced promotion.
        boolean isDeleted = !cluster.topics().exists(image, PARTITION);
        if (promoted || !(isDeleted || mirror.stateIn(image) instanceof MirrorState.Promoted)) return;
        promoted = true;
        forced = !(mirror.stateIn(image) instanceof MirrorState.Promoted promotion) || promotion.forced();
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
