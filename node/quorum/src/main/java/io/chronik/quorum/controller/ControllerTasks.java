package io.chronik.quorum.controller;

import io.chronik.base.Lane;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.nodes.NodeLifecycle;
import io.chronik.metadata.controller.partitions.DrainPlan;
import io.chronik.metadata.controller.partitions.InternalTopicGrowth;
import io.chronik.metadata.controller.partitions.Reassignments;
import io.chronik.metadata.controller.recovery.Regrowth;
import io.chronik.metadata.controller.security.DelegationTokens;
import io.chronik.metadata.controller.security.LoginChanges;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;

/// The controller's periodic tasks for one term. They move replicas off draining nodes, wake the balancer, complete
/// reassignments, grow internal topics, restore preferred leaders, add voters, remove expired delegation tokens, and
/// record each node's metadata index. Runs on the controller's lane.
final class ControllerTasks {
    private static final long DRAIN_MS = 1_000;
    private static final long GROWTH_MS = 5_000;
    private static final long COMPLETION_MS = 5_000;
    private static final long REGROWTH_MS = 1_000;
    private static final long INDEXES_MS = 10_000;
    private static final long TOKENS_MS = 3_600_000;
    private static final int MAX_MOVES = 20;
    private static final int MAX_REGROWING = 100;
    private static final int MAX_COMPLETIONS = 1_000;

    private final Lane lane;
    private final NodeSupervision.Decisions decisions;
    private final VoterTask voters;
    private final BalancerTask balancer;
    private final PreferredLeaderTask preferredLeaders;
    private final List<Task> tasks = new ArrayList<>();
    private boolean ended;

    private record Task(long everyMs, Function<ClusterImage, List<Command>> work) {}

    ControllerTasks(
            Lane lane,
            NodeSupervision.Decisions decisions,
            NodeLiveness liveness,
            ControllerSettings settings,
            ConfigCatalog catalog,
            VoterTask voters,
            BalancerTask balancer,
            PreferredLeaderTask preferredLeaders,
            LongSupplier expiryNowMs) {
        this.preferredLeaders = preferredLeaders;
        this.balancer = balancer;
        this.voters = voters;
        this.lane = lane;
        this.decisions = decisions;
        tasks.add(new Task(DRAIN_MS, this::moveReplicas));
        tasks.add(new Task(
                REGROWTH_MS,
                newest -> newest.recovery().generation() == 0 ? List.of() : Regrowth.next(newest, MAX_REGROWING)));
        tasks.add(new Task(COMPLETION_MS, newest -> Reassignments.completeReady(newest, MAX_COMPLETIONS)));
        for (String topic : InternalTopics.NAMES) {
            int replicationFactor =
                    InternalTopics.define(topic, settings.brokerProperties()).replicationFactor();
            tasks.add(new Task(
                    GROWTH_MS, newest -> InternalTopicGrowth.next(newest, topic, replicationFactor, MAX_MOVES)));
        }
        tasks.add(new Task(
                INDEXES_MS, newest -> new NodeLifecycle(newest, settings, catalog).recordIndexes(liveness.indexes())));
        tasks.add(new Task(tokenSweepMs(settings), newest -> DelegationTokens.sweep(newest, expiryNowMs.getAsLong())));
        tasks.add(new Task(tokenSweepMs(settings), newest -> LoginChanges.sweep(newest, expiryNowMs.getAsLong())));
    }

    private List<Command> moveReplicas(ClusterImage newest) {
        balancer.check(newest);
        return DrainPlan.next(newest, MAX_MOVES, balancer.replicaSizes());
    }

    private static long tokenSweepMs(ControllerSettings settings) {
        String set = settings.brokerProperties().get("delegation.token.expiry.check.interval.ms");
        return set == null ? TOKENS_MS : Long.parseLong(set.trim());
    }

    void begin() {
        tasks.forEach(this::schedule);
        preferredLeaders.begin();
        voters.begin();
    }

    void end() {
        ended = true;
        voters.end();
        balancer.end();
        preferredLeaders.end();
    }

    /// The next run is scheduled when this one has completed, so a controller that cannot commit does not pile up
    /// proposals.
    private void schedule(Task task) {
        if (ended) return;
        lane.after(lane.aligned(task.everyMs()), () -> {
            if (ended) return;
            var _ = decisions
                    .decide(newest -> new Decision<>(task.work().apply(newest), true))
                    .whenComplete((_, _) -> lane.execute(() -> schedule(task)));
        });
    }
}
