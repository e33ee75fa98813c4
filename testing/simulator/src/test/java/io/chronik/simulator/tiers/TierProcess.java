package io.chronik.simulator.tiers;

import io.chronik.base.Tags;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.config.TieringConfig;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.net.ClientRequest;
import io.chronik.objectstore.ObjectStore;
import io.chronik.partitions.RemoteStorage;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.replication.RemotePart;
import io.chronik.replication.ReplicaTiering;
import io.chronik.replication.WallClock;
import io.chronik.simulator.ClientApis;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Preset;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.environment.SimulatedProcess;
import io.chronik.tiers.collect.BackupRoots;
import io.chronik.tiers.collect.ClaimChanges;
import io.chronik.tiers.collect.Collector;
import io.chronik.tiers.collect.StoreOwnership;
import io.chronik.tiers.copy.Copier;
import io.chronik.tiers.copy.CopyCommit;
import io.chronik.tiers.copy.CopyConfig;
import io.chronik.tiers.copy.CopySettings;
import io.chronik.tiers.copy.TopicCopySettings;
import io.chronik.tiers.read.RemoteReads;
import io.chronik.tiers.store.Manifests;
import io.chronik.tiers.store.Stores;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.config.ConfigResource;

/// The production code for tiered storage in one simulated process, wired as in a real node.
final class TierProcess implements RemoteStorage, Stores, CopyConfig {

    private final Cluster cluster;
    private final ClientApis.Context node;
    private final ObjectStore store;
    private final TierSizes sizes;
    private final StoreOwnership ownership;
    private final Collector collector;
    private final Copier copier;
    private final RemoteReads reads;
    private final long copyLagMs;
    private BackupRoots roots = _ -> CompletableFuture.completedFuture(null);
    private int diskPercent;

    TierProcess(Cluster cluster, ClientApis.Context node, ObjectStore store, TierSizes sizes, SeededRandom chance) {
        this.cluster = cluster;
        this.node = node;
        this.store = store;
        this.sizes = sizes;
        this.copyLagMs = cluster.scenario().preset() == Preset.FREE
                ? Math.max(0, cluster.chance("copy lag").between(-1_500, 1_500))
                : 0;
        SimulatedProcess process = node.process();
        MetadataService metadata = node.metadata();
        WallClock clock = () -> cluster.time().nowMs();
        LongSupplier ids = chance.random()::nextLong;
        Executor threads = task -> process.afterUs(chance.between(0, chance.percent(3) ? 40_000 : 300), task);
        Manifests manifests = new Manifests(this);
        this.ownership = new StoreOwnership(process.quietLane(), node.nodeId(), metadata, store, ids, sizes.collect());
        BackupRoots points = visitor -> roots.forEachPoint(visitor);
        this.collector = new Collector(
                process.quietLane(),
                new Collector.Context(node.nodeId(), metadata, this, Optional.of(ownership), points, clock),
                sizes.collect());
        Copier.Ports ports = new Copier.Ports(
                process.quietLane(),
                threads,
                clock,
                ids,
                this,
                ownership,
                manifests,
                commit -> CopyCommit.DECISION.submit(metadata, commit),
                node.registry().space(),
                node.registry().holds());
        this.copier = new Copier(node.nodeId(), node.registry().allTiering(), metadata::image, this, ports);
        this.reads = new RemoteReads(this, manifests, sizes.read(), process.exactLane(), threads);
        node.registry().useRemoteStorage(this);
        process.afterUs(0, this::start);
    }

    void add(StoreUser backup) {
        roots = backup.install(node, store, ownership, copier);
    }

    private void start() {
        collector.start();
        ownership.start();
        copier.start();
    }

    /// A decision that another node has forwarded to the controller.
    void onForwarded(ClientRequest request) {
        boolean isCommit =
                request.body().data().unknownTaggedFields().stream().anyMatch(field -> field.tag() == Tags.DECIDE_COPY);
        if (isCommit) CopyCommit.DECISION.onForwarded(node.metadata(), request);
        else ClaimChanges.DECISION.onForwarded(node.metadata(), request);
    }

    CompletableFuture<Long> takeOver(long holdMs) {
        return ownership.takeOver(cluster.time().nowMs(), holdMs);
    }

    void setDiskPercent(int used) {
        diskPercent = used;
        cluster.node(node.nodeId()).takePercent(used);
    }

    boolean isDiskFilling() {
        return diskPercent > TierSizes.DISK_PERCENT;
    }

    @Override
    public RemotePart.Reader reader(TopicIdPartition id, RemoteLog log) {
        return reads.reader(id, log);
    }

    @Override
    public CompletableFuture<Long> deleteRecords(ReplicaTiering partition, long offset) {
        return copier.deleteRecords(partition, offset);
    }

    @Override
    public Optional<ObjectStore> own() {
        return Optional.of(store);
    }

    @Override
    public ObjectStore of(String url) {
        return store;
    }

    @Override
    public CopySettings node(ClusterImage image) {
        return sizes.copy();
    }

    @Override
    public TopicCopySettings topic(ClusterImage image, String topic) {
        Map<String, String> own = image.configOf(new ConfigResource(ConfigResource.Type.TOPIC, topic));
        return new TopicCopySettings(
                cluster.topics().logSettings(image, topic),
                InternalTopics.contains(topic),
                TieringConfig.isEnabled(own),
                false,
                TieringConfig.isTrue(own, TieringConfig.DELETE_ON_DISABLE),
                copyLagMs,
                -1);
    }
}
