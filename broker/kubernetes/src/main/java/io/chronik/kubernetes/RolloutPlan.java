package io.chronik.kubernetes;

import io.chronik.metadata.NodeImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Decides the next steps from the pods that exist towards those that the StatefulSet wants. Pure.
final class RolloutPlan {
    private final Release release;
    private final ClusterState cluster;
    private final List<RolloutStep> steps = new ArrayList<>();
    private final List<String> waits = new ArrayList<>();

    RolloutPlan(Release release, ClusterState cluster) {
        this.release = release;
        this.cluster = cluster;
        if (release.replicas() == 0) {
            // A deliberate stop of the whole cluster. The node that acts has the lowest id, and goes last.
            pods().forEach(pod -> steps.add(new RolloutStep.Stop(pod)));
            return;
        }
        // Each phase waits until Kubernetes and the cluster show the result of the one before. So no pod is
        // stopped while another can still be evicted.
        holdEvictions();
        if (steps.isEmpty()) startAndCancelDrains();
        if (steps.isEmpty()) removeNode();
        if (steps.isEmpty()) restartPod();
    }

    /// The steps that need no knowledge of the cluster, for a node that has lost the quorum. The machine of a pod
    /// that is down may have to be drained before the quorum can return.
    static List<RolloutStep> withoutQuorum(Release release) {
        return release.pods().values().stream()
                .filter(pod -> pod.hold() != Pod.Hold.NONE && isDispensable(release, pod))
                .<RolloutStep>map(pod -> new RolloutStep.SetHold(pod, Pod.Hold.NONE))
                .toList();
    }

    /// A surplus pod would not be created again, and may have the last copy of a partition.
    private static boolean isDispensable(Release release, Pod pod) {
        return pod.state() == Pod.State.DOWN && !release.isSurplus(pod.id());
    }

    /// The steps are to be taken in order, up to the first that fails.
    List<RolloutStep> steps() {
        return steps;
    }

    /// Why a wanted change cannot happen yet.
    List<String> waits() {
        return waits;
    }

    /// The pods, from the highest ordinal down.
    private Stream<Pod> pods() {
        return release.pods().reversed().values().stream().filter(pod -> pod.state() != Pod.State.TERMINATING);
    }

    private void holdEvictions() {
        pods().forEach(pod -> {
            Pod.Hold hold = holdOf(pod);
            if (hold != pod.hold()) steps.add(new RolloutStep.SetHold(pod, hold));
        });
    }

    private Pod.Hold holdOf(Pod pod) {
        if (isDispensable(release, pod)) return Pod.Hold.NONE;
        if (pods().map(Pod::id).anyMatch(release::isSurplus)) return Pod.Hold.SCALING;
        boolean isNeeded = firstOther(pod, other -> !other.isReady()).isPresent()
                || (pod.isReady() && pods().anyMatch(Pod::isOutdated))
                || !reasonsNotToStop(pod.id()).isEmpty();
        return isNeeded ? Pod.Hold.NEEDED : Pod.Hold.NONE;
    }

    /// The first wanted pod other than `pod` that is missing or `matches`.
    private OptionalInt firstOther(Pod pod, Predicate<Pod> matches) {
        return IntStream.range(0, release.replicas())
                .filter(id -> {
                    Pod other = release.pods().get(id);
                    return id != pod.id() && (other == null || matches.test(other));
                })
                .findFirst();
    }

    private List<String> reasonsNotToStop(int node) {
        // A single node would wait forever.
        if (release.replicas() == 1 && cluster.image().nodes().size() == 1) return List.of();
        return cluster.reasonsNotToStop(node, release);
    }

    /// A drain is recorded before it starts, and forgotten after it has ended, so that another node can take over.
    private void startAndCancelDrains() {
        Set<Integer> drains = new TreeSet<>();
        for (NodeImage node : cluster.image().nodes().values()) {
            boolean isLeaving = release.isSurplus(node.id()) && isOfRelease(node);
            boolean isOwnDrain = node.draining() ? release.ownDrains().contains(node.id()) : isLeaving;
            if (!isOwnDrain) continue;
            drains.add(node.id());
            if (node.draining() != isLeaving) steps.add(new RolloutStep.SetDrain(node.id(), isLeaving));
        }
        if (!drains.equals(release.ownDrains())) steps.addFirst(new RolloutStep.SetOwnDrains(drains));
    }

    private boolean isOfRelease(NodeImage node) {
        return node.endpoints().stream()
                .anyMatch(endpoint -> endpoint.host().startsWith(release.podName(node.id()) + "."));
    }

    /// Whoever drains a node by hand also decommissions it, so such a node only loses its pod.
    private void removeNode() {
        NavigableSet<Integer> leaving = new TreeSet<>(release.ownDrains());
        pods().map(Pod::id).filter(release::isSurplus).forEach(leaving::add);
        for (int node : leaving.reversed()) {
            Optional<String> obstacle = cluster.dataOn(node, release)
                    .or(() -> reasonsNotToStop(node).stream().findFirst());
            if (obstacle.isPresent())
                waits.add("the removal of " + release.podName(node) + " waits: " + obstacle.get());
            else if (steps.isEmpty()) removeEmpty(node);
        }
    }

    private void removeEmpty(int node) {
        Pod pod = release.pods().get(node);
        if (cluster.isVoter(node)) steps.add(new RolloutStep.RemoveVoter(node));
        else if (pod != null && pod.state() != Pod.State.TERMINATING)
            steps.addAll(List.of(new RolloutStep.DeleteService(node), new RolloutStep.Stop(pod)));
        else if (pod == null
                && cluster.image().node(node).filter(NodeImage::fenced).isPresent())
            steps.addAll(List.of(new RolloutStep.DeleteService(node), new RolloutStep.Unregister(node)));
        else waits.add("the removal of " + release.podName(node) + " waits until it has stopped");
    }

    /// A pod that is down or not ready goes first, because the change may be what repairs it.
    private void restartPod() {
        pods().filter(pod -> pod.isOutdated() && pod.id() < release.replicas())
                .min(Comparator.comparing(Pod::isReady)
                        .thenComparing(pod -> pod.state() != Pod.State.DOWN)
                        .thenComparing(Pod::id, Comparator.reverseOrder()))
                .ifPresent(this::restart);
    }

    private void restart(Pod pod) {
        OptionalInt awaited = firstOther(pod, other -> switch (other.state()) {
            case TERMINATING -> true;
            case DOWN, UNREADY, READY -> pod.isReady() || !other.isOutdated();
            case AVAILABLE -> false;
        });
        List<String> reasons = awaited.isPresent()
                ? List.of(release.podName(awaited.getAsInt()) + " is not available")
                : reasonsNotToStop(pod.id());
        if (reasons.isEmpty()) steps.add(new RolloutStep.Stop(pod));
        else waits.add("the restart of " + release.podName(pod.id()) + " waits: " + String.join("; ", reasons));
    }
}
