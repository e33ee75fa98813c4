package io.chronik.kubernetes;

import io.chronik.admin.cluster.Quorum;
import io.chronik.api.FindingKind;
import io.chronik.metadata.NodeImage;
import io.chronik.protocol.Failure;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.feature.NodeContext;
import io.chronik.server.feature.ServingContext;
import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Carries out the [RolloutPlan] in rounds, while this node is the active one with the lowest id. That node is updated
/// last and removed last. Each round reads everything anew, so another node can take over at any time.
final class RolloutDriver implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RolloutDriver.class);
    private static final long PAUSE_MS = 2_000;
    private static final long PAUSE_AFTER_STEPS_MS = 500;

    private record Clients(ReleaseObjects objects, ClusterAdmin cluster) {}

    private final ServingContext serving;
    private final String statefulSet;
    private final RolloutStatus status = new RolloutStatus();
    private volatile @Nullable Clients clients;
    private volatile long pauseMs = PAUSE_MS;

    private RolloutDriver(ServingContext serving, String statefulSet) {
        this.serving = serving;
        this.statefulSet = statefulSet;
    }

    static void start(ServingContext serving, String statefulSet) {
        RolloutDriver driver = new RolloutDriver(serving, statefulSet);
        NodeContext node = serving.node();
        node.lifecycle().onStop(driver);
        node.health()
                .add(
                        FindingKind.ROLLOUT,
                        () -> driver.isInCharge()
                                ? driver.status.findings(node.clock().nowMs())
                                : List.of());
        node.lanes()
                .everyOnOwnThread(
                        "rollout",
                        () -> driver.pauseMs,
                        () -> driver.isInCharge() || driver.isCutOff() || driver.clients != null,
                        driver::round);
    }

    /// There may then be no driver at all.
    private boolean isCutOff() {
        return serving.obstacle().get().isPresent();
    }

    private boolean isInCharge() {
        ClusterContext cluster = serving.cluster();
        return !isCutOff()
                && cluster.metadata().image().nodes().values().stream()
                        .filter(NodeImage::mayLead)
                        .mapToInt(NodeImage::id)
                        .min()
                        .equals(OptionalInt.of(cluster.nodeId()));
    }

    private void round() {
        pauseMs = PAUSE_MS;
        boolean isInCharge = isInCharge();
        if (!isInCharge && !isCutOff()) {
            close();
            report(Level.INFO, "");
            return;
        }
        try {
            Clients open = clients;
            if (open == null)
                clients = open =
                        new Clients(new ReleaseObjects(new KubernetesApi(), statefulSet), new ClusterAdmin(serving));
            if (isInCharge) advance(open.objects, open.cluster);
            else releasePodsThatAreDown(open.objects, open.cluster);
        } catch (Failure | KafkaException e) {
            // New clients also read a renewed CA.
            close();
            report(Level.WARN, String.valueOf(e.getMessage()));
        }
    }

    private void releasePodsThatAreDown(ReleaseObjects objects, ClusterAdmin cluster) {
        objects.read(Instant.now())
                .ifPresent(release -> RolloutPlan.withoutQuorum(release).forEach(step -> take(step, objects, cluster)));
        report(Level.INFO, "");
    }

    private void advance(ReleaseObjects objects, ClusterAdmin cluster) {
        Quorum quorum = cluster.quorum();
        Release release = objects.read(Instant.now()).orElse(null);
        ClusterState state = cluster.state(quorum).orElse(null);
        if (release == null || state == null || !isInCharge()) return;
        RolloutPlan plan = new RolloutPlan(release, state);
        try {
            for (RolloutStep step : plan.steps()) take(step, objects, cluster);
        } catch (Failure e) {
            objects.setStatus(String.valueOf(e.getMessage()));
            throw e;
        }
        if (!plan.steps().isEmpty()) {
            pauseMs = PAUSE_AFTER_STEPS_MS;
            return;
        }
        String waits = String.join("; ", plan.waits());
        String text = !waits.isEmpty() ? waits : release.isReady() ? "up to date" : "not all pods are ready";
        if (!text.equals(release.status())) objects.setStatus(text);
        if (release.pods().size() > Release.INITIAL_VOTERS) objects.adoptServices();
        report(Level.INFO, waits);
    }

    private static void take(RolloutStep step, ReleaseObjects objects, ClusterAdmin cluster) {
        LOG.atLevel(step instanceof RolloutStep.SetHold ? Level.DEBUG : Level.INFO)
                .addKeyValue("step", step)
                .log("changing the Helm release");
        switch (step) {
            case RolloutStep.SetHold(Pod pod, Pod.Hold hold) -> objects.setHold(pod, hold);
            case RolloutStep.Stop(Pod pod) -> objects.delete(pod);
            case RolloutStep.SetOwnDrains(Set<Integer> nodes) -> objects.setOwnDrains(nodes);
            case RolloutStep.DeleteService(int node) -> objects.deleteService(node);
            case RolloutStep.SetDrain(int node, boolean isOn) -> cluster.setDrain(node, isOn);
            case RolloutStep.RemoveVoter(int node) -> cluster.removeVoter(node);
            case RolloutStep.Unregister(int node) -> cluster.unregister(node);
        }
    }

    private void report(Level level, String obstacle) {
        if (status.update(obstacle, serving.node().clock().nowMs()))
            LOG.atLevel(level).addKeyValue("reason", obstacle).log("changes of the Helm release wait");
    }

    @Override
    public void close() {
        Clients open = clients;
        clients = null;
        if (open == null) return;
        open.objects.api().close();
        open.cluster.close();
    }
}
