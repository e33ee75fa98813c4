package io.chronik.tiers.node;

import io.chronik.api.FindingKind;
import io.chronik.host.config.NodeSettings;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreMeter;
import io.chronik.objectstore.StoreOptions;
import io.chronik.objectstore.open.ObjectStores;
import io.chronik.replication.RemotePart;
import io.chronik.replication.ReplicaTiering;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.feature.ServingContext;
import io.chronik.tiers.backfill.NodeBackfill;
import io.chronik.tiers.backup.BackupSettings;
import io.chronik.tiers.backup.NodeBackup;
import io.chronik.tiers.backup.StoredRoots;
import io.chronik.tiers.collect.BackupRoots;
import io.chronik.tiers.collect.NodeCollector;
import io.chronik.tiers.copy.Copier;
import io.chronik.tiers.copy.NodeCopier;
import io.chronik.tiers.owner.HeartbeatWriter;
import io.chronik.tiers.read.NodeReads;
import io.chronik.tiers.read.RemoteReads;
import io.chronik.tiers.restore.RestoreReports;
import io.chronik.tiers.restore.TopicRestorer;
import io.chronik.tiers.restore.load.PartitionLoader;
import io.chronik.tiers.status.StorageParts;
import io.chronik.tiers.status.UnfinishedTiering;
import io.chronik.tiers.store.Manifests;
import io.chronik.tiers.store.NodeStores;
import io.chronik.tiers.store.StoreSettings;
import io.chronik.tiers.store.Stores;
import io.chronik.tiers.store.TierPart;
import io.chronik.tiers.store.WriteAccess;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicIdPartition;

/// The parts that a node runs for its object store, and what they share. Building it does no I/O.
public final class NodeTiers implements TierPart {
    private final List<TierPart> parts = new ArrayList<>();
    private final StoreMeter meter = new StoreMeter();
    private final Optional<String> url;
    private final NodeStores stores;
    private final NodeCollector access;
    private final RemoteReads reads;
    private final Copier copier;
    private final NodeBackfill backfill;
    private final Optional<NodeBackup> backup;

    public NodeTiers(ClusterContext cluster) {
        NodeSettings settings = cluster.node().config().settings();
        url = StoreSettings.url(settings);
        stores = openStores(settings, meter);
        Manifests manifests = new Manifests(stores);
        Optional<StoredRoots> roots = stores.own().map(StoredRoots::new);
        BackupRoots backups = roots.isPresent() ? roots.get() : _ -> CompletableFuture.completedFuture(null);
        access = add(new NodeCollector(cluster, stores, backups));
        stores.own().ifPresent(own -> add(heartbeats(cluster, own, access)));
        copier = add(new NodeCopier(cluster, stores, access, manifests)).copier();
        backup = roots.map(own -> add(new NodeBackup(cluster, stores.of(""), access, copier, own)));
        backup.ifPresent(part -> cluster.node().health().add(FindingKind.BACKUP, part::findings));
        cluster.node().health().add(FindingKind.RESTORE, add(new PartitionLoader(cluster, stores))::findings);
        cluster.node().health().add(FindingKind.RESTORE, () -> RestoreReports.findings(cluster));
        cluster.node()
                .health()
                .add(
                        FindingKind.RESTORE,
                        () -> stores.own()
                                .filter(_ -> cluster.metadata().controllerId() == cluster.nodeId())
                                .map(own -> RestoreReports.trashedElsewhere(
                                        cluster.metadata().image(), own.url()))
                                .orElse(List.of()));
        cluster.node()
                .health()
                .add(
                        FindingKind.OBJECT_STORE,
                        () -> cluster.metadata().controllerId() == cluster.nodeId()
                                ? UnfinishedTiering.findings(cluster.metadata().image())
                                : List.of());
        backfill = add(new NodeBackfill(cluster, stores));
        reads = add(new NodeReads(cluster, stores, manifests)).reads();
        add(new TierPart() {
            @Override
            public void onImage(ImageDelta delta) {
                if (delta.topics().isEmpty()) return;
                manifests.retain((topicId, partition) -> delta.after()
                        .topic(topicId)
                        .filter(topic -> partition < topic.partitions().size())
                        .filter(topic ->
                                topic.partitions().get(partition).replicas().contains(cluster.nodeId()))
                        .isPresent());
            }
        });
    }

    private static HeartbeatWriter heartbeats(ClusterContext cluster, ObjectStore store, WriteAccess access) {
        BackupSettings backup = BackupSettings.of(cluster.node().config().settings());
        return new HeartbeatWriter(
                cluster.node().lanes().lane("store-heartbeat"),
                store,
                () -> cluster.metadata().controllerId() == cluster.nodeId()
                        ? access.generation()
                        : OptionalLong.empty(),
                new HeartbeatWriter.Settings(
                        backup.enabled(),
                        () -> cluster.metadata().image().recovery().generation(),
                        backup.intervalMs(),
                        backup.retentionMs()));
    }

    /// Does no I/O.
    public static NodeStores openStores(NodeSettings settings, StoreMeter meter) {
        StoreOptions options = StoreSettings.options(settings);
        return new NodeStores(StoreSettings.url(settings), url -> meter.wrap(ObjectStores.open(url, options)));
    }

    private <T extends TierPart> T add(T part) {
        parts.add(part);
        return part;
    }

    public Stores stores() {
        return stores;
    }

    public TopicRestorer topicRestorer(ClusterContext cluster) {
        return new TopicRestorer(cluster, stores, access, timeMs -> backup.ifPresent(own -> own.catchUp(timeMs)));
    }

    public StorageParts parts() {
        return new StorageParts(url, meter, copier, reads, access, backfill, () -> backup.flatMap(NodeBackup::status));
    }

    public Copier copier() {
        return copier;
    }

    /// Empty if the node has no store of its own.
    public Optional<NodeBackup> backup() {
        return backup;
    }

    public NodeCollector access() {
        return access;
    }

    public RemotePart.Reader reader(TopicIdPartition id, RemoteLog log) {
        return reads.reader(id, log);
    }

    public CompletableFuture<Long> deleteRecords(ReplicaTiering partition, long offset) {
        return copier.deleteRecords(partition, offset);
    }

    @Override
    public void onImage(ImageDelta delta) {
        for (TierPart part : parts) part.onImage(delta);
    }

    @Override
    public void onServing(ServingContext serving) {
        for (TierPart part : parts) part.onServing(serving);
    }

    @Override
    public void close() {
        parts.reversed().forEach(TierPart::close);
        stores.close();
    }
}
