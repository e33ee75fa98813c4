package io.chronik.server.metrics;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.metadata.BalancingImage;
import io.chronik.metadata.Rebalance;

/// The balancer's progress. It is in the metadata, so every node reports the same.
final class BalancingMetrics {
    private BalancingMetrics() {}

    static void collect(MetricFamilies families, BalancingImage balancing) {
        Rebalance rebalance = balancing.rebalance();
        families.gauge(
                        "chronik_balancer_active",
                        "1 while a rebalance or a change of a replication factor is unfinished.")
                .add(balancing.isActive() ? 1 : 0);
        families.gauge("chronik_balancer_moves_running", "Partitions that the balancer is copying now.")
                .add(rebalance.moves().size());
        families.gauge(
                        "chronik_balancer_moves_left",
                        "Partitions that the balancer has yet to move, as planned so far.")
                .add(rebalance.progress().leftMoves());
        families.gauge("chronik_balancer_moves_done", "Partitions moved in the balancer's current or last work.")
                .add(rebalance.progress().doneMoves());
        families.gauge("chronik_balancer_left_bytes", "Size of the replicas that the balancer has yet to copy.")
                .add(rebalance.progress().leftBytes());
    }
}
