package io.chronik.metadata;

import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/// The balancer's part of the metadata.
///
/// @param replicationFactors by topic id, the replication factors that topics are being changed to
public record BalancingImage(Rebalance rebalance, PMap<Uuid, Integer> replicationFactors) {
    public static final BalancingImage EMPTY = new BalancingImage(Rebalance.IDLE, HashTreePMap.empty());

    /// Whether replicas are moving, or are waiting to.
    public boolean isActive() {
        return rebalance.trigger() != Rebalance.Trigger.NONE
                || !rebalance.moves().isEmpty()
                || !replicationFactors.isEmpty();
    }

    BalancingImage apply(BalancingCommand command) {
        return switch (command) {
            case BalancingCommand.SetRebalance(Rebalance next) -> new BalancingImage(next, replicationFactors);
            case BalancingCommand.BeginResize(Uuid topicId, int factor) ->
                new BalancingImage(rebalance, replicationFactors.plus(topicId, factor));
            case BalancingCommand.EndResize(Uuid topicId) ->
                new BalancingImage(rebalance, replicationFactors.minus(topicId));
        };
    }

    /// The commands that rebuild this state, in an order that depends only on its content.
    void snapshot(Consumer<Command> out) {
        if (!rebalance.equals(Rebalance.IDLE)) out.accept(new BalancingCommand.SetRebalance(rebalance));
        new TreeMap<>(replicationFactors)
                .forEach((topicId, factor) -> out.accept(new BalancingCommand.BeginResize(topicId, factor)));
    }
}
