package io.chronik.simulator.tiers;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.config.TieringConfig;
import io.chronik.partitions.PartitionMaintenance;
import io.chronik.replication.Partition;
import io.chronik.replication.ReplicaRetention.DeleteRecordsResult;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Replica;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.client.Operator;
import io.chronik.simulator.client.SimulatedClient;
import io.chronik.simulator.environment.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.config.ConfigResource;

/// Switches tiering on and off, moves a partition, deletes records, and fills the disks.
public final class TierOperator {

    private final Cluster cluster;
    private final SeededRandom chance;
    private final SimulatedTiers tiers;
    private final Operator operator;

    TierOperator(Cluster cluster, SeededRandom chance, SimulatedTiers tiers) {
        this.cluster = cluster;
        this.chance = chance;
        this.tiers = tiers;
        this.operator = new Operator(cluster);
    }

    static boolean isEnabled(ClusterImage image, String topic) {
        return TieringConfig.isEnabled(image.configOf(resource(topic)));
    }

    private static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }

    void start() {
        for (int index = 0; index < cluster.topics().dataCount(); index++) {
            long firstMs = chance.percent(50) ? 0 : chance.between(0, 900);
            keep(cluster.topics().name(index), true, firstMs, chance.percent(30));
        }
        if (chance.percent(40)) every((int) chance.between(50, 400), this::pressDisk);
    }

    /// A decision can be lost, so it is repeated until it is committed.
    private void keep(String topic, boolean enabled, long delayMs, boolean changes) {
        cluster.time().afterMs(delayMs, () -> {
            if (cluster.network().isCalm()) return;
            if (isEnabled(cluster.image(), topic) != enabled) {
                operator.decide(image -> image.topic(topic).isEmpty() ? List.of() : List.of(set(topic, enabled)));
                keep(topic, enabled, 20, changes);
            } else if (changes) keep(topic, !enabled, chance.between(1, enabled ? 1_200 : 300), true);
        });
    }

    private static Command set(String topic, boolean enabled) {
        Map<String, String> configs =
                Map.of(TieringConfig.ENABLE, Boolean.toString(enabled), TieringConfig.DELETE_ON_DISABLE, "true");
        return new Command.SetConfig(resource(topic), new TreeMap<>(configs), List.of());
    }

    private void every(int periodMs, Runnable action) {
        cluster.time().afterMs(chance.between(1, 2L * periodMs), () -> {
            if (cluster.network().isCalm()) return;
            action.run();
            every(periodMs, action);
        });
    }

    /// A node that copies only the tail becomes the preferred leader, and leads once the old one is removed.
    void moveToNewLeader() {
        PartitionImage state = cluster.topics().partition(cluster.image(), 0);
        List<Integer> replicas = new ArrayList<>(state.replicas());
        for (SimulatedNode node : cluster.nodes()) {
            if (state.moving() || !state.hasLeader() || replicas.contains(node.id())) continue;
            replicas.removeIf(replica -> replica == state.leader());
            replicas.addFirst(node.id());
            operator.reassign(0, replicas);
            return;
        }
    }

    private void pressDisk() {
        tiers.processOf(chance.pick(cluster.nodes())).setDiskPercent((int) chance.between(60, 100));
    }

    /// As the DeleteRecords handler does. It keeps what producers may retry, as the cluster's own fault does.
    public void deleteRecords() {
        int index = chance.below(cluster.topics().dataCount());
        long needed = cluster.oracle().neededByTransactions(index);
        for (SimulatedClient client : cluster.clients()) needed = Math.min(needed, client.needsFrom(index));
        long offset = chance.between(0, Math.min(needed, cluster.oracle().committedEndOffset(index)));
        for (SimulatedNode node : cluster.nodes()) onLane(node, index, replica -> deleteRecords(replica, offset));
    }

    private void deleteRecords(Replica replica, long offset) {
        Partition partition = replica.partition();
        int index = replica.partitionIndex();
        if (!partition.view().leading() || offset > partition.view().highWatermark()) return;
        cluster.trace("%s: DeleteRecords below %d", replica, offset);
        tiers.model(index).release(offset);
        if (!(partition.retention().deleteRecordsBefore(offset) instanceof DeleteRecordsResult.Tiered)) return;
        var _ = tiers.processOf(replica.node())
                .deleteRecords(partition.tiering(), offset)
                .thenAccept(startOffset -> {
                    cluster.time().failOn(() -> tiers.oracle().onRecordsDeleted(index, offset));
                    PartitionMaintenance.deleteOldSegments(partition, startOffset);
                });
    }

    private static void onLane(SimulatedNode node, int index, Consumer<Replica> action) {
        node.running()
                .flatMap(running -> running.replica(index))
                .ifPresent(replica -> replica.partition().lane().execute(() -> action.accept(replica)));
    }
}
