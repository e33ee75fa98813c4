package io.chronik.server.balancing;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.Rebalance;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.controller.balancing.BalancerSettings;
import io.chronik.metadata.controller.balancing.DiskReport;
import io.chronik.metadata.controller.balancing.Obstacles;
import io.chronik.metadata.controller.balancing.RebalancePlan;
import io.chronik.metadata.controller.partitions.Reassignments;
import io.chronik.protocol.balancing.BalancingStatus;
import io.chronik.protocol.balancing.MovesPlan;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Converts the balancer's state and plans into the records of its protocol.
final class BalancingViews {
    private BalancingViews() {}

    static BalancingStatus status(ClusterImage image, BalancerSettings settings) {
        Rebalance rebalance = image.balancing().rebalance();
        Rebalance.Trigger trigger = rebalance.trigger();
        // The controller takes up a join within a second.
        boolean joinIsNew = trigger == Rebalance.Trigger.NONE && rebalance.joinPending() && settings.automatic();
        Map<String, Integer> factors = new TreeMap<>();
        image.balancing()
                .replicationFactors()
                .forEach((id, factor) -> image.topic(id).ifPresent(topic -> factors.put(topic.name(), factor)));
        Rebalance.Progress progress =
                joinIsNew && !image.balancing().isActive() ? Rebalance.Progress.NONE : rebalance.progress();
        return new BalancingStatus(
                joinIsNew || image.balancing().isActive(),
                settings.automatic(),
                Optional.of(joinIsNew ? Rebalance.Trigger.JOIN : trigger)
                        .filter(one -> one != Rebalance.Trigger.NONE)
                        .map(one -> one.name().toLowerCase(Locale.ROOT)),
                Obstacles.ofCurrentWork(image),
                settings.throttleBytesPerSecond(),
                progress.doneMoves(),
                progress.doneBytes(),
                progress.leftMoves(),
                progress.leftBytes(),
                moves(image, rebalance.moves()),
                factors);
    }

    static MovesPlan plan(ClusterImage image, RebalancePlan plan, Map<Integer, DiskReport> disks) {
        Counts before = new Counts();
        for (TopicImage topic : image.topicsById().values()) {
            for (PartitionImage state : topic.partitions()) before.add(Reassignments.target(state), 1);
        }
        Counts change = new Counts();
        for (Rebalance.Move move : plan.moves()) {
            change.add(move.from(), -1);
            change.add(move.to(), 1);
        }
        List<MovesPlan.NodeLoad> nodes = new TreeMap<>(image.nodes())
                .values().stream()
                        .map(node -> new MovesPlan.NodeLoad(
                                node.id(),
                                Optional.ofNullable(node.rack()),
                                before.replicas(node),
                                before.replicas(node) + change.replicas(node),
                                before.leaders(node),
                                before.leaders(node) + change.leaders(node),
                                Optional.ofNullable(disks.get(node.id())).map(DiskReport::usedPercent)))
                        .toList();
        return new MovesPlan(
                plan.moves().size(),
                plan.moves().stream().mapToInt(move -> move.added().size()).sum(),
                (int) plan.moves().stream()
                        .filter(move -> !move.from().getFirst().equals(move.to().getFirst()))
                        .count(),
                plan.moves().stream().mapToLong(Rebalance.Move::copiedBytes).sum(),
                nodes,
                moves(image, plan.moves()));
    }

    private static List<MovesPlan.Move> moves(ClusterImage image, List<Rebalance.Move> moves) {
        return moves.stream()
                .limit(MovesPlan.MAX_LISTED)
                .flatMap(move -> image.topic(move.key().topicId()).stream()
                        .map(topic -> new MovesPlan.Move(
                                topic.name(), move.key().partition(), move.from(), move.to(), move.copiedBytes())))
                .toList();
    }

    private static final class Counts {
        private final Map<Integer, Integer> replicas = new HashMap<>();
        private final Map<Integer, Integer> leaders = new HashMap<>();

        void add(List<Integer> nodes, int change) {
            nodes.forEach(node -> replicas.merge(node, change, Integer::sum));
            if (!nodes.isEmpty()) leaders.merge(nodes.getFirst(), change, Integer::sum);
        }

        int replicas(NodeImage node) {
            return replicas.getOrDefault(node.id(), 0);
        }

        int leaders(NodeImage node) {
            return leaders.getOrDefault(node.id(), 0);
        }
    }
}
