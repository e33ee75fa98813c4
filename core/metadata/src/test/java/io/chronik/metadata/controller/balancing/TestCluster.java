package io.chronik.metadata.controller.balancing;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.Rebalance;
import io.chronik.metadata.Rebalance.PartitionKey;
import io.chronik.metadata.controller.Images;
import io.chronik.metadata.controller.partitions.AlterReassignments;
import io.chronik.metadata.controller.partitions.PartitionElections;
import io.chronik.metadata.controller.partitions.Reassignments;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// An image that a [Balancer] works on, in which new replicas catch up when the test says so.
final class TestCluster {
    static final long GIB = 1L << 30;

    final Map<Integer, DiskReport> disks = new HashMap<>();
    ClusterImage image = ClusterImage.EMPTY;
    private Balancer balancer = new Balancer(Images.SETTINGS, Images.CATALOG);
    private long nowMs;
    private int copyCount;

    TestCluster(int nodeCount) {
        this(nodeCount, MetadataVersions.OPERATIONS);
    }

    TestCluster(int nodeCount, short metadataVersion) {
        apply(new Command.SetFeature(MetadataVersions.FEATURE, metadataVersion));
        for (int id = 1; id <= nodeCount; id++) join(id, null);
    }

    void join(int id, @Nullable String rack) {
        List<Command> triggers = BalancingTriggers.onRegistration(image, id);
        apply(new Command.AddNode(Images.node(id, rack)));
        apply(triggers);
    }

    void topic(String name, int partitions, int replicationFactor) {
        image = Images.withTopic(image, name, partitions, replicationFactor);
    }

    void topic(String name, List<List<Integer>> replicas) {
        List<PartitionImage> partitions = replicas.stream()
                .map(nodes -> PartitionImage.fresh(nodes, nodes))
                .toList();
        apply(new Command.CreateTopic(name, new Uuid(image.topicsById().size(), 99), partitions, new TreeMap<>()));
    }

    void set(String name, String value) {
        apply(new Command.SetConfig(ClusterImage.ALL_NODES, new TreeMap<>(Map.of(name, value)), List.of()));
    }

    void fence(int node) {
        apply(new Command.FenceNode(node, node));
        apply(new PartitionElections(image, _ -> false).onFenced(node));
    }

    void unfence(int node) {
        apply(new Command.UnfenceNode(node, node));
    }

    /// As an operator does it.
    void reassign(PartitionKey key, List<Integer> replicas) {
        PartitionImage next =
                AlterReassignments.begin(image, state(key), replicas).orElseThrow();
        apply(new Command.AssignPartition(key.topicId(), key.partition(), next));
    }

    /// Each node has a disk of 100 GiB of its own, which holds `otherGib` besides the replicas.
    void reportDisks(ToLongFunction<PartitionKey> sizeBytes, IntUnaryOperator otherGib) {
        for (int node : image.nodes().keySet()) {
            Map<PartitionKey, Long> sizes = new HashMap<>();
            for (PartitionKey key : keys()) {
                if (state(key).replicas().contains(node)) sizes.put(key, sizeBytes.applyAsLong(key));
            }
            long usedBytes = otherGib.applyAsInt(node) * GIB
                    + sizes.values().stream().mapToLong(size -> size).sum();
            disks.put(node, DiskReport.of("disk " + node, 100 * GIB, 100 * GIB - usedBytes, sizes, sizes.size()));
        }
    }

    BalancingDecisions decisions() {
        return new BalancingDecisions(image, Images.SETTINGS, Images.CATALOG, disks);
    }

    void failOver() {
        balancer = new Balancer(Images.SETTINGS, Images.CATALOG);
    }

    /// A second passes, and the balancer takes a step.
    void step() {
        nowMs += 1_000;
        if (balancer.hasWork(image, disks, nowMs)) apply(balancer.next(image, disks, nowMs));
    }

    void stepUntilMoving() {
        for (int i = 0; i < 100 && moves().isEmpty(); i++) step();
        assertThat(moves()).isNotEmpty();
    }

    void run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            catchUp();
            step();
        }
    }

    /// Every replica on an active node joins the ISR, which completes reassignments.
    void catchUp() {
        for (PartitionKey key : keys()) {
            PartitionImage state = state(key);
            List<Integer> isr = state.replicas().stream().filter(this::isActive).toList();
            if (state.isr().containsAll(isr) || !state.hasLeader()) continue;
            apply(new Command.UpdateIsr(
                    key.topicId(), key.partition(), isr, state.leaderEpoch(), state.partitionEpoch() + 1));
            Reassignments.next(state(key), this::isActive).ifPresent(done -> {
                copyCount += state.adding().size();
                apply(new Command.AssignPartition(key.topicId(), key.partition(), done));
            });
        }
    }

    private boolean isActive(int node) {
        return image.node(node).orElseThrow().mayLead();
    }

    void apply(List<Command> commands) {
        commands.forEach(this::apply);
    }

    void apply(Command command) {
        image = image.apply(command);
    }

    /// Puts the partitions where `plan` wants them, at once.
    void carryOut(RebalancePlan plan) {
        for (Rebalance.Move move : plan.moves()) {
            int epoch = state(move.key()).partitionEpoch() + 1;
            apply(new Command.AssignPartition(
                    move.key().topicId(),
                    move.key().partition(),
                    new PartitionImage(move.to(), move.to(), move.to().getFirst(), epoch, epoch)));
        }
    }

    List<Rebalance.Move> moves() {
        return image.balancing().rebalance().moves();
    }

    /// The replicas that have been copied so far.
    int copyCount() {
        return copyCount;
    }

    List<PartitionKey> keys() {
        return new TreeMap<>(image.topicsByName())
                .values().stream()
                        .flatMap(topic -> IntStream.range(0, topic.partitions().size())
                                .mapToObj(index -> new PartitionKey(topic.id(), index)))
                        .toList();
    }

    PartitionImage state(PartitionKey key) {
        return key.in(image).orElseThrow();
    }

    /// In the order of the nodes' ids.
    List<Integer> replicaCounts() {
        return counts(PartitionImage::replicas);
    }

    List<Integer> leaderCounts() {
        return counts(state -> List.of(state.leader()));
    }

    private List<Integer> counts(Function<PartitionImage, List<Integer>> holders) {
        SortedMap<Integer, Integer> counts = new TreeMap<>();
        image.nodes().keySet().forEach(node -> counts.put(node, 0));
        for (PartitionKey key : keys()) holders.apply(state(key)).forEach(node -> counts.merge(node, 1, Integer::sum));
        return List.copyOf(counts.values());
    }

    static int spread(Collection<Integer> counts) {
        return Collections.max(counts) - Collections.min(counts);
    }
}
