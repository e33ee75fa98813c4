package io.chronik.simulator.features;

import io.chronik.log.config.LogSettings;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.SegmentInfo;
import io.chronik.replication.Partition;
import io.chronik.replication.holds.Deleter;
import io.chronik.replication.holds.Deletion;
import io.chronik.simulator.Activity;
import io.chronik.simulator.ClientApis;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Feature;
import io.chronik.simulator.Replica;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.SimulatedTopics;
import io.chronik.simulator.client.Workload;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.queues.SimulatedQueue;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// The first topic and those of the group and transaction coordinators are compacted, by each replica at its own
/// times and as far as its holds allow. Tombstones and markers last for seconds at most.
public final class CompactedTopics implements Activity, Workload {
    private final Cluster cluster;
    private final SeededRandom chance;
    private final Cleaner cleaner;
    private final Workload inner;
    private final int keyCount;
    private final int recordsPerNewKey;
    private final int tombstonePercent;
    private int recordCount;

    public CompactedTopics(Cluster cluster) {
        this.cluster = cluster;
        this.chance = cluster.chance("compacted topics");
        this.cleaner = new Cleaner(cluster, chance);
        this.inner = cluster.workload();
        this.keyCount = chance.pick(List.of(1, 3, 10, 40));
        this.recordsPerNewKey = chance.pick(List.of(8, 100, 1_000));
        // The model of a link tells records apart by their values.
        this.tombstonePercent = cluster.has(Feature.LINK) ? 0 : chance.pick(List.of(0, 10, 30));
        var settings = new LogSettings.CompactionSettings(
                true,
                0,
                chance.percent(25) ? Long.MAX_VALUE : chance.between(50, 300),
                0.1,
                chance.between(0, chance.percent(cluster.has(Feature.BACKUPS) ? 65 : 35) ? 200 : 3_000));
        SimulatedTopics topics = cluster.topics();
        topics.adjustSettings(
                (image, index, plain) -> topics.isCompacted(image, index) ? plain.withCompaction(settings) : plain);
        topics.adjustCoordinatorSettings(plain -> plain.withCompaction(settings));
        cluster.use(this, ClientApis.Extra.NONE);
    }

    @Override
    public boolean wantsMore() {
        return inner.wantsMore();
    }

    @Override
    public SimpleRecord[] shape(SimpleRecord[] plain) {
        return Stream.of(inner.shape(plain))
                .map(record -> new SimpleRecord(
                        inner.equals(PLAIN) ? cluster.wallMs() : record.timestamp(),
                        StandardCharsets.UTF_8.encode("k" + nextKey()),
                        chance.percent(tombstonePercent) ? null : record.value(),
                        record.headers()))
                .toArray(SimpleRecord[]::new);
    }

    /// Old keys fall out of use, and a few are used only once, so that a wrong value is not simply overwritten.
    private int nextKey() {
        return chance.percent(2) ? - ++recordCount : recordCount++ / recordsPerNewKey + chance.below(keyCount);
    }

    @Override
    public void start() {
        cluster.replicas()
                .filter(replica ->
                        replica.partition().compaction().isEnabled() && chance.percent(isBusy(replica.node()) ? 1 : 50))
                .forEach(replica -> cleaner.onLane(replica, () -> compact(replica)));
        if (chance.percent(5))
            exchangeEpochs(cluster.replicas(chance.below(cluster.topics().count())));
        cluster.time().afterMs(chance.between(1, 80), this::start);
    }

    /// In place of `EpochExchange`, which needs a thread.
    private void exchangeEpochs(List<Replica> replicas) {
        if (replicas.isEmpty()) return;
        Partition from = chance.pick(replicas).partition();
        int epoch = from.view().leaderEpoch();
        for (Replica to : replicas) {
            if (from.view().leading() == to.partition().view().leading()
                    || !from.repair().mayHaveGaps()) continue;
            from.repair()
                    .committedEpochs(epoch)
                    .ifPresent(epochs ->
                            cleaner.onLane(to, () -> to.partition().repair().adoptEpochs(epochs, epoch)));
        }
    }

    /// Some cleaners have other work while the faults last, so that the replicas differ widely.
    private boolean isBusy(SimulatedNode node) {
        return !cluster.network().isCalm()
                && cluster.chance("cleaner " + node.id()).percent(25);
    }

    private void compact(Replica replica) {
        Partition partition = replica.partition();
        long dueOffset = partition.compaction().dueEndOffset();
        if (dueOffset == 0) return;
        var wanted = Deletion.of(Deleter.COMPACTION, partition.view().startOffset(), dueOffset);

        var _ = replica.running()
                .registry()
                .holds()
                .clear(partition, wanted)
                .thenAccept(keptOffset -> cleaner.onLane(replica, () -> cleaner.compact(replica, keptOffset)));
    }

    @Override
    public void settle() {
        // A queue holds compaction back while it waits for a dead letter's write.
        Supplier<Optional<?>> dirty =
                () -> cluster.replicas().filter(this::isDirty).findFirst();
        long limitMs = cluster.has(Feature.QUEUE) ? SimulatedQueue.MAX_STALL_MS : Cluster.PATIENCE_MS;
        cluster.await("P3: compaction does not catch up", dirty, limitMs, () -> 0);
    }

    /// Whether most of the sealed bytes are not compacted, which is far more than the settings allow.
    private boolean isDirty(Replica replica) {
        LogView log = replica.partition().view().log();
        // An unclean election can lose a marker, and compaction stops at that transaction.
        if (cluster.oracle().isUnclean(replica.partitionIndex())
                && replica.partition().view().lastStableOffset() < log.sealedEndOffset()) return false;
        long cleanOffset = Math.max(log.startOffset(), log.cleanEndOffset());
        if (!replica.partition().compaction().isEnabled() || cleanOffset >= log.sealedEndOffset()) return false;
        return 2 * (bytesFrom(log, cleanOffset) - bytesFrom(log, log.sealedEndOffset())) > log.sizeBytes();
    }

    private static long bytesFrom(LogView log, long offset) {
        return log.segmentsFrom(offset).stream()
                .mapToLong(SegmentInfo::sizeBytes)
                .sum();
    }
}
