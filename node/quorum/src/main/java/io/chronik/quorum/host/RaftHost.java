package io.chronik.quorum.host;

import io.chronik.base.Lane;
import io.chronik.host.config.HostPort;
import io.chronik.host.lane.Interruptible;
import io.chronik.log.disk.FileDisk;
import io.chronik.metadata.Command;
import io.chronik.quorum.AppliedImage;
import io.chronik.quorum.MetadataLog;
import io.chronik.quorum.MetadataLog.Leader;
import io.chronik.quorum.NodeIdentity;
import io.chronik.quorum.RaftSettings;
import io.chronik.quorum.address.AddressAnnouncements;
import io.chronik.quorum.address.AddressBook;
import io.chronik.quorum.address.NodeAddress;
import io.chronik.quorum.directory.CommitMark;
import io.chronik.quorum.directory.MetadataDirectory;
import io.chronik.quorum.directory.RaftEntry;
import io.chronik.quorum.directory.RaftLogs;
import io.chronik.quorum.directory.RecoveredLog;
import io.chronik.quorum.directory.UnusableDataDirectory;
import io.chronik.quorum.raft.ChronikRaftLog;
import io.chronik.quorum.raft.WaitForSpaceDisk;
import io.chronik.quorum.transport.ElectionFloor;
import io.chronik.quorum.transport.NoControllerDiagnosis;
import io.chronik.quorum.transport.RaftPeers;
import io.chronik.quorum.transport.RaftRecords;
import io.chronik.quorum.transport.RoutedTransport;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.EndQuorumEpochRequestData;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.internals.LogContext;
import org.apache.kafka.raft.Batch;
import org.apache.kafka.raft.BatchReader;
import org.apache.kafka.raft.ChronikRaftClients;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.QuorumState;
import org.apache.kafka.raft.RaftClient;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftUtil;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.server.util.KafkaScheduler;
import org.apache.kafka.snapshot.SnapshotReader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This node's member of the metadata quorum: it wraps Kafka's Raft client.
///
/// The client runs on a dedicated thread, which writes the log, applies committed commands to the
/// [image][AppliedImage] and reports [leader changes][Events]. A second thread exists while a snapshot is written
/// or old files are deleted. A node that cannot write or apply its metadata must stop, so a failure on the Raft
/// thread is fatal, unless the library only [rejected a peer's message][PeerMessageGuard].
public final class RaftHost implements MetadataLog, AutoCloseable {
    /// Called on the Raft thread; must not block.
    public interface Events {
        /// A new epoch has begun, or the leader of the current one has become known. If this node is the
        /// leader, everything committed earlier has been applied. `leaderId` is -1 while there is no leader.
        void onLeader(int leaderId, int epoch);

        /// The connection to the leader has closed or was refused, so an election begins. Called on an event loop.
        default void onLeaderDisconnected(int leaderId) {}
    }

    private static final Logger LOG = LoggerFactory.getLogger(RaftHost.class);
    private static final int SHUTDOWN_TIMEOUT_MS = 2_000;
    private static final long NEVER = Long.MAX_VALUE;

    private final NodeIdentity identity;
    private final MetadataDirectory directory;
    private final ListenerName listener;
    private final long recoveredIndex;
    private final RoutedTransport transport;
    private final AddressBook addresses;
    private final ElectionFloor floor;
    private final RaftTime time;
    private final AppliedImage image;
    private final Consumer<Throwable> onFatal;
    private final KafkaScheduler background;
    private final WaitForSpaceDisk disk;
    private final ChronikRaftLog log;
    private final RaftFiles files;
    private final CommittedEpochs epochs = new CommittedEpochs();
    private final HistoryGuard history;
    private final KafkaRaftClient<RaftEntry> client;
    private final Proposals proposals;
    private final ImageSnapshots snapshots;
    private final Metrics metrics;
    private final AppliedIndex applied = new AppliedIndex();
    private final AtomicInteger correlationIds = new AtomicInteger();
    private final ElectionOrder electionOrder = new ElectionOrder();
    private final BackoffMessageQueue queue = new BackoffMessageQueue(this::publishPosition);
    private final PeerMessageGuard guard = new PeerMessageGuard(queue, this::role);
    private final Thread thread;
    /// The log end offset when this directory was first seen to be a voter. Used on the Raft thread, like the next
    /// field.
    private long voterSince = NEVER;

    private boolean remembered;
    /// Kept because the library swallows some exceptions of its listener. Used on the Raft thread.
    private @Nullable RuntimeException listenerFailure;
    private volatile Leader leader = new Leader(Leader.NONE, 0);
    private volatile Position position = new Position(-1, Set.of(), false);
    private volatile Leader lastGone = leader;
    private volatile Events observer = (_, _) -> {};

    /// Recovers the log, or throws. [start][#start] joins the quorum.
    public RaftHost(
            NodeIdentity identity,
            MetadataDirectory directory,
            RaftSettings settings,
            RaftPeers peers,
            Lane timers,
            AppliedImage image,
            Consumer<Throwable> onFatal) {
        this.identity = identity;
        this.directory = directory;
        this.addresses = peers.addresses();
        this.floor = peers.floor();
        this.transport = new RoutedTransport(peers.transport(), addresses, floor);
        this.time = new RaftTime(peers.clock(), timers::nowMs);
        this.listener = ListenerName.normalised(settings.listener());
        this.image = image;
        this.onFatal = onFatal;
        this.background = new KafkaScheduler(1, true, "chronik-metadata-background-");
        this.background.startup();
        this.disk = new WaitForSpaceDisk(new FileDisk(), directory.ballast()::release);
        this.log = RaftLogs.open(disk, directory, settings.sizes());
        this.recoveredIndex = log.endOffset().offset() - 1;
        this.files = new RaftFiles(disk, directory, identity, log, guard::wakeup);
        this.history = new HistoryGuard(transport, files::mark);
        // A new leader serves its snapshot before it has loaded it.
        this.epochs.onSnapshot(RecoveredLog.snapshotEpochs(log));
        this.metrics = new Metrics(time);
        this.client = ChronikRaftClients.create(
                new ChronikRaftClients.Self(
                        identity.nodeId(),
                        identity.directoryId(),
                        identity.internalClusterId(),
                        Endpoints.fromInetSocketAddresses(Map.of(listener, settings.address())),
                        bootstrap(settings)),
                new RaftEntry.Serde(),
                new ChronikRaftClients.Parts(
                        history, guard, log, new GrowingBatchBuffers(), time, new LaneExpiration(timers), new Random()),
                settings.times().fetchWait(),
                new Quorum(settings),
                new LogContext("[raft " + identity.nodeId() + "] "));
        this.proposals = new Proposals(client);
        this.snapshots = new ImageSnapshots(
                client,
                log,
                epochs,
                background,
                SnapshotSchedule.of(identity.nodeId(), settings.sizes().snapshotEntries()),
                () -> directory.damaged().keep(directory.log()));
        this.client.initialize(Map.of(), files, metrics, ignored -> {});
        this.thread = new Thread(this::run, "chronik-raft");
    }

    public void start(Events events) {
        remembered = directory.wasVoter();
        observer = events;
        client.register(new CommitListener(events));
        transport.watch(this);
        thread.start();
    }

    @Override
    public Leader leader() {
        return leader;
    }

    @Override
    public Position position() {
        return position;
    }

    /// Runs before and after each message. A leader commits only on a message, and a follower acknowledges one
    /// only in its next poll, so an entry is published before it counts.
    private void publishPosition() {
        position = new Position(
                log.endOffset().offset() - 1, ChronikRaftClients.voters(client), ChronikRaftClients.isVoter(client));
    }

    @Override
    public void resign(int epoch) {
        if (leader.equals(new Leader(identity.nodeId(), epoch))) client.resign(epoch);
    }

    /// Proposals are committed in the order of the calls, and each of up to 4 MiB as one batch: all or nothing. Only
    /// hundreds of independent commands, such as new topics, are committed in several.
    @Override
    public CompletableFuture<Long> propose(int epoch, List<Command> commands) {
        List<RaftEntry> entries = new ArrayList<>(commands.size());
        for (Command command : commands) entries.add(RaftEntry.of(command));
        return proposals.add(epoch, entries);
    }

    @Override
    public long appliedIndex() {
        return applied.get();
    }

    @Override
    public CompletableFuture<Void> applied(long index) {
        return applied.reached(index);
    }

    @Override
    public CompletionStage<ApiMessage> handle(String fromListener, short version, ApiMessage request) {
        try {
            RequestedEndpoints.check(request, listener);
        } catch (InvalidRequestException refused) {
            return CompletableFuture.failedStage(refused);
        }
        Optional<NodeAddress> announced = AddressAnnouncements.sender(request, identity.internalClusterId());
        if (announced.isPresent()) {
            addresses.onAnnounced(announced.get());
            return CompletableFuture.completedStage(AddressAnnouncements.response(addresses.self()));
        }
        if (!floor.admits(request))
            return CompletableFuture.completedStage(RaftUtil.errorResponse(ApiKeys.VOTE, Errors.BROKER_NOT_AVAILABLE));
        Optional<ApiMessage> rejection = HistoryGuard.rejection(request, identity, client.leaderAndEpoch(), epochs);
        if (rejection.isPresent()) return CompletableFuture.completedStage(rejection.get());
        return client.handle(new RaftRequest.Inbound(
                        ListenerName.normalised(fromListener),
                        correlationIds.incrementAndGet(),
                        version,
                        request,
                        time.milliseconds()))
                .thenApply(answer -> RaftRecords.inMemory(answer.data()))
                .thenApply(time::withWallClock)
                .thenApply(transport::withCurrentAddresses);
    }

    /// The last index found on disk at startup, or -1 if the log was empty.
    public long recoveredIndex() {
        return recoveredIndex;
    }

    /// The library detects a dead leader only at its fetch timeout. So this node sends itself an EndQuorumEpoch in
    /// the leader's name, as a resigning leader would, which shortens its wait to its turn in the
    /// [election order][ElectionOrder]. This is safe: a majority that still hears the leader rejects the election.
    @Override
    public void onLeaderGone(Leader gone) {
        LeaderAndEpoch present = client.leaderAndEpoch();
        if (!present.isLeader(gone.nodeId()) || present.epoch() != gone.epoch()) return;
        if (gone.nodeId() == identity.nodeId() || !ChronikRaftClients.isVoter(client)) return;
        List<Integer> voters =
                image.current().nodes().keySet().stream().filter(this::isVoter).toList();
        List<Integer> candidates = electionOrder.next(gone, identity.nodeId(), voters, time.milliseconds());
        if (candidates.isEmpty()) return;
        observer.onLeaderDisconnected(gone.nodeId());
        // Without a majority, this repeats with each attempt to reach the leader.
        var line = gone.equals(lastGone) ? LOG.atDebug() : LOG.atInfo();
        lastGone = gone;
        line.addKeyValue("leader", gone.nodeId())
                .addKeyValue("epoch", gone.epoch())
                .addKeyValue("candidates", candidates)
                .log("the metadata leader's process has exited; starting an election");
        EndQuorumEpochRequestData resignation = RaftUtil.singletonEndQuorumEpochRequest(
                log.topicPartition(),
                identity.internalClusterId(),
                gone.epoch(),
                gone.nodeId(),
                candidates.stream()
                        .map(id -> ReplicaKey.of(id, ReplicaKey.NO_DIRECTORY_ID))
                        .toList());
        var _ = handle(listener.value(), ApiKeys.END_QUORUM_EPOCH.latestVersion(), resignation);
    }

    @Override
    public Optional<HostPort> voterAddress(int nodeId) {
        return client.voterNode(nodeId, listener).map(node -> new HostPort(node.host(), node.port()));
    }

    @Override
    public boolean isVoter(int nodeId, Uuid directoryId) {
        return ChronikRaftClients.voterSet(client).isVoter(ReplicaKey.of(nodeId, directoryId));
    }

    @Override
    public long busyMs() {
        return queue.busyMs();
    }

    public RaftFiles files() {
        return files;
    }

    public AddressBook addresses() {
        return addresses;
    }

    /// Why this node has no controller, for an operator; empty if it leads, or the leader has served its last request.
    public Optional<String> missingController() {
        Leader known = leader;
        List<NoControllerDiagnosis.Contact> contacts = transport.contacts();
        boolean isServed = contacts.stream()
                .anyMatch(contact ->
                        contact.nodeId() == known.nodeId() && contact.outcome() == NoControllerDiagnosis.Outcome.LEADS);
        if (known.nodeId() == identity.nodeId() || isServed) return Optional.empty();
        // A voter asks all voters for their votes; any other node asks at the addresses that it has.
        boolean votes = ChronikRaftClients.isVoter(client);
        List<NoControllerDiagnosis.Contact> relevant = contacts.stream()
                .filter(contact -> votes ? isVoter(contact.nodeId()) : contact.nodeId() < 0)
                .filter(contact -> !contact.address().equals(addresses.self().address()))
                .toList();
        return Optional.of(new NoControllerDiagnosis(votes, addresses.isCopy(), relevant).text()
                + floor.obstacle().map(text -> " " + text).orElse(""));
    }

    /// The addresses that this node has sent Raft requests to.
    public List<HostPort> contacted() {
        return transport.contacts().stream()
                .map(NoControllerDiagnosis.Contact::address)
                .toList();
    }

    /// The library's metrics (`kafka_server_raftmetrics_…`).
    public Metrics metrics() {
        return metrics;
    }

    /// Leaves the quorum gracefully. Committed entries are on disk in any case.
    @Override
    public void close() {
        disk.close();
        if (thread.isAlive()) {
            time.runInRealTime();
            client.shutdown(SHUTDOWN_TIMEOUT_MS);
            Interruptible.await(() -> thread.join(2L * SHUTDOWN_TIMEOUT_MS));
        }
        proposals.onEpoch(Integer.MAX_VALUE);
        applied.close();
        Interruptible.await(background::shutdown);
        client.close();
        log.close();
        metrics.close();
    }

    private void run() {
        try {
            while (client.isRunning()) {
                checkListenerName();
                guard.run(client::poll);
                if (listenerFailure != null) throw listenerFailure;
                history.check();
                publishPosition();
                rememberVote();
                snapshots.afterPoll(image);
            }
        } catch (Throwable t) {
            proposals.onEpoch(Integer.MAX_VALUE);
            applied.close();
            onFatal.accept(t);
        }
    }

    private PeerMessageGuard.Role role() {
        QuorumState state = ChronikRaftClients.state(client);
        if (state.isLeader()) return PeerMessageGuard.Role.LEADER;
        if (state.isFollower()) return PeerMessageGuard.Role.FOLLOWER;
        return state.isUnattached() && state.hasLeader()
                ? PeerMessageGuard.Role.LEADER_ADDRESS_UNKNOWN
                : PeerMessageGuard.Role.OTHER;
    }

    /// Voters' addresses are stored by listener name. A voter that uses another name can't reach the others.
    private void checkListenerName() {
        QuorumState state = ChronikRaftClients.state(client);
        if (!state.isVoter() || state.isOnlyVoter() || isVoter(identity.nodeId())) return;
        throw new UnusableDataDirectory("the internal listener of this node is named " + listener.value()
                + ", but the cluster was bootstrapped with another name; set controller.listener.names to that name"
                + " on all nodes");
    }

    /// Records that this directory is a voter once that voter set is committed.
    private void rememberVote() {
        if (remembered) return;
        if (!ChronikRaftClients.isVoter(client)) {
            voterSince = NEVER;
            return;
        }
        voterSince = Math.min(voterSince, log.endOffset().offset());
        if (log.highWatermark().offset() < voterSince) return;
        directory.becameVoter();
        remembered = true;
    }

    private boolean isVoter(int nodeId) {
        return client.voterNode(nodeId, listener).isPresent();
    }

    /// Where to look for the leader: at the configured members, which may have left since, and at the voters in the
    /// local log. The leader contacts voters by itself, but not observers.
    private List<InetSocketAddress> bootstrap(RaftSettings settings) {
        Set<InetSocketAddress> members = new LinkedHashSet<>(settings.bootstrap());
        boolean alone = directory.bootstrapped() && members.isEmpty();
        if (!alone) {
            RecoveredLog.otherVoters(log, identity, settings.listener()).stream()
                    .map(NodeAddress::address)
                    .forEach(voter -> members.add(InetSocketAddress.createUnresolved(voter.host(), voter.port())));
        }
        // The library needs at least one address. Asking this node itself is harmless.
        return members.isEmpty() ? List.of(settings.address()) : List.copyOf(members);
    }

    private static AbstractConfig config(RaftSettings settings) {
        RaftSettings.Times times = settings.times();
        return new AbstractConfig(
                QuorumConfig.CONFIG_DEF,
                Map.of(
                        QuorumConfig.QUORUM_LINGER_MS_CONFIG, times.appendLinger(),
                        QuorumConfig.QUORUM_ELECTION_TIMEOUT_MS_CONFIG, times.election(),
                        QuorumConfig.QUORUM_ELECTION_BACKOFF_MAX_MS_CONFIG, times.electionBackoff(),
                        QuorumConfig.QUORUM_FETCH_TIMEOUT_MS_CONFIG, times.fetch(),
                        QuorumConfig.QUORUM_REQUEST_TIMEOUT_MS_CONFIG, times.request(),
                        QuorumConfig.QUORUM_RETRY_BACKOFF_MS_CONFIG, times.retry(),
                        QuorumConfig.QUORUM_FETCH_MAX_BYTES_CONFIG,
                                settings.sizes().fetchBytes(),
                        QuorumConfig.QUORUM_FETCH_SNAPSHOT_MAX_BYTES_CONFIG,
                                settings.sizes().fetchSnapshotBytes()),
                false);
    }

    /// The library calls `autoJoin` repeatedly, so its result may change.
    private final class Quorum extends QuorumConfig {
        /// Used on the Raft thread.
        private boolean joins;

        Quorum(RaftSettings settings) {
            super(config(settings));
            this.joins = settings.autoJoin();
        }

        /// A former voter has been removed on purpose, and stays out. A node whose id is already in the voter
        /// set has a new disk: it first removes the old voter, then adds itself.
        @Override
        public boolean autoJoin() {
            if (directory.wasVoter()) return false;
            joins |= isVoter(identity.nodeId());
            return joins;
        }
    }

    /// Receives committed batches, snapshots and leader changes on the Raft thread.
    private final class CommitListener implements RaftClient.Listener<RaftEntry> {
        private final Events events;

        CommitListener(Events events) {
            this.events = events;
        }

        @Override
        public void handleCommit(BatchReader<RaftEntry> reader) {
            try (reader) {
                CommitMark mark = null;
                while (reader.hasNext()) {
                    Batch<RaftEntry> batch = reader.next();
                    apply(batch);
                    CommitMark committed = new CommitMark(batch.baseOffset(), batch.epoch(), batch.appendTimestamp());
                    epochs.onCommitted(committed, batch.lastOffset());
                    if (!isRoutine(batch)) mark = committed;
                }
                floor.end();
                if (mark != null) files.onCommitted(mark);
            } catch (RuntimeException failure) {
                throw fatal(failure);
            }
        }

        /// An idle cluster writes these, so snapshots of its disks differ in them. Losing them changes nothing.
        private static boolean isRoutine(Batch<RaftEntry> batch) {
            return !batch.records().isEmpty()
                    && batch.records().stream().allMatch(entry -> entry.command() instanceof Command.RecordNodeIndexes);
        }

        private void apply(Batch<RaftEntry> batch) {
            List<Command> commands =
                    batch.records().stream().map(RaftEntry::command).toList();
            image.apply(batch.lastOffset(), commands);
            applied.advance(batch.lastOffset());
            snapshots.onApplied(batch);
            proposals.onApplied(batch.epoch(), batch.lastOffset());
        }

        @Override
        public void handleLoadSnapshot(SnapshotReader<RaftEntry> reader) {
            try (reader) {
                List<Command> commands = new ArrayList<>();
                while (reader.hasNext()) reader.next().forEach(entry -> commands.add(entry.command()));
                image.load(reader.lastContainedLogOffset(), commands);
                applied.advance(reader.lastContainedLogOffset());
                epochs.onSnapshot(commands);
                snapshots.onLoaded(reader);
            } catch (RuntimeException failure) {
                throw fatal(failure);
            }
        }

        /// Snapshot 0-0 holds only Raft's control records.
        @Override
        public void handleLoadBootstrap(SnapshotReader<RaftEntry> reader) {
            reader.close();
        }

        @Override
        public void handleLeaderChange(LeaderAndEpoch known) {
            proposals.onEpoch(known.epoch());
            // Every epoch begins without a leader. Whatever waits for one reports a long absence.
            var line = known.leaderId().isPresent() ? LOG.atInfo() : LOG.atDebug();
            line.addKeyValue("leader", known.leaderId().orElse(Leader.NONE))
                    .addKeyValue("epoch", known.epoch())
                    .log("metadata quorum has a leader or a new epoch");
            leader = new Leader(known.leaderId().orElse(Leader.NONE), known.epoch());
            try {
                events.onLeader(leader.nodeId(), leader.epoch());
            } catch (RuntimeException failure) {
                throw fatal(failure);
            }
        }

        private RuntimeException fatal(RuntimeException failure) {
            if (listenerFailure == null) listenerFailure = failure;
            return failure;
        }
    }
}
