package io.chronik.simulator.backups;

import static io.chronik.simulator.oracle.Oracle.check;

import io.chronik.base.MemoryPool;
import io.chronik.log.SimulatedDisk;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.partitions.RemoteParts;
import io.chronik.partitions.RemoteStorage;
import io.chronik.quorum.AppliedImage;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionPeers;
import io.chronik.replication.PartitionView;
import io.chronik.replication.RemotePart;
import io.chronik.replication.ReplicaTiering;
import io.chronik.replication.fetch.FetchPoint;
import io.chronik.replication.isr.IsrProposal;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.SimulatedStore;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.environment.SimulatedProcess;
import io.chronik.simulator.environment.VirtualTime;
import io.chronik.simulator.features.Upgrade;
import io.chronik.simulator.oracle.ConsumedRecords;
import io.chronik.tiers.read.ReadSettings;
import io.chronik.tiers.read.RemoteReads;
import io.chronik.tiers.restore.load.CopyReader;
import io.chronik.tiers.restore.load.PartitionLoad;
import io.chronik.tiers.restore.plan.ClusterPlanner;
import io.chronik.tiers.restore.plan.LoadingEnd;
import io.chronik.tiers.restore.plan.RestoreSource;
import io.chronik.tiers.restore.plan.RestoredSecurity;
import io.chronik.tiers.store.Manifests;
import io.chronik.tiers.store.Stores;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// A new cluster of one node, with a time and a disk of its own, into which a point is restored. The real planner
/// makes its metadata, and real replicas load their partitions or serve them from the store. It has no faults.
final class RestoredNode implements RemoteStorage, PartitionPeers {
    private static final int ID = 1;
    private static final int PATIENCE_MS = 20_000;
    private static final ConfigCatalog CATALOG = new KafkaConfigCatalog();
    private static final ControllerSettings SETTINGS =
            new ControllerSettings(1, 1, true, Map.of("chronik.storage.url", "file:///simulated"));
    private static final ReadSettings READS =
            new ReadSettings(1 << 20, 1 << 20, 1 << 16, 0, 4, 5_000, 60_000, () -> Long.MAX_VALUE);

    private final VirtualTime time = new VirtualTime();
    private final long nowMs;
    private final Stores stores;
    private final SimulatedProcess process;
    private final AppliedImage image;
    private final PartitionRegistry registry;
    private final RemoteReads reads;

    RestoredNode(Cluster old, Stores stores) {
        SeededRandom chance = old.chance("restored node");
        this.nowMs = old.time().nowMs();
        this.stores = stores;
        this.process = new SimulatedProcess(time, chance, () -> {});
        this.image = new AppliedImage(process.exactLane()::execute);
        Executor workers = process.exactLane()::execute;
        this.registry = new PartitionRegistry(
                ID,
                SimulatedStore.withoutBackground(new SimulatedDisk(), process, chance, old.faults(), new Uuid(2, ID)),
                _ -> process.quietLane(),
                workers,
                () -> nowMs,
                old.topics(),
                this,
                Long.MAX_VALUE,
                MemoryPool::unlimited);
        this.reads = new RemoteReads(stores, new Manifests(stores), READS, process.exactLane(), workers);
        registry.useRemoteStorage(this);
        commit(List.of(
                new Command.SetFeature(MetadataVersions.FEATURE, Upgrade.NEWEST),
                new Command.AddNode(new NodeImage(ID, 1, new Uuid(2, ID), List.of(), null, false))));
        image.addListener(registry);
    }

    /// The steps of `ClusterRestorer`. Returns the metadata of the restored cluster.
    ClusterImage restore(RestoreSource source) {
        ClusterPlanner planner =
                new ClusterPlanner(source, new RestoredSecurity(Set.of(), Optional.empty(), ""), nowMs);
        commit(planner.begin(image.current(), SETTINGS));
        for (List<Command> next; !(next = planner.nextTopics(image.current(), SETTINGS, CATALOG)).isEmpty(); )
            commit(next);
        commit(ClusterPlanner.complete(image.current()));
        return image.current();
    }

    /// What a `read_committed` consumer gets, once the partition is loaded.
    NavigableMap<Long, SimpleRecord> consume(TopicIdPartition id) {
        await(
                id + " is not opened",
                () -> registry.find(id)
                        .filter(open -> open.view().leaderEpoch() > 0)
                        .isPresent());
        Partition partition = registry.find(id).orElseThrow();
        if (RemoteParts.logOf(partition.view()).mode() == RemoteLog.Mode.LOADING) load(partition);
        await(id + " has no leader, or an open transaction", () -> {
            PartitionView view = partition.view();
            return view.servesLatest() && view.lastStableOffset() == view.log().endOffset();
        });
        ConsumedRecords consumed = new ConsumedRecords();
        await(id + " cannot be read", () -> consumed.readOn(partition.view()));
        return consumed.records();
    }

    /// The steps of `PartitionLoader`.
    private void load(Partition partition) {
        TopicIdPartition id = partition.id();
        int epoch = partition.view().leaderEpoch();
        var load = new PartitionLoad(partition.loading(), epoch, RemoteParts.logOf(partition.view()), () -> true);
        blocked(() -> load.download(new CopyReader(stores)));
        if (InternalTopics.contains(id.topic())) blocked(() -> repair(load));
        await(
                id + " is not synced",
                () -> partition.view().log().durableEndOffset()
                        >= partition.view().log().endOffset());
        blocked(load::complete);
        var loaded = new LoadingEnd.Loaded(id.topicId(), id.partition(), epoch);
        commit(new LoadingEnd(List.of(loaded)).commands(image.current(), true));
    }

    private void repair(PartitionLoad load) {
        try {
            load.repair(image.current(), nowMs);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void blocked(Runnable work) {
        var _ = process.waiting(() -> {
            work.run();
            return true;
        });
    }

    private void commit(List<Command> commands) {
        image.apply(image.current().appliedIndex() + commands.size(), commands);
    }

    private void await(String failure, BooleanSupplier isDone) {
        for (long endMs = time.nowMs() + PATIENCE_MS; !isDone.getAsBoolean(); time.runUntilMs(time.nowMs() + 5))
            check(time.nowMs() < endMs, "N5: the restored %s", failure);
    }

    @Override
    public RemotePart.Reader reader(TopicIdPartition id, RemoteLog log) {
        return reads.reader(id, log);
    }

    @Override
    public CompletableFuture<Long> deleteRecords(ReplicaTiering partition, long offset) {
        return NONE.deleteRecords(partition, offset);
    }

    @Override
    public void fetchNext(Partition partition, FetchPoint point) {}

    @Override
    public void stopFetching(TopicIdPartition id) {}

    @Override
    public void proposeIsr(Partition partition, IsrProposal proposal) {}
}
