package io.chronik.simulator;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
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
import io.chronik.simulator.environment.VirtualTime;
import io.chronik.simulator.links.SimulatedLink;
import io.chronik.simulator.machine.BadMachine;
import io.chronik.simulator.oracle.BalancingOracle;
import io.chronik.simulator.oracle.Oracle;
import io.chronik.simulator.queues.QueueOperator;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/// A whole simulated cluster: 3 to 5 nodes, their metadata quorum, a network, clients, and the oracles that check
/// them.
public final class Cluster {
    private static final boolean TRACE = Boolean.getBoolean("sim.trace");

    /// How many seeds have groups, or transactions: their coordinators cost time.
    private static final int GROUPS_PERCENT = Integer.getInteger("sim.groups.percent", 20);

    private static final int TRANSACTIONS_PERCENT = Integer.getInteger("sim.transactions.percent", 20);
    private static final int TIERED_TRANSACTIONS_PERCENT = 35;
    private static final int AGING_PERCENT = 60;
    /// Beside an absent node, most faults stop the producers, and with them the calendar.
    private static final int AGING_FAULT_RARITY = 4;

    private final VirtualTime time = new VirtualTime();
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
    private final boolean ages;
    private long agedMs;
    private long connections;
    private double runnablePerCpu;

    public static boolean hasTransactions(long seed) {
        return new SeededRandom(seed, "transactions").percent(TRANSACTIONS_PERCENT);
    }

    enum Kind {
        PLAIN,
        /// Has no coordinators, and all its producers write to the mirror.
        MIRROR,
        /// Has more topics, none of them on its last node, and automatic moves.
        GROWING,
        /// Has the topics that a share group needs, and no consumer groups.
        QUEUE,
        /// Has one or two topics that can be tiered, no consumer groups, and transactions more often.
        TIERED,
        /// Has a queue on topics that can be tiered, at the newest metadata version.
        COMBINED,
        /// Has groups and transactions, at the newest metadata version. Its calendar runs for months.
        AGING
    }

    Cluster(long seed) {
        this(seed, Kind.PLAIN);
    }

    Cluster(long seed, Kind kind) {
        boolean mirror = kind == Kind.MIRROR;
        boolean grows = kind == Kind.GROWING;
        boolean queue = kind == Kind.QUEUE || kind == Kind.COMBINED;
        boolean tiered = kind == Kind.TIERED || kind == Kind.COMBINED;
        this.ages = kind == Kind.AGING;
        SeededRandom chance = new SeededRandom(seed, "cluster");
        this.badMachine = new BadMachine(this, seed);
        this.oracle = new Oracle(this, new SeededRandom(seed, "oracle"));
        this.faults = Faults.of(new SeededRandom(seed, "faults"), ages ? AGING_FAULT_RARITY : 1);
        this.network = new SimulatedNetwork(time, new SeededRandom(seed, "network"), faults);
        int nodeCount = (int) chance.between(grows ? 4 : 3, 5);
        SeededRandom ofGroups = new SeededRandom(seed, "groups");
        boolean hasGroups = ofGroups.percent(ages ? AGING_PERCENT : GROUPS_PERCENT) && !mirror && !queue && !tiered;
        int offsetsCount = hasGroups ? (int) ofGroups.between(1, 2) : 0;
        SeededRandom ofTransactions = new SeededRandom(seed, "transactions");
        int transactionsPercent = ages ? AGING_PERCENT : tiered ? TIERED_TRANSACTIONS_PERCENT : TRANSACTIONS_PERCENT;
        int stateCount =
                ofTransactions.percent(transactionsPercent) && !mirror ? (int) ofTransactions.between(1, 2) : 0;
        if (stateCount > 0 && !hasGroups && !queue && !tiered && ofTransactions.percent(60)) offsetsCount = 1;
        this.topics = new SimulatedTopics(
                chance,
                grows ? nodeCount - 1 : nodeCount,
                (int) (grows ? chance.between(6, 10) : 0),
                queue || tiered || ages,
                OfCoordinator.offsets(offsetsCount, ofGroups),
                OfCoordinator.transactions(stateCount, ofTransactions),
                queue ? OfCoordinator.queue(new SeededRandom(seed, "queue topics")) : List.of());
        if (queue) topics.bootstrap().addAll(QueueOperator.bootstrap());
        boolean isFinalized = badMachine.exists() || kind == Kind.COMBINED || ages;
        // These seeds stay at the metadata version of an upgrade that is not finalized.
        if (queue && !isFinalized)
            topics.bootstrap().add(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.QUEUES));
        if (tiered && !isFinalized)
            topics.bootstrap().addFirst(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.TIERS));
        if (isFinalized)
            topics.bootstrap()
                    .addFirst(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.LONG_ABSENCES));
        if (mirror) topics.addMirror();
        this.controllerSettings = controllerSettings(faults, grows);
        this.quorum = new SimulatedQuorum(this, new SeededRandom(seed, "quorum"), topics.bootstrap());
        for (int id = 1; id <= nodeCount; id++)
            nodes.add(new SimulatedNode(id, this, new SeededRandom(seed, "node " + id)));
        int clientCount = (int) chance.between(1, 3);
        for (int id = 1; id <= clientCount; id++) {
            int partition = mirror ? SimulatedLink.PARTITION : chance.below(topics.dataCount());
            clients.add(new SimulatedClient(id, partition, this, new SeededRandom(seed, "client " + id)));
        }
        this.groups = new SimulatedGroups(this, seed);
        if (hasGroups) groups.addPlain(ofGroups);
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
        if (TRACE) System.out.printf("%9d us  %s%n", time.nowUs(), what.formatted(values));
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

    public Workload workload() {
        return workload;
    }

    ClientApis.Extra extraApis() {
        return extraApis;
    }

    public VirtualTime time() {
        return time;
    }

    /// Whether [#age] is used.
    public boolean ages() {
        return ages;
    }

    /// Moves the wall clocks of all machines on at once. Timers and timeouts do not notice it.
    void age(long ms) {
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

    SimulatedGroups groups() {
        return groups;
    }

    public SimulatedTransactions transactions() {
        return transactions;
    }
}
