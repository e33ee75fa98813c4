package io.chronik.queues;

import io.chronik.api.FindingKind;
import io.chronik.api.extension.Extensions;
import io.chronik.api.metrics.MetricFamilies;
import io.chronik.api.records.HoldSource;
import io.chronik.base.Lazy;
import io.chronik.base.MemoryKind;
import io.chronik.base.Tags;
import io.chronik.host.config.TopicSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.net.peer.PeerConnection;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.partitions.LeadershipListener;
import io.chronik.queues.deadletter.DeadLetterResumption;
import io.chronik.queues.deadletter.DeadLetters;
import io.chronik.queues.deadletter.KeptReads;
import io.chronik.queues.deadletter.NodeDestinations;
import io.chronik.queues.deadletter.PeerTopicClient;
import io.chronik.queues.partition.DeadLetterRange.Cause;
import io.chronik.queues.redrive.Redrives;
import io.chronik.queues.retention.QueueHolds;
import io.chronik.queues.retention.QueueUses;
import io.chronik.queues.state.Redriven;
import io.chronik.queues.state.StateStore;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.replication.holds.Deletion;
import io.chronik.replication.holds.Hold;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.feature.CostSource;
import io.chronik.server.feature.NodeContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.server.share.SharePartitionKey;
import org.jspecify.annotations.Nullable;

/// Plugs dead letters, redrive and the retention of queues into a node. Every node loads this class; each of the
/// three is built on first use. Thread-safe.
final class DeadLetterService implements HoldSource, CostSource, Redriven {
    final Lazy<DeadLetters> deadLetters = new Lazy<>(this::newDeadLetters);
    final Lazy<KeptReads> reads =
            new Lazy<>(() -> new KeptReads(cluster().memory().pool(MemoryKind.QUEUES)));
    final Lazy<Redrives> redrives = new Lazy<>(() -> new Redrives(cluster(), deadLetters.get(), reads.get()));
    private final Lazy<QueueHolds> retention = new Lazy<>(this::newHolds);
    private volatile @Nullable Supplier<StateStore> states;

    private volatile @Nullable ClusterContext cluster;
    private volatile QueueUses uses = QueueUses.NONE;

    void configure(NodeContext node) {
        node.metrics().register(this::collect);
        node.health().add(FindingKind.QUEUE, this::findings);
    }

    void install(ClusterContext installed, Supplier<StateStore> store) {
        states = store;
        cluster = installed;
        Extensions.serve(installed, Tags.REDRIVE, () -> redrives.get().service());
        Extensions.servePeers(
                installed.apis(), Tags.PEER_REDRIVE, request -> redrives.get().onPeerRequest(request));
        installed.replicas().holds().register(this);
        installed.costSources().add(this);
        installed.metadata().addListener(_ -> installed.replicas().space().keepForDeadLetters(uses().hasDeadLetters()));
    }

    /// Call it in the install phase.
    void resumeWith(DeadLetterResumption.Loader loader) {
        Lazy<DeadLetterResumption> resumption = new Lazy<>(() -> new DeadLetterResumption(
                Objects.requireNonNull(states).get(),
                loader,
                cluster().node().lanes().lane("dead letters")));
        cluster().replicas().addLeadershipListener(new LeadershipListener() {
            @Override
            public void onLeading(ReadOnlyReplica partition, int leaderEpoch) {
                Set<String> groups = uses().deadLetterGroups();
                var stateTopic = cluster().metadata().image().topic(Topic.SHARE_GROUP_STATE_TOPIC_NAME);
                if (!groups.isEmpty() && stateTopic.isPresent())
                    resumption.get().onLeading(partition.id(), groups);
            }

            @Override
            public void onNotLeading(ReadOnlyReplica partition, int leaderEpoch) {}
        });
    }

    private ClusterContext cluster() {
        return Objects.requireNonNull(cluster);
    }

    private DeadLetters newDeadLetters() {
        ClusterContext node = cluster();
        return new DeadLetters(
                new NodeDestinations(
                        node.metadata()::image,
                        node.nodeId(),
                        node.node().config().settings().set(),
                        node.security()::permissionsOf),
                new PeerTopicClient(
                        node.metadata(), this::connection, node.node().lanes().diskReaders()),
                this::maxBatchBytes,
                node.memory().pool(MemoryKind.QUEUES),
                node.node().clock(),
                node.node().lanes().lane("dead letters"));
    }

    private int maxBatchBytes(String topic) {
        ClusterContext node = cluster();
        return TopicSettings.logSettings(
                        node.metadata().image(), topic, node.node().config())
                .message()
                .maxBytes();
    }

    private QueueUses uses() {
        QueueUses current = uses.in(cluster().metadata().image());
        uses = current;
        return current;
    }

    private PeerConnection connection(int nodeId, PeerNetwork.Purpose purpose) {
        ClusterContext node = cluster();
        return nodeId == node.nodeId()
                ? node.peers().to(node.client().own(), purpose)
                : node.peers().to(nodeId, purpose);
    }

    private QueueHolds newHolds() {
        ClusterContext node = cluster();
        return new QueueHolds(new QueueHolds.Ports(
                node.metadata()::image,
                this::uses,
                Objects.requireNonNull(states).get(),
                this::firstRedriven,
                node.node().clock(),
                node.node().lanes().lane("queue holds"),
                node.node().lanes().diskReaders()));
    }

    private CompletableFuture<ToLongFunction<TopicIdPartition>> firstRedriven() {
        return hasLedger() ? redrives.get().firstUnfinished() : CompletableFuture.completedFuture(_ -> Long.MAX_VALUE);
    }

    @Override
    public CompletableFuture<Map<SharePartitionKey, Long>> count(String groupId) {
        return hasLedger() ? redrives.get().count(groupId) : CompletableFuture.completedFuture(Map.of());
    }

    @Override
    public CompletableFuture<?> withdraw(SharePartitionKey key) {
        return hasLedger() ? redrives.get().withdraw(key) : CompletableFuture.completedFuture(key);
    }

    private boolean hasLedger() {
        return cluster().metadata().image().topic(InternalTopics.REDRIVE).isPresent();
    }

    private boolean mayHold(ReadOnlyReplica partition) {
        ClusterImage image = cluster().metadata().image();
        return !uses().isEmpty()
                || image.tiers().restores().isUnfinished()
                || image.awaitedGroups().containsKey(partition.id().topicId());
    }

    @Override
    public String name() {
        return QueueHolds.NAME;
    }

    @Override
    public CompletableFuture<List<Hold>> holds(ReadOnlyReplica partition, Deletion wanted) {
        return mayHold(partition) ? retention.get().holds(partition, wanted) : NOTHING_HELD;
    }

    @Override
    public Optional<Release> release(ConfigResource resource, Map<String, String> before, Map<String, String> after) {
        return uses().isEmpty() ? Optional.empty() : retention.get().release(resource, before, after);
    }

    @Override
    public CompletableFuture<List<TopicUser>> usersOf(Set<String> topics) {
        return CompletableFuture.completedFuture(uses().usersOf(topics));
    }

    @Override
    public CompletableFuture<List<Hold>> preview(ReadOnlyReplica partition, Deletion wanted) {
        return mayHold(partition) ? retention.get().preview(partition, wanted) : NOTHING_HELD;
    }

    @Override
    public boolean needsLocalLog() {
        return !uses().isEmpty() && retention.get().needsLocalLog();
    }

    @Override
    public CompletableFuture<Runnable> beforeRemoval(ReadOnlyReplica partition, long endOffset, Cause cause) {
        return mayHold(partition)
                ? retention.get().beforeRemoval(partition, endOffset, cause)
                : HoldSource.super.beforeRemoval(partition, endOffset, cause);
    }

    private List<String> findings() {
        List<String> findings = new ArrayList<>();
        deadLetters.ifBuilt().ifPresent(built -> findings.addAll(built.report().findings()));
        retention.ifBuilt().ifPresent(built -> findings.addAll(built.removed().findings()));
        return findings;
    }

    private void collect(MetricFamilies families) {
        var written =
                families.counter("chronik_share_dead_letters_written", "Dead letters that this node has written.");
        var stalled = families.gauge(
                "chronik_share_dead_letters_stalled", "Share partitions whose dead letters cannot be written.");
        var redriven = families.counter("chronik_share_redriven", "Dead letters that were redriven through this node.");
        var lost = families.counter(
                "chronik_share_redriven_lost", "Redriven records that were deleted before their group received them.");
        var removed = families.counter(
                "chronik_share_delayed_removed", "Delayed records that were removed before they were due.", "cause");
        written.add(countOf(deadLetters, built -> built.report().writtenCount()));
        stalled.add(countOf(deadLetters, built -> built.report().stalledCount()));
        redriven.add(countOf(deadLetters, built -> built.report().redrivenCount()));
        lost.add(countOf(deadLetters, built -> built.report().lostCount()));
        for (Cause cause : Cause.values()) {
            long count = countOf(retention, built -> built.removed().count(cause));
            removed.add(count, cause.name().toLowerCase(Locale.ROOT));
        }
    }

    private static <T> long countOf(Lazy<T> part, Function<T, Long> count) {
        return part.ifBuilt().map(count).orElse(0L);
    }
}
