package io.chronik.metadata;

import java.util.List;
import org.apache.kafka.common.Uuid;

/// Balancing commands of every kind, which make sense one after the other.
final class SampleBalancing {
    private static final Uuid TOPIC = new Uuid(5, 5);

    private SampleBalancing() {}

    static List<Command> all() {
        Rebalance.Move move =
                new Rebalance.Move(new Rebalance.PartitionKey(TOPIC, 2), List.of(1, 2), List.of(3, 2), 5_000_000_000L);
        return List.of(
                new BalancingCommand.SetRebalance(new Rebalance(
                        true, Rebalance.Trigger.JOIN, 1 << 20, new Rebalance.Progress(1, 2, 3, 4), List.of(move))),
                new BalancingCommand.BeginResize(TOPIC, 3),
                new BalancingCommand.EndResize(TOPIC));
    }
}
