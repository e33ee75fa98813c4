package io.chronik.tiers;

import static java.util.Objects.requireNonNull;

import io.chronik.api.FindingKind;
import io.chronik.api.extension.Extensions;
import io.chronik.base.Lazy;
import io.chronik.base.Tags;
import io.chronik.host.config.NodeSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.ClusterStore;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreMeter;
import io.chronik.partitions.RemoteStorage;
import io.chronik.replication.RemotePart;
import io.chronik.replication.ReplicaTiering;
import io.chronik.server.extension.ControllerDecision;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.feature.Feature;
import io.chronik.server.feature.NodeContext;
import io.chronik.server.feature.ServingContext;
import io.chronik.tiers.backup.BackupService;
import io.chronik.tiers.backup.BackupSettings;
import io.chronik.tiers.backup.cut.NodeCuts;
import io.chronik.tiers.backup.point.Protection;
import io.chronik.tiers.collect.ClaimChanges;
import io.chronik.tiers.collect.OwnerService;
import io.chronik.tiers.copy.CopyCommit;
import io.chronik.tiers.node.NodeTiers;
import io.chronik.tiers.read.NodeReads;
import io.chronik.tiers.read.ReadSettings;
import io.chronik.tiers.restore.ClusterRestorer;
import io.chronik.tiers.restore.RestoreService;
import io.chronik.tiers.restore.RestoreSettings;
import io.chronik.tiers.restore.load.PartitionLoader;
import io.chronik.tiers.restore.plan.RestoredSecurity;
import io.chronik.tiers.status.NodeStorageStatus;
import io.chronik.tiers.status.StorageStatusService;
import io.chronik.tiers.store.NodeStores;
import io.chronik.tiers.store.StoreSettings;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/// Adds tiered storage, backup and restore to a node. The rest is loaded only if the node has an object store, or when
/// the metadata first has a remote log.
public final class TiersFeature implements Feature, RemoteStorage, ClusterStore {
    private volatile @Nullable Lazy<NodeTiers> tiers;

    // Guarded by this object's monitor.
    private boolean isFollowing;
    private @Nullable ServingContext serving;

    @Override
    public String name() {
        return "tiers";
    }

    @Override
    public void checkSettings(NodeSettings settings, List<String> problems) {
        StoreSettings.check(settings, problems);
        if (settings.isSet(NodeReads.CACHE_BYTES))
            NodeReads.check(settings, Runtime.getRuntime().maxMemory(), problems);
        if (settings.isSet(BackupSettings.ENABLE) || settings.isSet(BackupSettings.KEY_FILE))
            BackupSettings.check(settings, problems);
        if (restores(settings) || settings.set().containsKey(RestoreSettings.TIME))
            RestoreSettings.check(settings, problems);
    }

    @Override
    public void configure(NodeContext node) {
        if (!restores(node.config().settings())) return;
        try (NodeStores stores = NodeTiers.openStores(node.config().settings(), new StoreMeter())) {
            ClusterRestorer.checkBackup(node.config(), stores);
        }
        if (RestoredSecurity.of(node.config()).protections().contains(Protection.AUTHORIZATION))
            node.router().expectAuthorization();
    }

    @Override
    public void install(ClusterContext cluster) {
        tiers = cluster.node().lifecycle().onStop(new Lazy<>(() -> new NodeTiers(cluster)));
        boolean hasStore = !cluster.node()
                .config()
                .settings()
                .set()
                .getOrDefault("chronik.storage.url", "")
                .isBlank();
        cluster.replicas().useRemoteStorage(this);
        Extensions.serve(
                cluster, Tags.RESTORE, () -> new RestoreService(cluster, () -> tiers().topicRestorer(cluster)));
        ControllerDecision.serve(cluster, Tags.DECIDE_RESTORE, () -> RestoreService.DECISION);
        ControllerDecision.serve(cluster, Tags.DECIDE_LOADED, () -> PartitionLoader.DECISION);
        Extensions.serve(
                cluster,
                Tags.STORE_OWNER,
                () -> new OwnerService(
                        cluster.metadata(),
                        hasStore ? tiers().access().ownership() : Optional.empty(),
                        () -> tiers().access().takeOver()));
        ControllerDecision.serve(cluster, Tags.DECIDE_COPY, () -> CopyCommit.DECISION);
        ControllerDecision.serve(cluster, Tags.DECIDE_STORE_CLAIM, () -> ClaimChanges.DECISION);
        Extensions.serve(cluster, Tags.BACKUP, () -> new BackupService(hasStore ? tiers().backup() : Optional.empty()));
        if (hasStore)
            Extensions.servePeers(
                    cluster.apis(),
                    Tags.PEER_BACKUP,
                    request -> tiers().backup().orElseThrow().handle(request));
        if (hasStore)
            Extensions.servePeers(
                    cluster.apis(), Tags.PEER_CUT, request -> new NodeCuts(cluster, tiers().copier()).handle(request));
        installStatus(cluster);
        cluster.metadata().addListener(delta -> onImage(delta, hasStore));
    }

    private void installStatus(ClusterContext cluster) {
        Extensions.serve(cluster, Tags.STORAGE_STATUS, () -> new StorageStatusService(cluster, () -> status(cluster)));
        Extensions.servePeers(
                cluster.apis(),
                Tags.PEER_STORAGE_STATUS,
                request -> StorageStatusService.respondToPeer(request, status(cluster)));
        cluster.node().metrics().register(families -> status(cluster).collect(families));
        cluster.node()
                .health()
                .add(FindingKind.OBJECT_STORE, () -> status(cluster).findings());
        cluster.node()
                .defaults()
                .add(
                        NodeReads.CACHE_BYTES,
                        () -> ReadSettings.defaultCacheBytes(
                                Runtime.getRuntime().maxMemory()));
    }

    private NodeStorageStatus status(ClusterContext cluster) {
        return new NodeStorageStatus(cluster, requireNonNull(tiers).ifBuilt().map(NodeTiers::parts));
    }

    private synchronized void onImage(ImageDelta delta, boolean hasStore) {
        if (isFollowing) tiers().onImage(delta);
        else if (hasStore || !delta.after().tiers().logs().isEmpty()) {
            isFollowing = true;
            tiers().onImage(ImageDelta.whole(ClusterImage.EMPTY, delta.after()));
            if (serving != null) tiers().onServing(serving);
        }
    }

    @Override
    public void prepare(ClusterContext cluster, Consumer<String> waitsFor) throws InterruptedException {
        if (!restores(cluster.node().config().settings())
                && !cluster.metadata().image().tiers().restores().isUnfinished()) return;
        new ClusterRestorer(cluster, tiers().stores(), () -> tiers().access().takeOver()).await(waitsFor);
    }

    private static boolean restores(NodeSettings settings) {
        return !settings.set().getOrDefault(RestoreSettings.URL, "").isBlank();
    }

    @Override
    public synchronized void start(ServingContext context) {
        // Registered again, so that uploads stop before the replicas close.
        context.node().lifecycle().onStop(requireNonNull(tiers));
        serving = context;
        if (isFollowing) tiers().onServing(context);
    }

    @Override
    public RemotePart.Reader reader(TopicIdPartition id, RemoteLog log) {
        return tiers().reader(id, log);
    }

    @Override
    public CompletableFuture<Long> deleteRecords(ReplicaTiering partition, long offset) {
        return tiers().deleteRecords(partition, offset);
    }

    @Override
    public Optional<ClusterStore> clusterStore() {
        return Optional.of(this);
    }

    @Override
    public Optional<ObjectStore> writable() {
        return tiers().access().generation().isPresent() ? tiers().stores().own() : Optional.empty();
    }

    @Override
    public ObjectStore open(String url) {
        return tiers().stores().of(url);
    }

    private NodeTiers tiers() {
        return requireNonNull(tiers).get();
    }
}
