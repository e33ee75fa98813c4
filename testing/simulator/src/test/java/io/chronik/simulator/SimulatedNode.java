package io.chronik.simulator;

import io.chronik.api.request.ApiHandler;
import io.chronik.base.Cap;
import io.chronik.base.MemoryPool;
import io.chronik.base.Tags;
import io.chronik.host.liveness.LoadMonitor;
import io.chronik.log.LogStore;
import io.chronik.log.SimulatedDisk;
import io.chronik.log.SimulatedLogs;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.config.TailOptions;
import io.chronik.log.sync.CommitJournal;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.net.ClientRequest;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.partitions.api.ProtocolExtensions;
import io.chronik.partitions.api.cluster.ControllerHandlers;
import io.chronik.partitions.api.records.PartitionLookup;
import io.chronik.partitions.handover.Fitness;
import io.chronik.partitions.lease.LeaseGate;
import io.chronik.partitions.repair.EpochConfirmations;
import io.chronik.partitions.repair.Repairs;
import io.chronik.partitions.repair.ReplicaComparison;
import io.chronik.partitions.replica.IsrProposals;
import io.chronik.partitions.replica.ReplicationMeter;
import io.chronik.quorum.AppliedImage;
import io.chronik.quorum.NodeIdentity;
import io.chronik.quorum.QuorumId;
import io.chronik.quorum.controller.ControllerRequests;
import io.chronik.quorum.controller.ControllerService;
import io.chronik.quorum.membership.ControllerSession;
import io.chronik.quorum.membership.RegistrationSettings;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionPeers;
import io.chronik.replication.PartitionView;
import io.chronik.replication.fetch.FetchPoint;
import io.chronik.replication.fetch.FetchResult;
import io.chronik.replication.isr.IsrProposal;
import io.chronik.server.api.internal.InternalControllerHandlers;
import io.chronik.server.clock.ClockExchange;
import io.chronik.server.clock.ClusterClock;
import io.chronik.server.trash.RestoredTransactions;
import io.chronik.server.trash.TrashChange;
import io.chronik.server.wiring.ClusterMember;
import io.chronik.simulator.environment.DiskSpeed;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.environment.SimulatedProcess;
import io.chronik.simulator.environment.VirtualSyncer;
import io.chronik.simulator.environment.VirtualTime;
import io.chronik.simulator.machine.WrongClock;
import io.chronik.simulator.oracle.SimulationFailure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InconsistentClusterIdException;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// A machine with one disk, and the node process that runs on it, if any. The process is wired as in a real node.
public final class SimulatedNode {
    static final Path DATA = Path.of("/data");
    public static final QuorumId QUORUM = QuorumId.original("simulated");
    private static final KafkaConfigCatalog CATALOG = new KafkaConfigCatalog();
    private static final LogStoreOptions LOG_DEFAULTS = LogStoreOptions.defaults();
    private static final Cap OPEN_FILES = Cap.of("simulator.open-files", 100, 2);
    private static final Cap INDEX_CACHE_BYTES = Cap.of("simulator.index-cache-bytes", 1 << 20, 500);
    private static final Cap COMPACTION_KEYS = Cap.of("simulator.compaction-keys", LOG_DEFAULTS.compactionKeys(), 8);
    private static final int HEARTBEAT_MS = 60;
    public static final int SESSION_MS = 300;
    private static final int FAREWELL_MS = 300;
    private static final long MAX_LAG_MS = 150;

    /// No seed fills it by itself.
    public static final long DISK_BYTES = 1L << 30;

    private final int id;
    private final Cluster cluster;
    private final SeededRandom chance;
    private SimulatedDisk disk = new SimulatedDisk();
    private final DiskSpeed diskSpeed = new DiskSpeed();
    private long maxLagMs = MAX_LAG_MS;
    private long diskBytes = DISK_BYTES;
    private boolean diskFull;
    private Uuid directoryId;
    private @Nullable RunningNode running;
    private int incarnation;
    private boolean lostDisk;
    private boolean isAway;
    private QuorumId quorumId = QUORUM;
    private boolean rejected;
    private int clientDropCount;
    private long clockAheadMs;

    /// How much of the metadata its disk has.
    private int storedEntries = 1;

    SimulatedNode(int id, Cluster cluster, SeededRandom chance) {
        this.id = id;
        this.cluster = cluster;
        this.chance = chance;
        this.directoryId = newUuid();
        disk.capacity(diskBytes);
    }

    private Uuid newUuid() {
        return new Uuid(chance.between(1, Long.MAX_VALUE - 1), id);
    }

    public int id() {
        return id;
    }

    public SimulatedDisk disk() {
        return disk;
    }

    public DiskSpeed diskSpeed() {
        return diskSpeed;
    }

    /// A full disk has room again when the process stops.
    public void fillDisk(boolean full) {
        diskFull = full;
        disk.foreignBytes(full ? diskBytes : 0);
    }

    /// Other programs take this share of the disk.
    public void takePercent(int percent) {
        if (!diskFull) disk.foreignBytes(diskBytes / 100 * percent);
    }

    /// Also of the disks that replace this one.
    public void resizeDisk(long sizeBytes) {
        diskBytes = sizeBytes;
        disk.capacity(sizeBytes);
    }

    /// Before it starts: followers may lag for five session timeouts, as by default on a real node.
    void useDefaultLag() {
        maxLagMs = 5L * SESSION_MS;
    }

    public boolean isUp() {
        return running != null;
    }

    public Optional<RunningNode> running() {
        return Optional.ofNullable(running);
    }

    public Path directory(int partition) {
        TopicIdPartition id = cluster.topics().id(cluster.image(), partition);
        // After a restore under another name, the directory has a former id until the node opens it.
        return cluster.image().trash().formerIds(id.topicId()).stream()
                .map(former -> SimulatedLogs.directory(DATA, new TopicIdPartition(former, id.topicPartition())))
                .filter(disk::exists)
                .findFirst()
                .orElse(SimulatedLogs.directory(DATA, id));
    }

    public Path journal() {
        return DATA.resolve(CommitJournal.FILE);
    }

    public Uuid directoryId() {
        return directoryId;
    }

    public int storedEntries() {
        return storedEntries;
    }

    void store(int entries) {
        storedEntries = Math.max(storedEntries, entries);
    }

    public void start() {
        if (running != null || isAway) return;
        incarnation++;
        cluster.trace("node %d starts process %d", id, incarnation);
        RunningNode started = new RunningNode(incarnation);
        running = started;
        started.begin();
    }

    /// While it is away, it does not start.
    public void setAway(boolean away) {
        cluster.trace("node %d is away: %s", id, away);
        isAway = away;
    }

    public void kill() {
        cluster.trace("node %d is killed", id);
        RunningNode last = running;
        end();
        if (last != null) last.hangUp();
        disk.kill();
    }

    /// Nobody hears of it.
    public void powerCut() {
        cluster.trace("node %d loses power", id);
        end();
        disk.powerCut(chance.random());
    }

    /// While it is down: it comes back with another disk, which is empty.
    public void loseDisk() {
        cluster.trace("node %d loses its disk", id);
        disk = new SimulatedDisk();
        disk.capacity(diskBytes);
        directoryId = newUuid();
        storedEntries = 0;
        lostDisk = true;
    }

    /// While it is down: it comes back without its volume. The result mounts that again, also while it is down.
    public Runnable unmount() {
        SimulatedDisk volume = disk;
        Uuid volumeId = directoryId;
        int entries = storedEntries;
        boolean hadLostDisk = lostDisk;
        loseDisk();
        return () -> {
            cluster.trace("node %d has its volume again", id);
            disk = volume;
            directoryId = volumeId;
            storedEntries = entries;
            lostDisk = hadLostDisk;
        };
    }

    /// While it is down: it gets the disk of `other`, whose `node.properties` names `quorum`.
    public void takeOver(SimulatedNode other, QuorumId quorum) {
        disk = other.disk;
        directoryId = other.directoryId;
        quorumId = quorum;
    }

    /// Whether a recovered cluster has rejected it as a node from before the recovery.
    public boolean wasRejected() {
        return rejected;
    }

    /// While it is down: its logs as a command opens them. Background work never runs.
    public LogStore offlineStore() {
        SimulatedProcess command = new SimulatedProcess(new VirtualTime(), chance, () -> {});
        return SimulatedStore.withoutBackground(disk, command, chance, cluster.faults(), directoryId);
    }

    /// How often it has closed the connections of all its clients.
    int clientDropCount() {
        return clientDropCount;
    }

    public void setClockAheadBy(long aheadMs) {
        cluster.trace("the clock of node %d is %d ms ahead", id, aheadMs);
        clockAheadMs = aheadMs;
    }

    public boolean hasLostDisk() {
        return lostDisk;
    }

    /// Others lead first, if the controller says so in time; then all logs are closed.
    public void stopCleanly(Runnable whenStopped) {
        RunningNode last = running;
        if (last == null || !last.process.runs()) return;
        cluster.trace("node %d stops", id);
        last.leave(() -> {
            end();
            last.hangUp();
            disk.kill();
            whenStopped.run();
        });
    }

    /// A node exits after an fsync failure, and its supervisor starts it again.
    private void exit(RunningNode failed) {
        if (!failed.equals(running)) return;
        kill();
        cluster.time().afterMs(100, this::start);
    }

    private void end() {
        RunningNode last = running;
        running = null;
        fillDisk(false);
        if (last != null) last.process.end();
    }

    /// One process.
    public final class RunningNode implements PartitionPeers, ControllerSession.Events {
        private final int incarnation;
        private final SimulatedProcess process;
        private final LoadMonitor load;
        private final SimulatedStore store;
        private final ClusterClock clock =
                new ClusterClock(() -> Math.max(0, cluster.time().nowMs() + clockAheadMs), cluster.time()::nowMs);
        private final AppliedImage image;
        private final SimulatedMetadataLog metadata;
        private final ControllerService controller;
        private final Map<ApiKeys, ApiHandler> handlers;
        private final SimulatedPeers peers;
        private final ClusterMember member;
        private final Fitness fitness;
        private final ControllerSession session;
        private final IsrProposals isrProposals;
        private final PartitionRegistry registry;
        private final Repairs repairs;
        private final EpochConfirmations epochs;
        private final ClientApis clientApis;
        private final List<PeerWire> accepted = new ArrayList<>();
        private final Map<Integer, FollowerFetches> followers = new TreeMap<>();
        private final Map<Integer, Asking> asking = new TreeMap<>();
        private final @Nullable PartitionView[] seen =
                new PartitionView[cluster.topics().count()];
        private final @Nullable Partition[] watched = new Partition[seen.length];
        private final List<Runnable> clientDropListeners = new ArrayList<>();
        private boolean leaving;

        RunningNode(int incarnation) {
            this.incarnation = incarnation;
            this.process = new SimulatedProcess(cluster.time(), chance, () -> cluster.afterEvent(SimulatedNode.this));
            this.load = new LoadMonitor(process.exactLane(), cluster::runnablePerCpu, SESSION_MS);
            SimulatedLogs logs =
                    SimulatedLogs.open(disk, DATA, options(), new LogBackground(), chance.random()::nextLong);
            if (id % 2 == 1) logs.useNewestFormats();
            logs.whenSyncFails(() -> cluster.time().afterMs(0, () -> exit(this)));
            VirtualSyncer syncer = new VirtualSyncer(process, chance, logs, cluster.faults());
            syncer.mayLoseFilesIf(() -> cluster.badMachine().mayLoseData(id));
            this.store = new SimulatedStore(logs, syncer, directoryId, cluster.oracle()::onOpened);
            this.image = new AppliedImage(process.quietLane()::execute);
            image.addListener(delta -> {
                if (MetadataVersions.finalized(delta.after()) >= MetadataVersions.WHOLE_COPIES)
                    logs.useCurrentStateFormat();
            });
            this.metadata = new SimulatedMetadataLog(cluster, SimulatedNode.this, process, chance, image);
            this.controller = new ControllerService(
                    load.loadAware().on(process.quietLane()),
                    new NodeIdentity(quorumId, id, directoryId),
                    metadata,
                    image,
                    cluster.controllerSettings(),
                    CATALOG);
            // Coordinators ask for what clients may ask for, too.
            this.handlers = new ControllerHandlers(controller).of(ControllerRequests.OF_CLIENTS);
            handlers.putAll(new InternalControllerHandlers(controller).handlers());
            this.peers = new SimulatedPeers(
                    cluster, id, process, chance, load.loadAware().on(process.exactLane()));
            this.member = member(Math.max(-1, cluster.quorum().lastIndexAfter(storedEntries)));
            this.session = member.session();
            this.fitness = new Fitness(
                    image,
                    metadata,
                    session,
                    new Fitness.Environment(
                            process.exactLane(), load.loadAware(), peers, syncer.on(diskSpeed, () -> diskFull)));
            this.isrProposals = member.isrProposals(ReplicationMeter.NONE);
            this.registry = new PartitionRegistry(
                    id,
                    store,
                    name -> load.withoutPauses().on(process.lane()),
                    step -> process.afterUs(chance.between(0, 3_000), step),
                    cluster.badMachine().has(WrongClock.NAME) ? clock : cluster::wallMs,
                    cluster.topics(),
                    this,
                    maxLagMs,
                    MemoryPool::unlimited);
            this.clientApis =
                    cluster.topics().hasCoordinators() || !cluster.extraApis().equals(ClientApis.Extra.NONE)
                            ? ClientApis.of(id, this, member.metadata(registry), registry, cluster)
                            : ClientApis.none();
            handlers.putAll(clientApis.ofNodes());
            handlers.merge(
                    ApiKeys.DESCRIBE_CLUSTER,
                    request -> TrashChange.DECISION.onForwarded(controller, request),
                    (other, trash) -> new ProtocolExtensions(Map.of(Tags.DECIDE_TRASH, trash)).orElse(other));
            handlers.computeIfPresent(
                    ApiKeys.DESCRIBE_CLUSTER,
                    (_, other) -> clientApis.nodeExtensions().orElse(other));
            this.repairs = Repairs.start(new Repairs.Context(
                    id,
                    registry,
                    image::current,
                    peers,
                    process.quietLane(),
                    step -> process.afterUs(chance.between(0, 1_000), step),
                    SESSION_MS));
            Executor readers = step -> process.afterUs(chance.between(0, 1_000), step);
            var comparison = new ReplicaComparison(id, registry, peers, readers, SESSION_MS);
            this.epochs = new EpochConfirmations(id, registry, comparison, readers);
            handlers.computeIfPresent(
                    ApiKeys.DESCRIBE_CLUSTER,
                    (_, other) -> new ProtocolExtensions(Map.of(
                                    Tags.PEER_REPAIR, repairs.handler(), Tags.PEER_COMPARISON, comparison::handle))
                            .orElse(other));
            handlers.computeIfPresent(
                    ApiKeys.DESCRIBE_CLUSTER, (_, other) -> fitness.extensions().orElse(other));
            registry.writeWhenLeading(new RestoredTransactions(
                    image::current, () -> cluster.time().nowMs(), Long.MAX_VALUE)::onLeading);
        }

        private ClusterMember member(long recoveredIndex) {
            RegistrationSettings settings = new RegistrationSettings(
                    id,
                    quorumId.toString(),
                    directoryId,
                    newUuid(),
                    List.of(new NodeImage.Endpoint("CONTROLLER", "PLAINTEXT", "node-" + id, 9093)),
                    null,
                    recoveredIndex,
                    store.cleanShutdown().foundEpoch(),
                    HEARTBEAT_MS,
                    SESSION_MS);
            return new ClusterMember(
                    settings,
                    new ClusterMember.Quorum(controller, image, metadata),
                    new ClusterMember.Environment(
                            peers, process.quietLane(), _ -> process.quietLane(), load.loadAware(), fatal -> {
                                rejected = cluster.image().recovery().generation() > quorumId.generation()
                                        && fatal instanceof InconsistentClusterIdException;
                                if (!rejected) throw new SimulationFailure("node " + id + " can't go on: " + fatal);
                            }),
                    this);
        }

        private final class LogBackground implements SimulatedLogs.Background {
            @Override
            public void execute(Runnable task) {
                process.afterUs(chance.between(0, 5_000), task);
            }

            @Override
            public void after(long delayMs, Runnable task) {
                process.afterMs(delayMs, task);
            }
        }

        private LogStoreOptions options() {
            return new LogStoreOptions(
                    OPEN_FILES.value(),
                    INDEX_CACHE_BYTES.value(),
                    LOG_DEFAULTS.producerIdExpirationMs(),
                    1_000,
                    1,
                    1,
                    8 << 10,
                    1_000_000,
                    500,
                    cluster.faults().journal() ? 256 << 10 : 0,
                    COMPACTION_KEYS.value(),
                    tails());
        }

        /// Files are written late only where there is a commit journal, which makes that worthwhile.
        private TailOptions tails() {
            boolean late = cluster.faults().journal();
            return late || id % 2 == 1 ? new TailOptions(16 << 10, late) : TailOptions.NONE;
        }

        /// By how much its timeouts are extended.
        int timeoutFactor() {
            return load.loadAware().factor();
        }

        public SimulatedProcess process() {
            return process;
        }

        int incarnation() {
            return incarnation;
        }

        public SimulatedMetadataLog metadata() {
            return metadata;
        }

        public ControllerService controller() {
            return controller;
        }

        SimulatedPeers peers() {
            return peers;
        }

        public PartitionRegistry registry() {
            return registry;
        }

        public Repairs repairs() {
            return repairs;
        }

        public LeaseGate gate() {
            return fitness.gate();
        }

        public boolean isServing() {
            return session.isServing() && !leaving;
        }

        public PartitionLookup lookup() {
            return new PartitionLookup(image::current, registry::find);
        }

        public ClientApis clientApis() {
            return clientApis;
        }

        public ClusterImage known() {
            return image.current();
        }

        public Optional<Partition> partition(int index) {
            return registry.find(cluster.topics().id(known(), index));
        }

        /// Those that say something else than when this was called last.
        @SuppressWarnings("ReferenceEquality") // A view that is the same has not changed.
        void forEachChanged(Consumer<Replica> action) {
            for (int index = 0; index < seen.length; index++) {
                Partition before = watched[index];
                // One that was taken from its node leads, or begins to, and commits until its lane hears of that.
                Partition partition = before != null && before.view().leading()
                        ? before
                        : partition(index).orElse(null);
                if (partition == null || partition.view() == seen[index]) continue;
                watched[index] = partition;
                seen[index] = partition.view();
                action.accept(new Replica(index, SimulatedNode.this, incarnation, partition));
            }
        }

        public Optional<Replica> replica(int index) {
            return partition(index).map(partition -> new Replica(index, SimulatedNode.this, incarnation, partition));
        }

        // ---- Start and stop ----

        private void begin() {
            load.start();
            if (cluster.badMachine().has(WrongClock.NAME)) compareClocks();
            controller.probeNodesWith(this::probe);
            metadata.begin(controller);
            var _ = member.register(registry).thenRun(() -> {
                // Only there can a disk be short, and checks add to the cost of a seed.
                if (cluster.scenario().hasAny(Feature.FULL_DISKS, Feature.TIERS)
                        || cluster.badMachine().has("full-disk"))
                    registry.replicaSpace().start(() -> {});
                // Pings and leases double the cost of a seed.
                if (cluster.badMachine().exists()) fitness.start(registry);
            });
            process.every(40, registry.maintenance()::checkIsrs);
            process.every(150, registry.maintenance()::writeHighWatermarks);
            process.every(200, registry.maintenance()::deleteOldSegments);
            process.every(200, () -> {
                registry.lost().search();
                registry.replicaSpace().resume();
            });
            // Only there can an epoch be wrong, and comparisons add to the cost of a seed.
            if (cluster.badMachine().exists()) process.every(200, epochs::check);
        }

        @Override
        public void onRegistered(long nodeEpoch) {
            store.cleanShutdown().onRegistered(nodeEpoch);
        }

        @Override
        public void onServing(boolean serving) {
            cluster.trace("node %d serves: %s", id, serving);
            if (serving) return;
            clientDropCount++;
            clientDropListeners.forEach(Runnable::run);
        }

        /// `listener` runs when the node closes the connections of all its clients.
        public void onClientDrop(Runnable listener) {
            clientDropListeners.add(listener);
        }

        private void leave(Runnable whenClosed) {
            if (leaving) return;
            leaving = true;
            CompletableFuture<Void> late = new CompletableFuture<>();
            process.afterMs(FAREWELL_MS, () -> late.complete(null));
            var _ = CompletableFuture.anyOf(session.shutDown(), late)
                    .thenRun(session::stop)
                    .thenRun(fitness.check()::stop)
                    .thenRun(clientApis::close)
                    .thenRun(() -> fillDisk(false))
                    .thenCompose(_ -> registry.closeAll())
                    .thenRun(() -> process.afterUs(0, () -> {
                        cluster.afterEvent(SimulatedNode.this);
                        store.close();
                        whenClosed.run();
                    }));
        }

        private void compareClocks() {
            image.addListener(new ClockExchange(
                    id, clock, peers, () -> metadata.position().voters(), process.quietLane()));
            ProtocolExtensions readings = new ProtocolExtensions(Map.of(Tags.PEER_CLOCK, ClockExchange.handler(clock)));
            handlers.computeIfPresent(ApiKeys.DESCRIBE_CLUSTER, (_, others) -> readings.orElse(others));
        }

        private void probe(int node, Runnable refused) {
            cluster.network().send(id, node, () -> {
                if (!cluster.node(node).isUp()) cluster.network().send(node, id, () -> process.run(refused));
            });
        }

        // ---- The internal listener ----

        void accepted(PeerWire wire) {
            accepted.add(wire);
        }

        void serve(ClientRequest request) {
            Objects.requireNonNull(handlers.get(request.body().apiKey())).handle(request);
        }

        /// The kernel closes what the process had open.
        private void hangUp() {
            peers.onEnded();
            accepted.forEach(PeerWire::onServerGone);
        }

        /// Connections break although both ends live.
        void loseConnections() {
            peers.breakAll();
        }

        // ---- With other nodes: what a partition asks for ----

        /// The latest point of a partition, asked for until it is answered.
        private record Asking(Partition partition, FetchPoint point) {}

        @Override
        public void fetchNext(Partition partition, FetchPoint point) {
            Asking asked = new Asking(partition, point);
            asking.put(cluster.topics().index(partition.id()), asked);
            ask(asked);
        }

        @Override
        public void stopFetching(TopicIdPartition topic) {
            asking.remove(cluster.topics().index(topic));
        }

        private void ask(Asking asked) {
            int partition = cluster.topics().index(asked.partition.id());
            if (!asked.equals(asking.get(partition))) return;
            long epoch = session.epoch();
            int leader = asked.point.leader();
            cluster.network()
                    .send(
                            id,
                            leader,
                            () -> cluster.node(leader)
                                    .running()
                                    .ifPresent(other -> other.process.run(() -> other.onFetch(
                                            partition,
                                            id,
                                            epoch,
                                            asked.point,
                                            fetched -> cluster.network()
                                                    .send(
                                                            leader,
                                                            id,
                                                            () -> process.run(() -> onFetched(asked, fetched)))))));
            process.afterMs(cluster.faults().fetchAgainMs() + chance.below(40), () -> ask(asked));
        }

        /// In production the answer of an earlier request may still come: the partition has to know.
        private void onFetched(Asking asked, FetchResult fetched) {
            int partition = cluster.topics().index(asked.partition.id());
            if (asked.equals(asking.get(partition))) asking.remove(partition);
            cluster.trace("node %d: %s: %s", id, asked.point, fetched);
            asked.partition.lane().execute(() -> asked.partition.onFetched(fetched));
        }

        private void onFetch(int index, int from, long nodeEpoch, FetchPoint point, FollowerFetches.Reply reply) {
            Optional<Partition> partition = partition(index);
            if (partition.isEmpty()) {
                reply.on(FollowerFetches.failed(point, Errors.UNKNOWN_TOPIC_ID));
                return;
            }
            FollowerFetches known = followers.get(index);
            if (known == null || !known.isOf(partition.get())) {
                known = new FollowerFetches(cluster, process, chance, partition.get());
                followers.put(index, known);
            }
            known.onFetch(from, nodeEpoch, point, reply);
        }

        @Override
        public void proposeIsr(Partition partition, IsrProposal proposal) {
            cluster.trace("node %d: %s proposes %s", id, partition.id(), proposal);
            isrProposals.propose(partition, proposal);
        }

        @Override
        public boolean isFenced(IsrProposal.Member member) {
            return isrProposals.isFenced(member);
        }
    }
}
