package io.chronik.quorum.controller;

import io.chronik.base.Lane;
import io.chronik.base.Lazy;
import io.chronik.log.space.SpaceLimits;
import io.chronik.metadata.BalancingCommand;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.Rebalance;
import io.chronik.metadata.Rebalance.PartitionKey;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.balancing.Balancer;
import io.chronik.metadata.controller.balancing.DiskReport;
import io.chronik.metadata.controller.partitions.DrainPlan;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the [Balancer] for one term of the controller. It sleeps until a periodic check finds work, and then takes
/// steps off the controller's lane, because planning must not delay heartbeats. Owned by that lane; the balancer
/// belongs to a step while one is under way.
final class BalancerTask {
    private static final Logger LOG = LoggerFactory.getLogger(BalancerTask.class);
    private static final long STEP_MS = 100;

    /// The controller in this term.
    @FunctionalInterface
    interface Decisions {
        CompletableFuture<Boolean> decide(Function<ClusterImage, Decision<Boolean>> decision);
    }

    private final Lane lane;
    private final Decisions decisions;
    private final Supplier<Map<Integer, DiskReport>> disks;
    private final Lazy<Balancer> balancer;
    private boolean stepping;
    private boolean ended;

    BalancerTask(
            Lane lane,
            Decisions decisions,
            Supplier<Map<Integer, DiskReport>> disks,
            ControllerSettings settings,
            ConfigCatalog catalog) {
        this.lane = lane;
        this.decisions = decisions;
        this.disks = disks;
        this.balancer = new Lazy<>(() -> new Balancer(settings, catalog));
    }

    void check(ClusterImage newest) {
        if (stepping || (newest.nodes().size() < 2 && !newest.balancing().isActive())) return;
        if (!balancer.get().hasWork(newest, disks.get(), lane.nowMs())) return;
        stepping = true;
        lane.execute(this::step);
    }

    DrainPlan.Sizes replicaSizes() {
        Map<Integer, DiskReport> reports = disks.get();
        return new DrainPlan.Sizes() {
            @Override
            public OptionalLong bytesOf(int nodeId, Uuid topicId, int partition) {
                DiskReport report = reports.get(nodeId);
                if (report == null) return OptionalLong.empty();
                return OptionalLong.of(
                        report.largest().getOrDefault(new PartitionKey(topicId, partition), report.otherBytes()));
            }

            @Override
            public long roomBytes(int nodeId) {
                DiskReport report = reports.get(nodeId);
                return report == null
                        ? Long.MAX_VALUE
                        : report.usableBytes() - new SpaceLimits(report.totalBytes(), 0).lowBytes();
            }
        };
    }

    void end() {
        ended = true;
    }

    /// Steps follow each other quickly while replicas are moving. Otherwise the next check resumes them.
    private void step() {
        if (ended) return;
        long nowMs = lane.nowMs();
        var _ = decisions
                .decide(newest -> decide(newest, nowMs))
                .whenComplete((busy, _) -> lane.execute(() -> {
                    stepping = busy != null && busy;
                    if (stepping) lane.after(STEP_MS, this::step);
                }));
    }

    private Decision<Boolean> decide(ClusterImage newest, long nowMs) {
        Map<Integer, DiskReport> reports = disks.get();
        if (!balancer.get().hasWork(newest, reports, nowMs)) return Decision.none(false);
        List<Command> commands = balancer.get().next(newest, reports, nowMs);
        Rebalance before = newest.balancing().rebalance();
        for (Command command : commands) {
            if (command instanceof BalancingCommand.SetRebalance(Rebalance after)) log(before, after);
        }
        return new Decision<>(commands, !commands.isEmpty() || !before.moves().isEmpty());
    }

    private static void log(Rebalance before, Rebalance after) {
        if (after.trigger() == before.trigger()) return;
        if (after.trigger() != Rebalance.Trigger.NONE) {
            LOG.atInfo().addKeyValue("trigger", after.trigger()).log("rebalance started");
            return;
        }
        LOG.atInfo()
                .addKeyValue("trigger", before.trigger())
                .addKeyValue("moves", after.progress().doneMoves())
                .addKeyValue("bytes", after.progress().doneBytes())
                .log("rebalance ended");
    }
}
