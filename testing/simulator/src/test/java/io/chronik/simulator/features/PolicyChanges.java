package io.chronik.simulator.features;

import io.chronik.simulator.Activity;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Feature;
import io.chronik.simulator.client.Operator;
import io.chronik.simulator.environment.SeededRandom;
import org.apache.kafka.common.config.TopicConfig;

/// The operator switches compaction off and on. The controller rejects that for a topic that has become tiered.
public record PolicyChanges(Cluster cluster) implements Activity {
    @Override
    public void start() {
        SeededRandom chance = cluster.chance("policies");
        int faultsMs = cluster.scenario().faultsMs();
        // With tiers the first change is the last, so the compacted topic needs time for a history.
        cluster.every(
                cluster.has(Feature.TIERS) ? chance.between(200, faultsMs) : chance.between(200, faultsMs / 3),
                chance,
                () -> {
                    int index = chance.below(cluster.topics().dataCount());
                    if (cluster.topics().isMirror(index)) return; // It has the policy of its source.
                    boolean isCompacted = cluster.topics().isCompacted(cluster.image(), index);
                    new Operator(cluster)
                            .configure(
                                    index,
                                    TopicConfig.CLEANUP_POLICY_CONFIG,
                                    isCompacted ? "delete" : "compact,delete");
                });
    }
}
