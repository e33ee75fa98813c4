package io.chronik.simulator;

import io.chronik.metadata.NodeImage;
import io.chronik.simulator.environment.SeededRandom;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Keeps one node at a time away, whatever else would start it. Some return without their volume first.
final class Absences {
    private static final int UNMOUNTED_PERCENT = 25;
    private static final int REGISTRATION_MS = 300;

    private final Cluster cluster;
    private final SeededRandom chance;
    private @Nullable SimulatedNode absent;
    /// Set while the absent node runs without its volume.
    private @Nullable Runnable mount;

    private long leftMs;
    private long longestMs;
    private boolean wasAwaited;

    Absences(Cluster cluster, SeededRandom chance) {
        this.cluster = cluster;
        this.chance = chance;
        cluster.addCommitListener(image -> {
            wasAwaited |= !image.formerDirectories().isEmpty();
            if (mount != null && absent != null && isRegistered(absent))
                cluster.time().afterUs(0, this::cutPower);
        });
    }

    /// By the wall clock.
    long longestMs() {
        return longestMs;
    }

    /// Whether a partition has had to wait for a volume.
    boolean wasVolumeAwaited() {
        return wasAwaited;
    }

    void begin() {
        if (absent != null) return;
        SimulatedNode node = chance.pick(cluster.nodes());
        absent = node;
        leftMs = cluster.wallMs();
        node.setAway(true);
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
        longestMs = Math.max(longestMs, cluster.wallMs() - leftMs);
        if (isFenced(node) && !isSecondBadDisk(node) && (isNeeded(node) || chance.percent(UNMOUNTED_PERCENT)))
            startUnmounted(node);
        else release(node);
    }

    /// The controller takes an empty directory for a lost disk, and the fault model has only one.
    private boolean isSecondBadDisk(SimulatedNode node) {
        return cluster.nodes().stream()
                .anyMatch(
                        other -> other.id() != node.id() && cluster.badMachine().mayLoseData(other.id()));
    }

    private boolean isNeeded(SimulatedNode node) {
        return IntStream.range(0, cluster.topics().count())
                .mapToObj(index -> cluster.topics().partition(cluster.image(), index))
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
