package io.chronik.partitions;

import io.chronik.api.records.HoldSource;
import io.chronik.api.records.LocalReplicas;
import io.chronik.base.Lane;
import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.log.ClosedPartitions;
import io.chronik.log.LogStore;
import io.chronik.log.space.DiskSpace;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.source.ImageListener;
import io.chronik.objectstore.ClusterStore;
import io.chronik.partitions.holds.Holds;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionPeers;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.replication.ReplicaLoading;
import io.chronik.replication.ReplicaMirror;
import io.chronik.replication.ReplicaRepair;
import io.chronik.replication.ReplicaTiering;
import io.chronik.replication.ReplicaWriter;
import io.chronik.replication.WallClock;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;

/// Where the rest of the node finds its partition replicas, on any thread. [ReplicaLifecycle] opens and closes them,
/// and [ReplicaLosses] takes them offline.
public final class PartitionRegistry implements LocalReplicas, ImageListener, AutoCloseable {
    private final LogStore store;
    private final WallClock wallClock;
    private final OpenReplicas open = new OpenReplicas();
    private final RoleAssigner roles = new RoleAssigner();
    private final Holds holds;
    private final PartitionMaintenance maintenance;
    private final ReplicaLifecycle lifecycle;
    private final ReplicaLosses lost;
    private final ReplicaSpace replicaSpace;

    /// `lanes` creates a lane with the given name, and `workers` may block on the disk. `maxLagMs` is
    /// `replica.lag.time.max.ms`. `memory` provides the pools for the producers and indexes of all replicas.
    public PartitionRegistry(
            int nodeId,
            LogStore store,
            Function<String, Lane> lanes,
            Executor workers,
            WallClock wallClock,
            TopicSettingsSource settings,
            PartitionPeers peers,
            long maxLagMs,
            Function<MemoryKind, MemoryPool> memory) {
        var host =
                new ReplicaLifecycle.Host(nodeId, store, lanes, workers, wallClock, settings, peers, maxLagMs, memory);
        this.store = store;
        this.wallClock = wallClock;
        this.holds = new Holds(wallClock, store.space(), workers);
        this.maintenance = new PartitionMaintenance(
                store, open.all(), open.changes(), memory.apply(MemoryKind.PRODUCERS), holds, wallClock);
        this.lifecycle = new ReplicaLifecycle(host, open, roles, maintenance);
        this.lost = new ReplicaLosses(host, open, lifecycle.offline());
        this.replicaSpace = new ReplicaSpace(host, open.changes(), maintenance);
    }

    public ReplicaLifecycle lifecycle() {
        return lifecycle;
    }

    public ReplicaLosses lost() {
        return lost;
    }

    /// The clock by which the replicas apply retention.
    public WallClock wallClock() {
        return wallClock;
    }

    @Override
    public DiskSpace space() {
        return store.space();
    }

    public ReplicaSpace replicaSpace() {
        return replicaSpace;
    }

    /// The directories without an open replica, such as those of the trash.
    public ClosedPartitions closed() {
        return store.closed();
    }

    public PartitionMaintenance maintenance() {
        return maintenance;
    }

    public Holds holds() {
        return holds;
    }

    @Override
    public void addHoldSource(HoldSource source) {
        holds().register(source);
    }

    public Optional<Partition> find(TopicIdPartition id) {
        return Optional.ofNullable(open.get(id));
    }

    public Collection<Partition> all() {
        return open.all();
    }

    @Override
    public Optional<ReadOnlyReplica> readOnly(TopicIdPartition id) {
        return Optional.ofNullable(open.get(id));
    }

    /// A live view.
    public Collection<ReadOnlyReplica> allReadOnly() {
        return Collections.unmodifiableCollection(open.all());
    }

    /// Tells whether an open replica has changed since it was last asked.
    public BooleanSupplier anyChange() {
        Supplier<List<Partition>> changed = open.changes().cursor();
        return () -> !changed.get().isEmpty();
    }

    /// Supplies the replicas whose view meets `condition`, without visiting the idle others. For periodic tasks.
    public Supplier<List<ReadOnlyReplica>> selection(Predicate<PartitionView> condition) {
        Supplier<List<Partition>> selected = open.changes().selection(partition -> condition.test(partition.view()));
        return () -> Collections.unmodifiableList(selected.get());
    }

    @Override
    public Optional<ReplicaWriter> writer(TopicIdPartition id) {
        return find(id).map(Partition::writer);
    }

    public Optional<ReplicaMirror> mirror(TopicIdPartition id) {
        return find(id).map(Partition::mirror);
    }

    public Optional<ReplicaLoading> loading(TopicIdPartition id) {
        return find(id).map(Partition::loading);
    }

    /// Like [#selection], for a task that repairs replicas.
    public Supplier<List<ReplicaRepair>> repairSelection(Predicate<ReplicaRepair> condition) {
        Supplier<List<Partition>> selected = open.changes().selection(partition -> condition.test(partition.repair()));
        return () -> selected.get().stream().map(Partition::repair).toList();
    }

    public Optional<ReplicaRepair> repair(TopicIdPartition id) {
        return find(id).map(Partition::repair);
    }

    /// A live view.
    public Iterable<ReplicaTiering> allTiering() {
        return () -> open.all().stream().map(Partition::tiering).iterator();
    }

    public void addLeadershipListener(LeadershipListener listener) {
        roles.addListener(listener);
    }

    /// Like a [LeadershipListener], for `writer` to append before any client of the new leader epoch can.
    public void writeWhenLeading(ObjIntConsumer<ReplicaWriter> writer) {
        roles.addWriter(writer);
    }

    /// Call it in the install phase.
    public void useRemoteStorage(RemoteStorage storage) {
        roles.use(storage);
    }

    public RemoteStorage remoteStorage() {
        return roles.storage();
    }

    @Override
    public Optional<ClusterStore> clusterStore() {
        return remoteStorage().clusterStore();
    }

    @Override
    public void onImage(ImageDelta delta) {
        lifecycle.onImage(delta);
    }

    /// Completes when this node's replicas reflect every image published so far.
    public CompletableFuture<Void> settled() {
        return lifecycle.settled();
    }

    /// Ends all roles and closes all logs. Returns when they are closed.
    @Override
    public void close() {
        closeAll().join();
    }

    /// Like [#close()], but asynchronous.
    public CompletableFuture<Void> closeAll() {
        replicaSpace.close();
        return lifecycle.closeAll();
    }
}
