package io.chronik.server.wiring;

import io.chronik.server.config.NodeConfig;
import io.chronik.server.controller.ControllerChannel;
import io.chronik.server.feature.Lifecycle;
import io.chronik.server.lane.Lanes;
import io.chronik.server.partitions.LateTransactions;
import io.chronik.server.partitions.PartitionMaintenance;
import io.chronik.server.partitions.PartitionRegistry;
import io.chronik.server.replica.IsrProposals;
import io.chronik.server.replica.ReplicaFetchSettings;
import io.chronik.server.replica.ReplicaFetchers;
import io.chronik.server.replica.ReplicationMeter;
import io.chronik.server.replica.ReplicationThrottles;
import io.chronik.transactions.coordinator.TransactionSettings;
import java.util.function.LongSupplier;

/// The partition replicas of a node, and what brings them records from other nodes.
public record NodeReplicas(
        PartitionRegistry registry, NodeTopicSettings settings, ReplicationThrottles throttles, LateTransactions late) {
    private static final long HIGH_WATERMARKS_MS = 5_000;
    private static final long LOST_REPLICAS_MS = 2_000;
    private static final long COMPACTION_CHECK_MS = 15_000;
    private static final long LATE_TRANSACTIONS_MS = 30_000;
    private static final long IDLE_PRODUCERS_MS = 30_000;
    private static final long QUARANTINE_CHECK_MS = 3_600_000;

    /// None is open yet: that comes with the metadata.
    public static NodeReplicas open(
            NodeResources ground, LongSupplier nodeEpoch, ControllerChannel controller, Lifecycle parts) {
        NodeConfig config = ground.config();
        ReplicationMeter meters = ground.metrics().replication();
        var replication = config.cluster().replication();
        ReplicationThrottles throttles =
                new ReplicationThrottles(config.nodeId(), config.settings().set(), meters);
        ReplicaFetchers fetchers = new ReplicaFetchers(
                config.nodeId(),
                nodeEpoch,
                ground.peers().network(),
                ground.strands()::lane,
                new ReplicaFetchSettings(
                        replication.fetchWaitMaxMs(),
                        replication.fetchMaxBytes(),
                        replication.fetchResponseMaxBytes(),
                        (int) replication.fetchBackoffMs()),
                new IsrProposals(
                        config.nodeId(), nodeEpoch, controller, ground.strands().lane("in-sync sets"), meters),
                meters,
                throttles.follower());
        NodeTopicSettings settings = new NodeTopicSettings(config);
        PartitionRegistry registry = parts.onStop(new PartitionRegistry(
                config.nodeId(),
                ground.store(),
                name -> ground.peers().clocks().replicas().on(ground.strands().lane(name)),
                ground.strands().workers(),
                ground.clock(),
                settings,
                fetchers,
                replication.lagTimeMaxMs(),
                ground.memory()::pool));
        parts.onStop(ground.store().syncer());
        parts.onStop(fetchers);
        int longestMs = TransactionSettings.of(config.settings().set()).maxTimeoutMs();
        return new NodeReplicas(registry, settings, throttles, new LateTransactions(longestMs, ground.clock()));
    }

    /// From now on they are looked after.
    public void tend(NodeResources ground) {
        NodeConfig config = ground.config();
        Lanes strands = ground.strands();
        PartitionMaintenance upkeep = registry.maintenance();
        strands.every(config.storage().retentionCheckMs(), upkeep::deleteOldSegments);
        strands.every(HIGH_WATERMARKS_MS, upkeep::writeHighWatermarks);
        strands.every(config.cluster().replication().lagTimeMaxMs() / 2, upkeep::checkIsrs);
        strands.every(LOST_REPLICAS_MS, registry::checkForLostReplicas);
        strands.every(COMPACTION_CHECK_MS, upkeep::compact);
        strands.every(IDLE_PRODUCERS_MS, upkeep::forgetIdleProducers);
        strands.every(LATE_TRANSACTIONS_MS, () -> upkeep.logLateTransactions(late));
        strands.every(
                QUARANTINE_CHECK_MS,
                () -> ground.store().deleteOldQuarantine(ground.clock().retentionNowMs()));
    }
}
