package io.chronik.server.wiring;

import io.chronik.api.FindingKind;
import io.chronik.api.HealthChecks;
import io.chronik.api.Lifecycle;
import io.chronik.host.config.DynamicLong;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.lane.Lanes;
import io.chronik.metadata.ClusterImage;
import io.chronik.partitions.CompactionRounds;
import io.chronik.partitions.LateTransactions;
import io.chronik.partitions.PartitionMaintenance;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.partitions.ReplicaSpace;
import io.chronik.partitions.SweepPace;
import io.chronik.partitions.repair.Repairs;
import io.chronik.partitions.replica.ReplicaFetchSettings;
import io.chronik.partitions.replica.ReplicaFetchers;
import io.chronik.partitions.replica.ReplicationMeter;
import io.chronik.partitions.replica.ReplicationThrottles;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// The partition replicas of a node, and the fetchers that replicate records from other nodes.
record NodeReplicas(
        PartitionRegistry registry,
        NodeTopicSettings settings,
        ReplicationThrottles throttles,
        LateTransactions late,
        Repairs repairs,
        LongSupplier compactionPauseMs) {
    private static final int MAX_FINDINGS = 5;
    private static final int REPAIR_TIMEOUT_MS = 3_000;
    private static final long HIGH_WATERMARKS_MS = 5_000;
    private static final int HIGH_WATERMARKS_PER_ROUND = 25_000;
    private static final long LOST_REPLICAS_MS = 2_000;
    private static final long LATE_TRANSACTIONS_MS = 30_000;
    private static final long PRUNED_SEGMENTS_MS = 5_000;
    private static final long IDLE_PRODUCERS_MS = 30_000;
    private static final long QUARANTINE_CHECK_MS = 3_600_000;

    /// Opens no replica yet; that follows the node's registration.
    static NodeReplicas open(NodeResources resources, ClusterMember member, Supplier<ClusterImage> image) {
        Lifecycle lifecycle = resources.lifecycle();
        NodeConfig config = resources.config();
        ReplicationMeter meters = resources.metrics().replication();
        var replication = config.cluster().replication();
        ReplicationThrottles throttles =
                new ReplicationThrottles(config.nodeId(), config.settings().set(), meters);
        ReplicaFetchers fetchers = new ReplicaFetchers(
                config.nodeId(),
                member.session()::epoch,
                resources.peers().network(),
                resources.lanes()::lane,
                new ReplicaFetchSettings(
                        replication.fetchWaitMaxMs(),
                        replication.fetchMaxBytes(),
                        replication.catchUpFetchMaxBytes(),
                        replication.fetchResponseMaxBytes(),
                        (int) replication.fetchBackoffMs()),
                member.isrProposals(meters),
                meters,
                throttles.follower());
        NodeTopicSettings settings = new NodeTopicSettings(config);
        PartitionRegistry registry = lifecycle.onStop(new PartitionRegistry(
                config.nodeId(),
                resources.store(),
                name -> resources
                        .peers()
                        .clocks()
                        .replicas()
                        .on(resources.lanes().lane(name)),
                resources.lanes().workers(),
                resources.clock(),
                settings,
                fetchers,
                replication.lagTimeMaxMs(),
                resources.memory()::pool));
        registry.holds().follow(image);
        lifecycle.onStop(resources.store().syncer());
        lifecycle.onStop(fetchers);
        Repairs repairs = Repairs.start(new Repairs.Context(
                config.nodeId(),
                registry,
                image,
                resources.peers().network(),
                resources.lanes().lane("repairs"),
                resources.lanes().diskReaders(),
                REPAIR_TIMEOUT_MS));
        int longestMs = config.settings().number("transaction.max.timeout.ms");
        return new NodeReplicas(
                registry,
                settings,
                throttles,
                new LateTransactions(longestMs, resources.clock()),
                repairs,
                new DynamicLong("log.cleaner.backoff.ms", image, config));
    }

    /// Starts the periodic tasks, such as retention, compaction and ISR checks.
    void scheduleMaintenance(NodeResources resources) {
        NodeConfig config = resources.config();
        Lanes lanes = resources.lanes();
        PartitionMaintenance maintenance = registry.maintenance();
        lanes.every(config.storage().retentionCheckMs(), maintenance::deleteOldSegments);
        lanes.every(PRUNED_SEGMENTS_MS, maintenance::deletePrunedSegments);
        SweepPace checkpoints = new SweepPace(HIGH_WATERMARKS_PER_ROUND);
        lanes.every(HIGH_WATERMARKS_MS, () -> {
            if (checkpoints.isDue(registry.allReadOnly().size())) maintenance.writeHighWatermarks();
        });
        lanes.every(config.cluster().replication().lagTimeMaxMs() / 2, maintenance::checkIsrs);
        lanes.every(LOST_REPLICAS_MS, registry.lost()::search);
        CompactionRounds compactions = maintenance.compactions();
        ReplicaSpace space = registry.replicaSpace();
        space.start(
                lanes.everyOnOwnThread("compaction", compactionPauseMs, compactions::hasWork, compactions::compact));
        lanes.every(LOST_REPLICAS_MS, space::resume);
        resources.node().context().health().add(FindingKind.DISK_SPACE, space::findings);
        lanes.every(IDLE_PRODUCERS_MS, maintenance::forgetIdleProducers);
        lanes.every(LATE_TRANSACTIONS_MS, () -> maintenance.logLateTransactions(late));
        resources
                .node()
                .context()
                .health()
                .add(
                        FindingKind.DAMAGE,
                        () -> HealthChecks.firstOf(
                                late.findings(), MAX_FINDINGS, "partitions have a hanging transaction"));
        lanes.every(QUARANTINE_CHECK_MS, registry.lost()::deleteOldQuarantine);
    }
}
