package io.chronik.metadata.controller.recovery;

import io.chronik.base.Invariant;
import io.chronik.metadata.BalancingCommand;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.Rebalance;
import io.chronik.metadata.RecoveryCommand;
import io.chronik.metadata.TierCommand;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.TrashCommand;
import io.chronik.metadata.controller.balancing.BalancingTriggers;
import io.chronik.metadata.controller.configs.ConfigAlteration;
import io.chronik.metadata.controller.partitions.Reassignments;
import io.chronik.metadata.controller.recovery.RecoveredPartition.Status;
import io.chronik.metadata.tier.RemoteLog;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;

/// Plans the metadata of a cluster that consists only of the survivors of a lost majority.
///
/// Each partition keeps its surviving replicas, and the one with the newest log becomes the only ISR member. Because
/// `min.insync.replicas` is capped at the number of replicas, the cluster accepts acks=all writes at once.
///
/// The lost nodes may have gone on without the survivors for a while, and clients remember what they saw. Every
/// counter that must not repeat therefore skips far ahead.
public final class RecoveryPlanner {
    /// The jump for leader epochs, partition epochs, and the epoch of the metadata quorum.
    public static final int EPOCH_SKIP = 10_000;
    /// The jump for the metadata offset, from which node epochs are taken.
    public static final long OFFSET_SKIP = 100_000_000;

    public static final long PRODUCER_ID_SKIP = 1_000_000_000;

    private static final Comparator<Survivor.Log> NEWEST_LAST = Comparator.comparingInt(Survivor.Log::lastEpoch)
            .thenComparingLong(Survivor.Log::endOffset)
            .thenComparing(log -> !log.damaged());

    /// The settings of a node that must not pass to an empty node with the same id.
    private static final List<String> OF_THE_DISK = List.of("chronik.tls.certificate", ConfigAlteration.DRAIN);

    /// @param generation the number of this recovery, starting at 1
    /// @param maxReplicationFactor topics regrow to their former replication factor, or to this one if it is lower
    /// @param usesBackup whether a partition continues from its backup if that has more than the survivors
    public record Options(int generation, long nowMs, int maxReplicationFactor, boolean usesBackup) {
        public Options(int generation, long nowMs, int maxReplicationFactor) {
            this(generation, nowMs, maxReplicationFactor, true);
        }
    }

    private final ClusterImage before;
    private final Map<Integer, Survivor> survivors = new TreeMap<>();
    private final Options options;
    private final StoredCopies copies;
    private final List<RecoveredPartition> partitions = new ArrayList<>();
    private ClusterImage image;

    private RecoveryPlanner(ClusterImage before, List<Survivor> survivors, Options options) {
        this.before = before;
        this.image = before;
        this.options = options;
        this.copies = new StoredCopies(before, options.usesBackup());
        survivors.forEach(survivor -> this.survivors.put(survivor.nodeId(), survivor));
    }

    /// `newest` is the most recent metadata that any survivor has.
    public static RecoveryPlan plan(ClusterImage newest, List<Survivor> survivors, Options options) {
        Invariant.check(!survivors.isEmpty(), "a recovery needs a survivor");
        return new RecoveryPlanner(newest, survivors, options).plan();
    }

    private RecoveryPlan plan() {
        long index = before.appliedIndex() + OFFSET_SKIP;
        List<Integer> lost = before.nodes().keySet().stream()
                .filter(id -> !survivors.containsKey(id))
                .sorted()
                .toList();
        if (MetadataVersions.finalized(before) < MetadataVersions.CLUSTER_RECOVERY) {
            apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.CLUSTER_RECOVERY));
            BalancingTriggers.onUpgrade(before, MetadataVersions.CLUSTER_RECOVERY)
                    .forEach(this::apply);
        }
        cancelBalancing();
        apply(new RecoveryCommand.RecordRecovery(options.generation(), options.nowMs(), lost));
        apply(new Command.AllocateProducerIds(-1, -1, before.nextProducerId() + PRODUCER_ID_SKIP));
        survivors.values().forEach(survivor -> register(survivor, index));
        new TreeMap<>(before.topicsByName()).values().forEach(this::recover);
        copies.origins(partitions, options.nowMs()).forEach(this::apply);
        lost.forEach(this::remove);
        return new RecoveryPlan(image.at(index), partitions);
    }

    /// The balancer's work names lost nodes. The regrowth takes over the replication factors that were being changed.
    private void cancelBalancing() {
        apply(new BalancingCommand.SetRebalance(Rebalance.IDLE));
        before.balancing().replicationFactors().keySet().forEach(id -> apply(new BalancingCommand.EndResize(id)));
    }

    /// Registers the node with the id of the directory that was inspected, so that the node's own registration keeps it
    /// in its ISRs.
    private void register(Survivor survivor, long epoch) {
        Optional<NodeImage> known = before.node(survivor.nodeId());
        if (known.filter(node -> node.directoryId().equals(survivor.directoryId()))
                .isEmpty()) TrashCommand.onDataLost(image, survivor.nodeId()).forEach(this::apply);
        apply(new Command.AddNode(new NodeImage(
                survivor.nodeId(),
                epoch,
                survivor.directoryId(),
                Uuid.ZERO_UUID,
                known.map(NodeImage::endpoints).orElse(List.of()),
                known.map(NodeImage::rack).orElse(null),
                NodeImage.State.FENCED,
                false,
                0,
                MetadataVersions.OF_THIS_RELEASE.supported())));
        removeSettings(survivor.nodeId(), List.of(ConfigAlteration.DRAIN));
    }

    private void remove(int nodeId) {
        removeSettings(nodeId, OF_THE_DISK);
        TrashCommand.onDataLost(image, nodeId).forEach(this::apply);
        apply(new Command.RemoveNode(nodeId, before.node(nodeId).orElseThrow().epoch()));
    }

    private void removeSettings(int nodeId, List<String> names) {
        ConfigResource node = new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(nodeId));
        apply(new Command.SetConfig(node, new TreeMap<>(), names));
    }

    private void recover(TopicImage topic) {
        // A topic that is still regrowing from an earlier recovery keeps that target.
        int factor = before.recovery().replicationFactors().getOrDefault(topic.id(), 1);
        int fewestLeft = Integer.MAX_VALUE;
        for (int index = 0; index < topic.partitions().size(); index++) {
            PartitionImage state = topic.partitions().get(index);
            RecoveredPartition recovered = recover(new TopicIdPartition(topic.id(), index, topic.name()), state);
            partitions.add(recovered);
            apply(new Command.AssignPartition(topic.id(), index, recovered.after()));
            factor = Math.max(factor, Reassignments.target(state).size());
            fewestLeft = Math.min(fewestLeft, recovered.after().replicas().size());
        }
        factor = before.balancing().replicationFactors().getOrDefault(topic.id(), factor);
        factor = Math.min(factor, options.maxReplicationFactor());
        apply(
                fewestLeft < factor
                        ? new RecoveryCommand.BeginRegrowth(topic.id(), factor)
                        : new RecoveryCommand.EndRegrowth(topic.id()));
    }

    private RecoveredPartition recover(TopicIdPartition id, PartitionImage state) {
        List<Survivor> holders = holders(id, state);
        Survivor best = holders.stream()
                .max(Comparator.<Survivor>comparingInt(survivor -> epochOf(survivor, id, state))
                        .thenComparing(survivor -> survivor.log(id), NEWEST_LAST))
                .orElseGet(() -> List.copyOf(survivors.values()).get(partitions.size() % survivors.size()));
        Survivor.Log log = best.log(id);
        List<Integer> replicas = Stream.concat(
                        holders.stream().filter(holder -> state.replicas().contains(holder.nodeId())), Stream.of(best))
                .map(Survivor::nodeId)
                .distinct()
                .toList();
        int leaderEpoch = Math.max(state.leaderEpoch(), log.lastEpoch()) + EPOCH_SKIP;
        List<Integer> isr = List.of(best.nodeId());
        // As after an unclean election, the other survivors may truncate what they took to be committed.
        int uncleanEpoch = leaderEpoch;
        PartitionImage after = new PartitionImage(
                replicas,
                List.of(),
                List.of(),
                isr,
                PartitionImage.NO_LEADER,
                leaderEpoch,
                state.partitionEpoch() + EPOCH_SKIP,
                uncleanEpoch);
        RemoteLog copy = copies.insteadOf(id, log).orElse(null);
        if (copy == null)
            return new RecoveredPartition(id, status(id, state, holders, log), state, after, best.nodeId(), log);
        apply(new TierCommand.SetRemoteLog(id.topicId(), id.partition(), copy));
        var stored = new Survivor.Log(copy.startOffset(), copy.endOffset(), copy.lastEpoch(), false, List.of());
        return new RecoveredPartition(id, Status.FROM_STORE, state, after, best.nodeId(), stored);
    }

    /// A leader commits the records of earlier epochs without writing any of its own. So a log that ends in the same
    /// epoch as an in-sync one counts as current, and wins over the uncommitted records of a leader in between.
    private int epochOf(Survivor survivor, TopicIdPartition id, PartitionImage state) {
        int lastEpoch = survivor.log(id).lastEpoch();
        boolean isCurrent = lastEpoch >= 0
                && holders(id, state).stream()
                        .filter(holder -> state.isr().contains(holder.nodeId()) && isRegisteredDisk(holder))
                        .map(holder -> holder.log(id))
                        .anyMatch(log -> !log.damaged() && log.lastEpoch() == lastEpoch);
        return isCurrent ? Math.max(lastEpoch, state.leaderEpoch()) : lastEpoch;
    }

    /// The surviving replicas in order of preference, and then the survivors that have the partition's files although
    /// it was moved away from them.
    private List<Survivor> holders(TopicIdPartition id, PartitionImage state) {
        Stream<Survivor> assigned =
                state.replicas().stream().filter(survivors::containsKey).map(survivors::get);
        Stream<Survivor> former = survivors.values().stream()
                .filter(survivor -> !state.replicas().contains(survivor.nodeId()))
                .filter(survivor -> survivor.log(id).endOffset() > 0);
        return Stream.concat(assigned, former).toList();
    }

    private Status status(TopicIdPartition id, PartitionImage state, List<Survivor> holders, Survivor.Log best) {
        if (holders.isEmpty()) return Status.NO_REPLICA;
        if (best.damaged()) return Status.DAMAGED;
        boolean inSync = holders.stream()
                .filter(holder -> isRegisteredDisk(holder) && !holder.log(id).damaged())
                .anyMatch(holder -> state.isCandidate(holder.nodeId()));
        return inSync ? Status.IN_SYNC : Status.BEHIND;
    }

    /// What the metadata says about a node is true only of the disk that it registered with.
    private boolean isRegisteredDisk(Survivor survivor) {
        return before.node(survivor.nodeId())
                .filter(node -> node.directoryId().equals(survivor.directoryId()))
                .isPresent();
    }

    private void apply(Command command) {
        image = image.apply(command);
    }
}
