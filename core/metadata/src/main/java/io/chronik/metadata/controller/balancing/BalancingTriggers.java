package io.chronik.metadata.controller.balancing;

import io.chronik.metadata.BalancingCommand;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.Rebalance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// What decisions about nodes and metadata versions record for the balancer.
public final class BalancingTriggers {
    private BalancingTriggers() {}

    /// A node registers. It is a join only if its id is new, and there is something that could move to it.
    public static List<Command> onRegistration(ClusterImage image, int nodeId) {
        boolean joins = image.node(nodeId).isEmpty()
                && !image.topicsById().isEmpty()
                && MetadataVersions.finalized(image) >= MetadataVersions.BALANCING;
        return joins ? joinPending(image) : List.of();
    }

    /// The metadata version is raised to `level`. A cluster that gets the balancer this way began with an earlier
    /// release, so automatic moves are switched off. A node that joined before, and has no data yet, gets its share
    /// once they are switched on.
    public static List<Command> onUpgrade(ClusterImage image, short level) {
        if (level < MetadataVersions.BALANCING || MetadataVersions.finalized(image) >= MetadataVersions.BALANCING) {
            return new ArrayList<>();
        }
        List<Command> commands = new ArrayList<>();
        commands.add(new Command.SetConfig(
                ClusterImage.ALL_NODES, new TreeMap<>(Map.of(BalancerSettings.ENABLE, "false")), List.of()));
        boolean hasEmptyNode = image.nodes().values().stream()
                .anyMatch(node -> !node.draining()
                        && image.topicsOf(node.id()).stream().allMatch(topic -> InternalTopics.contains(topic.name())));
        if (hasEmptyNode && !image.topicsById().isEmpty()) commands.addAll(joinPending(image));
        return commands;
    }

    private static List<Command> joinPending(ClusterImage image) {
        Rebalance rebalance = image.balancing().rebalance();
        return rebalance.joinPending()
                ? List.of()
                : List.of(new BalancingCommand.SetRebalance(rebalance.withJoinPending()));
    }
}
