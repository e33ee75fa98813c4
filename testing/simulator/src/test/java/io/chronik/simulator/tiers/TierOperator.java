package io.chronik.simulator.tiers;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.config.TieringConfig;
import io.chronik.partitions.PartitionMaintenance;
import io.chronik.replication.Partition;
import io.chronik.replication.ReplicaRetention.DeleteRecordsResult;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Feature;
import io.chronik.simulator.Replica;
import io.chronik.simulator.SimulatedNode;
import io.chronik.simulator.client.Operator;
import io.chronik.simulator.environment.SeededRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigResource;

/// Switches tiering on and off, moves a partition, changes its leader, deletes records, and fills the disks.
public final class TierOperator {

    private final Cluster cluster;
    private final SeededRandom chance;
    private final SimulatedTiers tiers;
    private final Operator operator;
    private long copiedOffset;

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
            // Some topics are only backed up.
            if (cluster.has(Feature.BACKUPS) && chance.percent(50)) continue;
            long firstMs = chance.percent(50) ? 0 : chance.between(0, 900);
            keep(index, true, firstMs, chance.percent(30));
        }
        if (chance.percent(40)) cluster.every(chance.between(50, 400), chance, this::pressDisk);
        SeededRandom ofElections = cluster.chance("elections during a backlog");
        if (cluster.has(Feature.POLICY_CHANGES) && ofElections.percent(80))
            cluster.addCommitListener(_ -> electDuringBacklog(ofElections));
    }

    /// A backlog is uploaded within milliseconds, so that other elections seldom find the copy's end in old records.
    private void electDuringBacklog(SeededRandom ofElections) {
        long before = copiedOffset;
        copiedOffset = tiers.model(0).copy().log().endOffset();
        boolean isOld = cluster.replicas(0).stream()
                .anyMatch(replica ->
                        copiedOffset < replica.partition().view().log().cleanEndOffset());
        if (copiedOffset <= before || !isOld || cluster.state(0).moving()) return;
        List<Integer> replicas = new ArrayList<>(cluster.state(0).replicas());
        Collections.swap(replicas, 0, ofElections.below(replicas.size()));
        cluster.time().afterUs(0, () -> operator.reassign(0, replicas));
        cluster.time().afterMs(2, () -> operator.electPreferred(0));
    }

    /// A decision can be lost, so it is repeated until it is committed.
    private void keep(int index, boolean enabled, long delayMs, boolean changes) {
        String topic = cluster.topics().name(index);
        cluster.time().afterMs(delayMs, () -> {
            if (cluster.network().isCalm()) return;
            if (isEnabled(cluster.image(), topic) != enabled) {
                operator.decide(image ->
                        image.topic(topic).isEmpty() || cluster.topics().isCompacted(image, index)
                                ? List.of()
                                : List.of(set(topic, enabled)));
                keep(index, enabled, 20, changes);
            } else if (changes) keep(index, !enabled, chance.between(1, enabled ? 1_200 : 300), true);
        });
    }

    private static Command set(String topic, boolean enabled) {
        Map<String, String> configs =
                Map.of(TieringConfig.ENABLE, Boolean.toString(enabled), TieringConfig.DELETE_ON_DISABLE, "true");
        return new Command.SetConfig(resource(topic), new TreeMap<>(configs), List.of());
    }

    /// A node that copies only the tail becomes the preferred leader, and leads once the old one is removed.
    void moveToNewLeader() {
        PartitionImage state = cluster.state(0);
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
        SimulatedNode node = chance.pick(cluster.nodes());
        int usedPercent = (int) chance.between(60, 90);
        if (node.isUp()) tiers.processOf(node).setDiskPercent(usedPercent);
    }

    /// As the DeleteRecords handler does. It keeps what producers may retry, as the cluster's own fault does.
    public void deleteRecords() {
        int index = chance.below(cluster.topics().dataCount());
        long needed = cluster.oracle().neededByProducers(index);
        long offset = chance.between(0, Math.min(needed, cluster.oracle().committedEndOffset(index)));
        for (Replica replica : cluster.replicas(index))
            replica.partition().lane().execute(() -> deleteRecords(replica, offset));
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
}
