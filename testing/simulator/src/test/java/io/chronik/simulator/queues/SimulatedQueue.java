package io.chronik.simulator.queues;

import io.chronik.api.request.ApiHandler;
import io.chronik.queues.partition.QueueSettings;
import io.chronik.simulator.Activity;
import io.chronik.simulator.ClientApis;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Feature;
import io.chronik.simulator.client.Producers;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.queues.model.QueueOracle;
import io.chronik.simulator.queues.model.RuleHistory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.server.share.SharePartitionKey;

/// One share group that consumes all data partitions of a cluster. If its [GroupPlan] has no members, the partitions'
/// state is created directly, and every consumer may fetch all of them.
public final class SimulatedQueue implements Activity {
    /// The longest timeout is that of a dead letter's write.
    public static final int MAX_STALL_MS = 25_000;

    static final String GROUP = "workers";

    private static final int INITIALIZE_AGAIN_MS = 100;

    /// What a seed adds to the cluster's faults.
    ///
    /// @param clockSkewMs how far the wall clock of a process can be ahead
    /// @param closeConnectionsMs the period at which a node closes its client connections; 0 means never
    record Conditions(long clockSkewMs, int writeFailurePercent, int closeConnectionsMs, QueueSettings.Limits limits) {
        static Conditions any(SeededRandom chance) {
            return new Conditions(
                    chance.percent(70) ? 0 : chance.between(1, 150),
                    chance.percent(65) ? 0 : (int) chance.between(1, 15),
                    chance.percent(50) ? 0 : (int) chance.between(30, 400),
                    chance.percent(80)
                            ? QueueSettings.Limits.DEFAULTS
                            : new QueueSettings.Limits((int) chance.between(2, 12), (int) chance.between(1, 4), true));
        }
    }

    private final Cluster cluster;

    private final SeededRandom chance;
    private final GroupPlan plan;
    private final Conditions conditions;
    private final RuleHistory rules;
    private final QueueOracle oracle;
    private final QueueOperator operator;
    private final ShareMembers members;
    private final GroupOperator groupOperator;
    private final SharedQuota quota;
    private final SimulatedRedrives redrives;
    private final Map<Integer, QueueProcess> processes = new HashMap<>();
    private final List<SimulatedShareConsumer> consumers = new ArrayList<>();
    private final long[] lastReceivedOffsets;
    private int initializedCount;

    public SimulatedQueue(Cluster cluster) {
        this.cluster = cluster;
        // With tiers, long enough for a job to be uploaded and to leave the disk before it is due.
        int maxDelayMs = cluster.has(Feature.TIERS) ? 3_500 : 1_200;
        this.chance = cluster.chance("queue");
        this.conditions = Conditions.any(chance);
        this.plan = GroupPlan.of(cluster.scenario());
        // Only a group that starts at the end can tell an added partition from the others.
        this.rules = new RuleHistory(cluster.chance("group settings"), plan.addsPartition() ? 50 : 15);
        this.oracle = new QueueOracle(cluster, rules, conditions.clockSkewMs);
        this.operator = new QueueOperator(cluster, cluster.chance("queue operator"), rules);
        this.members = new ShareMembers(cluster, oracle);
        this.groupOperator = new GroupOperator(cluster, plan, members, oracle);
        this.quota = new SharedQuota(cluster);
        this.redrives = new SimulatedRedrives(cluster, oracle.redrives());
        this.lastReceivedOffsets = new long[cluster.topics().dataCount()];
        cluster.addReplicaListener(oracle::afterEvent);
        cluster.oracle().addListener(oracle::onCommitted);
        cluster.use(
                new QueueWorkload(cluster.time(), cluster.chance("records"), oracle::backlog, maxDelayMs),
                this::install);
    }

    private Map<ApiKeys, ApiHandler> install(ClientApis.Context node) {
        QueueProcess process =
                new QueueProcess(this, node, new SeededRandom(chance.random().nextLong(), "process"));
        processes.put(node.nodeId(), process);
        return process.reads();
    }

    @Override
    public void start() {
        cluster.trace(
                "%s, %s, from the latest offset: %s, %s", plan, conditions, rules.startsAtLatest(), rules.versions());
        operator.start();
        redrives.start(plan);
        if (conditions.closeConnectionsMs > 0)
            cluster.every(
                    conditions.closeConnectionsMs,
                    chance,
                    () -> anyProcess().ifPresent(process -> process.process().run(process::closeConnections)));
        if (plan.hasMembers()) {
            startConsumers();
            groupOperator.start();
        } else {
            initialize();
        }
    }

    /// One partition after the other, through any node, as often as it takes. Then the consumers start.
    private void initialize() {
        int partition = initializedCount;
        if (partition == cluster.topics().dataCount()) {
            oracle.onGroupCreated();
            startConsumers();
            return;
        }
        SharePartitionKey key = SharePartitionKey.getInstance(
                GROUP, cluster.topics().id(partition).topicId(), 0);
        anyProcess()
                .ifPresent(process -> process.process().run(() -> {
                    var _ = process.states()
                            .create(key, 1, -1)
                            .thenRun(() -> cluster.time().afterUs(0, () -> {
                                if (initializedCount != partition) return;
                                initializedCount++;
                                initialize();
                            }));
                }));
        cluster.time().afterMs(INITIALIZE_AGAIN_MS, () -> {
            if (initializedCount == partition) initialize();
        });
    }

    private void startConsumers() {
        int partitionCount = cluster.topics().dataCount();
        long count = chance.between(partitionCount, 4);
        for (int id = 0; id < count; id++) {
            consumers.add(new SimulatedShareConsumer(id, id % partitionCount, this, cluster.chance("consumer " + id)));
        }
        consumers.forEach(SimulatedShareConsumer::start);
    }

    @Override
    public void settle() {
        new Producers(cluster).settle();
        cluster.transactions().settle();
        if (plan.hasMembers()) awaitWorkers();
        cluster.await("Q11: the queue stalls", oracle::anyUnfinished, MAX_STALL_MS, oracle::finishedCount);
        redrives.settle();
        consumers.forEach(SimulatedShareConsumer::stop);
        members.pause();
        cluster.awaitThat("Q10: the state topic is not pruned", oracle::isStateTopicPruned);
        cluster.reached().addAll(oracle.atEnd());
    }

    private void awaitWorkers() {
        cluster.await(
                "Q11: the group's operator waits",
                () -> Optional.of(plan).filter(_ -> groupOperator.isBusy()),
                MAX_STALL_MS,
                () -> 0);
        cluster.await("Q19: a member lacks partitions", members::anyLackingPartition, MAX_STALL_MS, () -> 0);
    }

    Membership join(String memberId) {
        return plan.hasMembers()
                ? members.join(memberId)
                : new Membership.Fixed(
                        IntStream.range(0, cluster.topics().dataCount()).boxed().toList());
    }

    private Optional<QueueProcess> anyProcess() {
        return process(chance.pick(cluster.nodes()).id());
    }

    Optional<QueueProcess> process(int node) {
        return Optional.ofNullable(processes.get(node))
                .filter(process -> process.process().isAlive());
    }

    void onReceived(int partition, long offset) {
        lastReceivedOffsets[partition] = offset;
    }

    /// By any consumer.
    long lastReceivedOffset(int partition) {
        return lastReceivedOffsets[partition];
    }

    public QueueOracle oracle() {
        return oracle;
    }

    Cluster cluster() {
        return cluster;
    }

    GroupPlan plan() {
        return plan;
    }

    SharedQuota quota() {
        return quota;
    }

    SimulatedRedrives redrives() {
        return redrives;
    }

    Conditions conditions() {
        return conditions;
    }

    RuleHistory rules() {
        return rules;
    }
}
