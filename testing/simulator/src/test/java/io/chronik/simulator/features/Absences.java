package io.chronik.simulator.features;

import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.simulator.Activity;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Milestone;
import io.chronik.simulator.Preset;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.environment.SeededRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Keeps one node at a time away, whatever else would start it. Some return without their volume first.
public final class Absences implements Activity {
    private static final int UNMOUNTED_PERCENT = 25;
    private static final int REGISTRATION_MS = 300;

    private final Cluster cluster;
    private final SeededRandom chance;
    private @Nullable SimulatedNode absent;
    /// Set while the absent node runs without its volume.
    private @Nullable Runnable mount;

    private long leftMs;

    public Absences(Cluster cluster) {
        this(cluster, cluster.chance("absences"));
    }

    Absences(Cluster cluster, SeededRandom chance) {
        this.cluster = cluster;
        this.chance = chance;
        cluster.addCommitListener(image -> {
            if (!image.formerDirectories().isEmpty()) cluster.reached().add(Milestone.VOLUME_AWAITED);
            if (mount != null && absent != null && isRegistered(absent))
                cluster.time().afterUs(0, this::cutPower);
        });
    }

    /// The absence can outlast retention, uploads and the tombstones.
    @Override
    public void start() {
        int faultsMs = cluster.scenario().faultsMs();
        cluster.time().afterMs(chance.between(100, Math.max(500, faultsMs - 1_500)), this::begin);
        cluster.time().afterMs(chance.between(Math.max(500, faultsMs - 600), faultsMs), this::end);
    }

    @Override
    public void awaitProgress() {
        cluster.awaitThat("a node stays away", () -> absent == null);
    }

    void begin() {
        if (absent != null) return;
        boolean isolates = cluster.scenario().preset() == Preset.FREE && chance.percent(70);
        int leader =
                isolates ? cluster.state(chance.below(cluster.topics().count())).leader() : PartitionImage.NO_LEADER;
        SimulatedNode node = leader > 0 ? cluster.node(leader) : chance.pick(cluster.nodes());
        absent = node;
        leftMs = cluster.wallMs();
        node.setAway(true);
        if (isolates) isolate(node);
        else stop(node);
    }

    /// Clients still reach it, so it leaves with records that no other replica has.
    private void isolate(SimulatedNode node) {
        Runnable heal = cluster.isolate(node.id());
        cluster.time().afterMs(chance.between(10, 100), () -> {
            if (node.equals(absent)) stop(node);
            heal.run();
        });
    }

    private void stop(SimulatedNode node) {
        if (!node.isUp()) return;
        switch (chance.below(3)) {
            case 0 -> node.kill();
            case 1 -> node.powerCut();
            default -> node.stopCleanly(node::start);
        }
    }

    void end() {
        SimulatedNode node = absent;
        if (node == null || mount != null) return;
        if (cluster.wallMs() - leftMs > 30 * Calendar.DAY_MS) cluster.reached().add(Milestone.ABSENT_FOR_A_MONTH);
        if (isFenced(node) && !isSecondBadDisk(node) && (isNeeded(node) || chance.percent(UNMOUNTED_PERCENT)))
            startUnmounted(node);
        else release(node);
    }

    /// The controller takes an empty directory for a lost disk, and the fault model has only one.
    private boolean isSecondBadDisk(SimulatedNode node) {
        return cluster.nodes().stream()
                .anyMatch(other -> other.id() != node.id()
                        && (cluster.badMachine().mayLoseData(other.id())
                                || (other.hasLostDisk() && !isRegistered(other))));
    }

    private boolean isNeeded(SimulatedNode node) {
        return IntStream.range(0, cluster.topics().count())
                .mapToObj(index -> cluster.state(index))
                .anyMatch(state -> !state.hasLeader() && state.isCandidate(node.id()));
    }

    private boolean isFenced(SimulatedNode node) {
        return !node.isUp()
                && isRegistered(node)
                && cluster.image().node(node.id()).filter(NodeImage::fenced).isPresent()
                && cluster.quorum().isIdle()
                && !cluster.network().carriesFrom(node.id());
    }

    private boolean isRegistered(SimulatedNode node) {
        return cluster.image()
                .node(node.id())
                .filter(known -> known.directoryId().equals(node.directoryId()))
                .isPresent();
    }

    /// It runs only until it has registered: in an ISR, it could get records that the volume would then hide.
    private void startUnmounted(SimulatedNode node) {
        mount = node.unmount();
        node.setAway(false);
        node.start();
        node.setAway(true);
        cluster.time().afterMs(REGISTRATION_MS, () -> {
            cutPower();
            mountWhenForgotten(node);
        });
    }

    private void cutPower() {
        if (mount != null && absent != null && absent.isUp()) absent.powerCut();
    }

    private void mountWhenForgotten(SimulatedNode node) {
        if (cluster.network().carriesFrom(node.id())) {
            cluster.time().afterMs(20, () -> mountWhenForgotten(node));
            return;
        }
        if (mount != null) mount.run();
        mount = null;
        release(node);
    }

    private void release(SimulatedNode node) {
        absent = null;
        node.setAway(false);
        node.start();
    }
}
