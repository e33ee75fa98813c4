package io.chronik.quorum.controller;

import io.chronik.base.Lane;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.nodes.NodeLifecycle;
import io.chronik.metadata.controller.nodes.VoterPromotion;
import io.chronik.metadata.controller.partitions.DrainPlan;
import io.chronik.metadata.controller.partitions.InternalTopicGrowth;
import io.chronik.metadata.controller.recovery.Regrowth;
import io.chronik.metadata.controller.security.DelegationTokens;
import io.chronik.quorum.MetadataLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The controller's periodic tasks for one term. They move replicas off draining nodes, wake the balancer, grow
/// internal topics, restore preferred leaders, add voters, remove expired delegation tokens, and record each node's
/// metadata index. Runs on the controller's lane.
final class ControllerTasks {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerTasks.class);
    private static final long DRAIN_MS = 1_000;
    private static final long GROWTH_MS = 5_000;
    private static final long REGROWTH_MS = 1_000;
    private static final long VOTERS_MS = 1_000;
    private static final long INDEXES_MS = 10_000;
    private static final long TOKENS_MS = 3_600_000;
    private static final int MAX_MOVES = 20;
    private static final int MAX_REGROWING = 100;

    private final Lane lane;
    private final NodeSupervision.Decisions decisions;
    private final Voters voters;
    private final BalancerTask balancer;
    private final PreferredLeaderTask preferredLeaders;
    private final List<Task> tasks = new ArrayList<>();
    private boolean ended;

    /// What is needed to add voters: the quorum, the target number of voters, and the listener between nodes.
    record Voters(MetadataLog raft, String clusterId, int wanted, String listener) {
        private static final int WANTED = 3;
        private static final String LISTENER = "CONTROLLER";

        static Voters of(MetadataLog raft, String clusterId, Map<String, String> settings) {
            String wanted = settings.get("chronik.metadata.voters");
            String listeners = settings.getOrDefault("controller.listener.names", LISTENER);
            return new Voters(
                    raft,
                    clusterId,
                    wanted == null ? WANTED : Integer.parseInt(wanted.trim()),
                    listeners.split(",", 2)[0].trim().toUpperCase(Locale.ROOT));
        }
    }

    private record Task(long everyMs, Function<ClusterImage, List<Command>> work) {}

    ControllerTasks(
            Lane lane,
            NodeSupervision.Decisions decisions,
            NodeLiveness liveness,
            ControllerSettings settings,
            ConfigCatalog catalog,
            Voters voters,
            BalancerTask balancer,
            PreferredLeaderTask preferredLeaders,
            LongSupplier expiryNowMs) {
        this.preferredLeaders = preferredLeaders;
        this.balancer = balancer;
        this.voters = voters;
        this.lane = lane;
        this.decisions = decisions;
        tasks.add(new Task(DRAIN_MS, this::moveReplicas));
        tasks.add(new Task(
                REGROWTH_MS,
                newest -> newest.recovery().generation() == 0 ? List.of() : Regrowth.next(newest, MAX_REGROWING)));
        for (String topic : InternalTopics.NAMES) {
            int replicationFactor =
                    InternalTopics.define(topic, settings.brokerProperties()).replicationFactor();
            tasks.add(new Task(
                    GROWTH_MS, newest -> InternalTopicGrowth.next(newest, topic, replicationFactor, MAX_MOVES)));
        }
        tasks.add(new Task(
                INDEXES_MS, newest -> new NodeLifecycle(newest, settings, catalog).recordIndexes(liveness.indexes())));
        tasks.add(new Task(tokenSweepMs(settings), newest -> DelegationTokens.sweep(newest, expiryNowMs.getAsLong())));
    }

    private List<Command> moveReplicas(ClusterImage newest) {
        balancer.check(newest);
        return DrainPlan.next(newest, MAX_MOVES);
    }

    private static long tokenSweepMs(ControllerSettings settings) {
        String set = settings.brokerProperties().get("delegation.token.expiry.check.interval.ms");
        return set == null ? TOKENS_MS : Long.parseLong(set.trim());
    }

    void begin() {
        tasks.forEach(this::schedule);
        preferredLeaders.begin();
        scheduleVoterCheck();
    }

    void end() {
        ended = true;
        balancer.end();
        preferredLeaders.end();
    }

    /// The next run is scheduled when this one has completed, so a controller that cannot commit does not pile up
    /// proposals.
    private void schedule(Task task) {
        if (ended) return;
        lane.after(task.everyMs(), () -> {
            if (ended) return;
            var _ = decisions
                    .decide(newest -> new Decision<>(task.work().apply(newest), true))
                    .whenComplete((_, _) -> lane.execute(() -> schedule(task)));
        });
    }

    private void scheduleVoterCheck() {
        if (ended) return;
        lane.after(VOTERS_MS, () -> {
            if (ended) return;
            var _ = addVoter().whenComplete((_, _) -> lane.execute(this::scheduleVoterCheck));
        });
    }

    /// One at a time, because the quorum accepts no second voter change until the first is committed.
    private CompletableFuture<?> addVoter() {
        MetadataLog raft = voters.raft();
        boolean allVote = decisions.committed().nodes().keySet().stream()
                .allMatch(id -> raft.voterAddress(id).isPresent());
        if (allVote) return CompletableFuture.completedFuture(null);
        return raft.handle(voters.listener(), ApiKeys.DESCRIBE_QUORUM.latestVersion(), describeQuorum())
                .thenCompose(answer -> {
                    Optional<AddRaftVoterRequestData> next = next((DescribeQuorumResponseData) answer);
                    if (next.isEmpty()) return CompletableFuture.<@Nullable ApiMessage>completedFuture(null);
                    LOG.atInfo()
                            .addKeyValue("node", next.get().voterId())
                            .log("adding a node to the voters of the metadata quorum");
                    return raft.handle(voters.listener(), ApiKeys.ADD_RAFT_VOTER.latestVersion(), next.get());
                })
                .toCompletableFuture();
    }

    private static DescribeQuorumRequestData describeQuorum() {
        return new DescribeQuorumRequestData()
                .setTopics(List.of(new DescribeQuorumRequestData.TopicData()
                        .setTopicName(Topic.CLUSTER_METADATA_TOPIC_NAME)
                        .setPartitions(List.of(new DescribeQuorumRequestData.PartitionData().setPartitionIndex(0)))));
    }

    private Optional<AddRaftVoterRequestData> next(DescribeQuorumResponseData answer) {
        if (answer.errorCode() != 0 || answer.topics().isEmpty()) return Optional.empty();
        DescribeQuorumResponseData.PartitionData quorum =
                answer.topics().getFirst().partitions().getFirst();
        if (quorum.errorCode() != 0) return Optional.empty();
        return VoterPromotion.next(
                quorum, decisions.committed(), voters.wanted(), voters.listener(), voters.clusterId(), (int) VOTERS_MS);
    }
}
