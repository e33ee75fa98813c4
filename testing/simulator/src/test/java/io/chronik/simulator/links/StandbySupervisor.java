package io.chronik.simulator.links;

import io.chronik.links.control.MirrorProgressReader.Rows;
import io.chronik.links.control.PromotionCheck;
import io.chronik.links.offsets.MirroredRange;
import io.chronik.links.progress.PartitionProgress;
import io.chronik.links.supervisor.MirroredRanges;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.controller.links.MirrorTransitions;
import io.chronik.metadata.link.Cutover;
import io.chronik.metadata.link.MirrorState;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.SimulatedMetadataLog;
import io.chronik.simulator.client.Operator;
import io.chronik.simulator.environment.SeededRandom;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// Replaces `LinkSupervisor` and `PromotionCompleter`, which block on admin clients. It takes their steps with the real
/// decisions, one round at a time, and starts over on each new controller.
final class StandbySupervisor {
    private final Cluster cluster;
    private final SeededRandom chance;
    private final List<SimulatedMirror> mirrors;
    private final StandbyOffsets offsets;
    private final Runnable onPromoted;
    private final Operator operator;
    private @Nullable SimulatedMetadataLog controller;
    private boolean promotes;
    private boolean forces;

    StandbySupervisor(Cluster cluster, List<SimulatedMirror> mirrors, StandbyOffsets offsets, Runnable onPromoted) {
        this.cluster = cluster;
        this.chance = cluster.chance("supervisor");
        this.mirrors = mirrors;
        this.offsets = offsets;
        this.onPromoted = onPromoted;
        this.operator = new Operator(cluster);
    }

    /// Schedules the next round.
    void start() {
        cluster.time().afterMs(chance.between(10, 80), this::round);
    }

    void promote(boolean force) {
        promotes = true;
        forces |= force;
    }

    private void round() {
        List<MirrorState> states =
                mirrors.stream().map(mirror -> mirror.stateIn(cluster.image())).toList();
        forces |= states.stream().anyMatch(MirrorState.Failed.class::isInstance);
        if (states.stream().allMatch(MirrorState.Promoted.class::isInstance)) onPromoted.run();
        else if (!hasController()) start();
        else if (states.stream().allMatch(new MirrorState.Promoting(forces, false)::equals)) finish();
        else {
            if (promotes && (forces || isLossless()))
                decide((image, topicId) -> MirrorTransitions.beginPromotion(image, topicId, forces, false));
            offsets.follow(this::ranges, this::start);
        }
    }

    private boolean hasController() {
        SimulatedMetadataLog now = cluster.quorum()
                .leader()
                .filter(leader -> leader.process().runs())
                .orElse(null);
        if (now == null) return false;
        if (!now.equals(controller)) offsets.onNewController();
        controller = now;
        return true;
    }

    private void finish() {
        Rows rows = rows();
        if (!rows.byTopicId().values().stream().allMatch(PromotionCheck::isSettled)) start();
        else if (forces)
            offsets.follow(() -> ranges(rows), () -> offsets.finishWithoutSource(ranges(rows), () -> complete(rows)));
        else if (isLossless()) offsets.finish(ranges(rows), () -> complete(rows));
        else {
            decide(MirrorTransitions::cancelPromotion);
            start();
        }
    }

    private void complete(Rows rows) {
        offsets.onCompleting();
        decide((image, topicId) -> {
            List<Cutover> cutovers = rows.byTopicId().getOrDefault(topicId, List.of()).stream()
                    .map(row -> PromotionCheck.cutover(row, row.sourceEndOffset()))
                    .toList();
            return MirrorTransitions.completePromotion(
                    image, topicId, cutovers, List.of(), cluster.time().nowMs());
        });
        start();
    }

    private boolean isLossless() {
        return rows().byTopicId().values().stream()
                .allMatch(rows -> PromotionCheck.ofPartitions(rows).isEmpty());
    }

    private Rows rows() {
        Map<Uuid, List<PartitionProgress>> rows = new TreeMap<>();
        for (SimulatedMirror mirror : mirrors) {
            var unavailable = PartitionProgress.unavailable(mirror.topicId(), 0, -1, "no leader");
            rows.put(mirror.topicId(), List.of(mirror.progress().orElse(unavailable)));
        }
        return new Rows(rows);
    }

    private Map<TopicPartition, MirroredRange> ranges() {
        return ranges(rows());
    }

    private Map<TopicPartition, MirroredRange> ranges(Rows rows) {
        var links = cluster.image().links();
        return MirroredRanges.of(
                links.link(SimulatedLink.NAME).orElseThrow(), links.mirrorsOf(SimulatedLink.NAME), rows);
    }

    /// For all mirrors at once.
    private void decide(BiFunction<ClusterImage, Uuid, List<Command>> transition) {
        operator.decide(image -> mirrors.stream()
                .flatMap(mirror -> transition.apply(image, mirror.topicId()).stream())
                .toList());
    }
}
