package io.chronik.simulator.links;

import io.chronik.links.control.PromotionCheck;
import io.chronik.links.progress.PartitionProgress;
import io.chronik.metadata.controller.links.MirrorTransitions;
import io.chronik.metadata.link.Cutover;
import io.chronik.metadata.link.MirrorState;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.client.Operator;
import io.chronik.simulator.environment.SeededRandom;
import java.util.List;

/// Pauses and resumes the link, stops the source's producers, and then tries to promote until that succeeds. It
/// takes the steps of `chronik link promote` with the real decisions, and forces only what cannot be promoted
/// otherwise, unless the seed is impatient.
final class LinkOperator {
    private final Cluster cluster;
    private final SimulatedMirror mirror;
    private final SimulatedSource source;
    private final SeededRandom chance;
    private final Operator operator;
    private boolean forces;
    private boolean hasStraggled;

    LinkOperator(Cluster cluster, SimulatedMirror mirror, SimulatedSource source, SeededRandom chance) {
        this.cluster = cluster;
        this.mirror = mirror;
        this.source = source;
        this.chance = chance;
        this.operator = new Operator(cluster);
    }

    void start(long cutoverMs) {
        if (chance.percent(50)) {
            long pauseMs = chance.between(0, cutoverMs / 2);
            cluster.time()
                    .afterMs(
                            pauseMs,
                            () -> operator.decide(
                                    image -> MirrorTransitions.pause(image, SimulatedLink.NAME, _ -> true)));
            cluster.time().afterMs(chance.between(pauseMs, cutoverMs), this::resume);
        }
        cluster.time().afterMs(cutoverMs, () -> {
            forces = chance.percent(25);
            source.stop();
            // Without force, the promotion has to wait for the transactions that end late.
            if (!forces) cluster.time().afterMs(chance.between(0, 400), source::endTransactions);
            promote();
        });
    }

    private void resume() {
        operator.decide(image -> MirrorTransitions.resume(image, SimulatedLink.NAME, _ -> true));
    }

    private void promote() {
        switch (mirror.stateIn(cluster.image())) {
            case MirrorState.Promoted _ -> {
                return;
            }
            case MirrorState.Paused _ -> resume();
            case MirrorState.Failed _ -> begin(true);
            case MirrorState.Mirroring _ -> {
                if (forces) begin(true);
                else mirror.progress().ifPresent(this::beginIfCaughtUp);
            }
            case MirrorState.Promoting(boolean forced, boolean _) ->
                mirror.progress().ifPresent(progress -> finish(progress, forced));
        }
        cluster.time().afterMs(chance.between(20, 100), this::promote);
    }

    private void beginIfCaughtUp(PartitionProgress progress) {
        if (PromotionCheck.ofPartitions(List.of(progress)).isPresent()) return;
        // A producer that was overlooked writes between the first check and the second.
        if (chance.percent(30) && !hasStraggled) {
            hasStraggled = true;
            source.writeOutsideTransactions();
        }
        begin(false);
    }

    private void begin(boolean force) {
        operator.decide(image -> MirrorTransitions.beginPromotion(image, mirror.topicId(), force, false));
    }

    private void finish(PartitionProgress progress, boolean forced) {
        if (!PromotionCheck.isSettled(List.of(progress))) return;
        if (!forced && PromotionCheck.ofPartitions(List.of(progress)).isPresent()) {
            operator.decide(image -> MirrorTransitions.cancelPromotion(image, mirror.topicId()));
            return;
        }
        List<Cutover> cutovers = List.of(PromotionCheck.cutover(progress, progress.sourceEndOffset()));
        operator.decide(image -> MirrorTransitions.completePromotion(
                image, mirror.topicId(), cutovers, List.of(), cluster.time().nowMs()));
    }
}
