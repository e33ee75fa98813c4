package io.chronik.quorum.controller;

import io.chronik.base.Lane;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.partitions.PreferredLeaderBalancer;
import java.util.List;
import java.util.function.Supplier;

/// Runs the [PreferredLeaderBalancer] for one term of the controller. A check visits every partition, so it is made off
/// the controller's lane. Owned by that lane; the balancer belongs to a decision while one is under way.
final class PreferredLeaderTask {
    private static final int MAX_ELECTIONS = 1_000;

    /// The pause between the batches of elections that one check has found.
    private static final long BATCH_MS = 500;

    private final Lane lane;
    private final BalancerTask.Decisions decisions;
    private final Supplier<ClusterImage> image;
    private final long checkMs;
    private final PreferredLeaderBalancer balancer = new PreferredLeaderBalancer();
    private boolean ended;

    /// `checkMs` is the interval of the checks, or 0 for none.
    PreferredLeaderTask(Lane lane, BalancerTask.Decisions decisions, Supplier<ClusterImage> image, long checkMs) {
        this.lane = lane;
        this.decisions = decisions;
        this.image = image;
        this.checkMs = checkMs;
    }

    void begin() {
        if (checkMs > 0) lane.after(checkMs, this::step);
    }

    void end() {
        ended = true;
    }

    private void step() {
        if (ended) return;
        if (image.get().nodes().size() < 2) {
            lane.after(checkMs, this::step);
            return;
        }
        var _ = decisions
                .decide(this::decide)
                .whenComplete((backlog, _) ->
                        lane.execute(() -> lane.after(backlog != null && backlog ? BATCH_MS : checkMs, this::step)));
    }

    private Decision<Boolean> decide(ClusterImage newest) {
        List<Command> elections = balancer.next(newest, MAX_ELECTIONS);
        return new Decision<>(elections, balancer.hasBacklog());
    }
}
