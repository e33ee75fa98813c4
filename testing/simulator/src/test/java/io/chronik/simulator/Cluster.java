package io.chronik.simulator;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.replication.PartitionView;
import io.chronik.simulator.SimulatedTopics.OfCoordinator;
import io.chronik.simulator.client.SimulatedClient;
import io.chronik.simulator.client.SimulatedGroups;
import io.chronik.simulator.client.SimulatedTransactions;
import io.chronik.simulator.client.TransactionalId;
import io.chronik.simulator.client.Workload;
import io.chronik.simulator.environment.EventDigest;
import io.chronik.simulator.environment.Faults;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.environment.SimulatedNetwork;
import io.chronik.simulator.environment.SimulatedThreads;
import io.chronik.simulator.environment.VirtualTime;
import io.chronik.simulator.links.SimulatedLink;
import io.chronik.simulator.machine.BadMachine;
import io.chronik.simulator.oracle.BalancingOracle;
import io.chronik.simulator.oracle.Oracle;
import io.chronik.simulator.queues.GroupPlan;
import io.chronik.simulator.queues.QueueOperator;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A whole simulated cluster: 3 to 5 nodes, their metadata quorum, a network, clients, and the oracles that check
/// them.
public final class Cluster {
    private static final boolean TRACE = Boolean.getBoolean("sim.trace");

    /// Disks that are slow stay so after the faults, and a transaction waits for several of their syncs.
    public static final int PATIENCE_MS = 8_000;
    private static final int POLL_MS = 20;

    private final Scenario scenario;
    private final Set<Enum<?>> reached = new HashSet<>();

    private final VirtualTime time;
    private final String tracePrefix;
    private final SimulatedThreads threads = new SimulatedThreads();
    private final List<Activity> activities = new ArrayList<>();
    private final EventDigest digest = new EventDigest();
    private final Oracle oracle;
    private final Faults faults;
    private final BadMachine badMachine;
    private final SimulatedNetwork network;
    private final SimulatedTopics topics;
    private final SimulatedQuorum quorum;
    private final ControllerSettings controllerSettings;
    private final List<SimulatedNode> nodes = new ArrayList<>();
    private final List<SimulatedClient> clients = new ArrayList<>();
    private final SimulatedGroups groups;
    private final SimulatedTransactions transactions;
    private final Map<String, String> traced = new TreeMap<>();
    private final List<Consumer<ClusterImage>> commitListeners = new ArrayList<>();
    private final List<Consumer<Replica>> replicaListeners = new ArrayList<>();
    private Workload workload = Workload.PLAIN;
    private ClientApis.Extra extraApis = ClientApis.Extra.NONE;
    private @Nullable Runnable recordDeletion;
    private long agedMs;
    private long connections;
    private double runnablePerCpu;

    public Cluster(Scenario scenario) {
        this(scenario, null);
    }

    /// @param source a cluster whose topics this one mirrors, and whose time it shares
    public Cluster(Scenario scenario, @Nullable Cluster source) {
        this.scenario = scenario;
        this.time = source == null ? new VirtualTime() : source.time;
        this.tracePrefix = source == null ? "" : source.tracePrefix + "standby: ";
        long seed = scenario.seed();
        boolean mirror = has(Feature.LINK);
        boolean grows = has(Feature.GROWTH);
        boolean queue = has(Feature.QUEUE);
        GroupPlan plan = GroupPlan.of(scenario);
        SeededRandom chance = chance("cluster");
        this.badMachine = new BadMachine(this, seed);
        this.oracle = new Oracle(this, chance("oracle"));
        this.faults = scenario.faults();
        this.network = new SimulatedNetwork(time, chance("network"), faults);
        int nodeCount = (int) chance.between(grows || has(Feature.NEW_REPLICAS) ? 4 : 3, 5);
        SeededRandom ofGroups = scenario.chance(Feature.GROUPS);
        int offsetsCount = scenario.hasAny(Feature.GROUPS, Feature.MEMBERS) ? (int) ofGroups.between(1, 2) : 0;
        SeededRandom ofTransactions = scenario.chance(Feature.TRANSACTIONS);
        int stateCount = has(Feature.TRANSACTIONS) ? (int) ofTransactions.between(1, 2) : 0;
        if (stateCount > 0
                && offsetsCount == 0
                && !queue
                && (!has(Feature.TIERS) || has(Feature.BACKUPS))
                && ofTransactions.percent(60)) offsetsCount = 1;
        if (has(Feature.STANDBY) || plan.hasMembers()) offsetsCount = Math.max(1, offsetsCount);
        int extraTopics = (int) (grows ? chance.between(6, 10) : 0);
        boolean hasFewTopics = scenario.hasAny(Feature.QUEUE, Feature.TIERS, Feature.CALENDAR, Feature.COMPACTION)
                && (queue || !scenario.hasAny(Feature.BACKUPS, Feature.STANDBY));
        IntSupplier dataCount =
                () -> hasFewTopics ? (chance.percent(75) ? 1 : 2) : (int) chance.between(1, 3) + extraTopics;
        this.topics = new SimulatedTopics(
                chance,
                grows ? nodeCount - 1 : nodeCount,
                source == null ? dataCount : source.topics::dataCount,
                plan.addsPartition(),
                OfCoordinator.offsets(offsetsCount, ofGroups),
                OfCoordinator.transactions(stateCount, ofTransactions),
                queue ? OfCoordinator.queue(new SeededRandom(seed, "queue topics")) : List.of());
        if (queue) topics.bootstrap().addAll(QueueOperator.bootstrap());
        scenario.version()
                .ifPresent(version ->
                        topics.bootstrap().addFirst(new Command.SetFeature(MetadataVersions.FEATURE, version)));
        if (mirror) topics.mirrorFirst(source == null ? 1 : topics.dataCount());
        if (has(Feature.COMPACTION)) topics.compactFirst();
        this.controllerSettings = controllerSettings(faults, grows);
        this.quorum = new SimulatedQuorum(this, new SeededRandom(seed, "quorum"), topics.bootstrap());
        for (int id = 1; id <= nodeCount; id++)
            nodes.add(new SimulatedNode(id, this, new SeededRandom(seed, "node " + id)));
        int clientCount = (int) chance.between(plan.addsPartition() ? 2 : 1, 3);
        for (int id = 1; id <= clientCount; id++) {
            int partition = mirror ? SimulatedLink.PARTITION : chance.below(topics.dataCount());
            if (plan.addsPartition()) partition = id == 1 ? SimulatedTopics.ADDED : 0;
            clients.add(new SimulatedClient(id, partition, this, new SeededRandom(seed, "client " + id)));
        }
        this.groups = new SimulatedGroups(this, seed);
        if (has(Feature.GROUPS)) groups.addPlain(ofGroups);
        this.transactions = new SimulatedTransactions(this);
        if (stateCount > 0) transactions.add(seed, queue ? 1 : (int) ofTransactions.between(1, 3));
        for (TransactionalId id : transactions.ids()) if (id.hasGroup()) groups.addTransactional(id.committed());
    }

    private static ControllerSettings controllerSettings(Faults faults, boolean balances) {
        Map<String, String> properties = new TreeMap<>();
        properties.put("chronik.storage.url", "file:///simulated");
        properties.put("broker.session.timeout.ms", "300");
        properties.put("chronik.node.disconnect.grace.ms", Integer.toString(faults.disconnectGraceMs()));
        properties.put("controller.quorum.fetch.timeout.ms", "100");
        properties.put("auto.leader.rebalance.enable", Boolean.toString(faults.balancesLeaders()));
        properties.put("leader.imbalance.check.interval.seconds", "1");
        properties.put("chronik.balancer.enable", Boolean.toString(balances));
        properties.put("chronik.balancer.delay.ms", "0");
        properties.put("chronik.balancer.max.moves", Integer.toString(BalancingOracle.MAX_MOVES));
        return new ControllerSettings(1, 3, true, properties);
    }

    /// `commands` made `after` out of `before`, on a majority of disks.
    void onCommitted(ClusterImage before, ClusterImage after, List<byte[]> commands) {
        digest.add("metadata", time.nowUs(), after.appliedIndex());
        for (byte[] command : commands) {
            digest.add("command", command.length);
            if (TRACE) trace("committed %d: %s", after.appliedIndex(), new String(command, StandardCharsets.UTF_8));
        }
        oracle.onCommitted(before, after);
        for (Consumer<ClusterImage> listener : commitListeners) listener.accept(after);
    }

    /// `listener` gets each image at the moment that it is committed.
    public void addCommitListener(Consumer<ClusterImage> listener) {
        commitListeners.add(listener);
    }

    /// `listener` gets a replica after each event that has changed its view, once the [Oracle] has seen it.
    public void addReplicaListener(Consumer<Replica> listener) {
        replicaListeners.add(listener);
    }

    /// On a lane of a replica of `node`.
    void afterEvent(SimulatedNode node) {
        node.running().ifPresent(running -> running.forEachChanged(replica -> afterEvent(node, replica)));
    }

    private void afterEvent(SimulatedNode node, Replica replica) {
        PartitionView view = replica.partition().view();
        digest.add(
                "replica",
                time.nowUs(),
                node.id(),
                view.highWatermark(),
                view.log().endOffset(),
                view.log().durableEndOffset(),
                view.leaderEpoch());
        if (TRACE) traceChange(replica, view);
        oracle.afterEvent(replica);
        for (Consumer<Replica> listener : replicaListeners) listener.accept(replica);
    }

    private void traceChange(Replica replica, PartitionView view) {
        String now = "%s epoch %d, high watermark %d, log %d to %d, durable to %d"
                .formatted(
                        view.role(),
                        view.leaderEpoch(),
                        view.highWatermark(),
                        view.log().startOffset(),
                        view.log().endOffset(),
                        view.log().durableEndOffset());
        if (!now.equals(traced.put(replica.toString(), now))) trace("%s: %s", replica, now);
    }

    /// Tells what happens, when asked to.
    @SuppressWarnings("AnnotateFormatMethod")
    public void trace(String what, Object... values) {
        if (TRACE) System.out.printf("%9d us  %s%s%n", time.nowUs(), tracePrefix, what.formatted(values));
    }

    /// Before the nodes start. The last workload applies, and all APIs.
    public void use(Workload next, ClientApis.Extra apis) {
        workload = next;
        ClientApis.Extra earlier = extraApis;
        extraApis = node -> {
            var all = new TreeMap<>(earlier.install(node));
            all.putAll(apis.install(node));
            return all;
        };
    }

    /// Replaces the way in which the operator deletes records.
    public void deleteRecordsWith(Runnable deletion) {
        recordDeletion = deletion;
    }

    Optional<Runnable> recordDeletion() {
        return Optional.ofNullable(recordDeletion);
    }

    /// Cuts a node off from all others. The result connects it again.
    public Runnable isolate(int node) {
        List<Integer> others =
                nodes.stream().map(SimulatedNode::id).filter(id -> id != node).toList();
        for (int other : others) {
            network.cut(node, other);
            network.cut(other, node);
        }
        return () -> others.forEach(other -> {
            network.heal(node, other);
            network.heal(other, node);
        });
    }

    public void runFor(long ms) {
        time.runUntilMs(time.nowMs() + ms);
    }

    /// Runs `action` every `periodMs` on average, until the faults end.
    public void every(long periodMs, SeededRandom chance, Runnable action) {
        time.afterMs(chance.between(1, 2 * periodMs), () -> {
            if (network.isCalm()) return;
            action.run();
            every(periodMs, chance, action);
        });
    }

    public void awaitThat(String failure, BooleanSupplier isDone) {
        await(failure, () -> Optional.of("timed out").filter(_ -> !isDone.getAsBoolean()));
    }

    /// Runs until nothing is `remaining`, and fails if that takes too long.
    public void await(String failure, Supplier<Optional<?>> remaining) {
        await(failure, remaining, () -> 0);
    }

    public void await(String failure, Supplier<Optional<?>> remaining, LongSupplier progress) {
        await(failure, remaining, PATIENCE_MS, progress);
    }

    /// The time limit begins again whenever `progress` rises.
    public void await(String failure, Supplier<Optional<?>> remaining, long limitMs, LongSupplier progress) {
        long sinceMs = time.nowMs();
        long best = 0;
        for (Optional<?> left; (left = remaining.get()).isPresent(); ) {
            boolean isLate = time.nowMs() - sinceMs > limitMs;
            Oracle.check(!isLate || badMachine.skipLostRecords(), "%s: %s", failure, left.get());
            if (isLate || progress.getAsLong() > best) sinceMs = time.nowMs();
            best = Math.max(best, progress.getAsLong());
            runFor(POLL_MS);
        }
    }

    public Scenario scenario() {
        return scenario;
    }

    public boolean has(Feature feature) {
        return scenario.features().contains(feature);
    }

    public SeededRandom chance(String name) {
        return new SeededRandom(scenario.seed(), name);
    }

    /// The cases that the run has reached. Activities add to it.
    public Set<Enum<?>> reached() {
        return reached;
    }

    /// The committed state of a partition.
    public PartitionImage state(int index) {
        return topics.partition(image(), index);
    }

    /// The open replicas of a partition.
    public List<Replica> replicas(int index) {
        return nodes.stream()
                .flatMap(node -> node.running().flatMap(running -> running.replica(index)).stream())
                .toList();
    }

    /// The open replicas of all partitions.
    public Stream<Replica> replicas() {
        return IntStream.range(0, topics.count()).boxed().flatMap(index -> replicas(index).stream());
    }

    public Workload workload() {
        return workload;
    }

    ClientApis.Extra extraApis() {
        return extraApis;
    }

    List<Activity> activities() {
        return activities;
    }

    /// That of a feature which comes before the caller's.
    public <T extends Activity> T activity(Class<T> type) {
        return activities.stream()
                .filter(type::isInstance)
                .map(type::cast)
                .findFirst()
                .orElseThrow();
    }

    public SimulatedThreads threads() {
        return threads;
    }

    public VirtualTime time() {
        return time;
    }

    /// Moves the wall clocks of all machines on at once. Timers and timeouts do not notice it.
    public void age(long ms) {
        agedMs += ms;
    }

    public long wallMs() {
        return time.nowMs() + agedMs;
    }

    public EventDigest digest() {
        return digest;
    }

    public Oracle oracle() {
        return oracle;
    }

    public BadMachine badMachine() {
        return badMachine;
    }

    public Faults faults() {
        return faults;
    }

    public SimulatedNetwork network() {
        return network;
    }

    public SimulatedTopics topics() {
        return topics;
    }

    public SimulatedQuorum quorum() {
        return quorum;
    }

    ControllerSettings controllerSettings() {
        return controllerSettings;
    }

    /// What is committed.
    public ClusterImage image() {
        return quorum.image();
    }

    /// The length of the run queue, which all nodes share.
    double runnablePerCpu() {
        return runnablePerCpu;
    }

    void setRunnablePerCpu(double runnable) {
        runnablePerCpu = runnable;
    }

    public long newConnectionId() {
        return ++connections;
    }

    public List<SimulatedNode> nodes() {
        return nodes;
    }

    public SimulatedNode node(int id) {
        return nodes.get(id - 1);
    }

    public List<SimulatedClient> clients() {
        return clients;
    }

    public SimulatedGroups groups() {
        return groups;
    }

    public SimulatedTransactions transactions() {
        return transactions;
    }
}
