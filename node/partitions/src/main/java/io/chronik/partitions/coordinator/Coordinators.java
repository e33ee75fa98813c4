package io.chronik.partitions.coordinator;

import io.chronik.api.records.CommitPause;
import io.chronik.api.request.ApiHandler;
import io.chronik.base.Lane;
import io.chronik.coordinators.Coordinator;
import io.chronik.coordinators.CoordinatorLog;
import io.chronik.partitions.LeadershipListener;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.partitions.TopicSettingsSource;
import io.chronik.partitions.api.AdvertisedAddress;
import io.chronik.partitions.api.records.TransactionVerifier;
import io.chronik.quorum.controller.MetadataService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;
import org.apache.kafka.server.share.SharePartitionKey;

/// The coordinators of a node. Features add theirs while they are installed; from then on any thread may use this.
///
/// Groups and transactions need each other: a transactional offset commit is verified by the transaction
/// coordinator, and its marker is written by the group coordinator. Both directions pass through this class
/// ([#verifier()] and [#participant]), so that neither feature depends on the other. Share groups reach
/// their stored state in the same way ([#shareStates()]).
public final class Coordinators implements AutoCloseable {
    private final int nodeId;
    private final MetadataService metadata;
    private final Consumer<LeadershipListener> leadership;
    private final Lane timers;
    private final TransactionVerifier verifier;
    private final CoordinatorLog log;
    private final List<LazyCoordinator> all = new ArrayList<>();
    private final Map<CoordinatorType, CoordinatorTopic> topics = new ConcurrentHashMap<>();
    private final Map<String, TransactionParticipant> participants = new ConcurrentHashMap<>();
    private volatile TransactionVerifier.Coordinators transactions =
            (_, _, _) -> CompletableFuture.failedFuture(Errors.COORDINATOR_NOT_AVAILABLE.exception());
    private volatile CommitPause commits = (_, _) -> List.of();
    private volatile Supplier<ShareStateAdmin> shareStates = () -> {
        throw new UnsupportedVersionException("This node has no share coordinator.");
    };

    /// @param leadership subscribes to the leadership changes of this node's replicas
    public Coordinators(
            int nodeId,
            MetadataService metadata,
            Function<TransactionVerifier, CoordinatorLog> log,
            Consumer<LeadershipListener> leadership,
            Lane timers) {
        this.nodeId = nodeId;
        this.metadata = metadata;
        this.leadership = leadership;
        this.timers = timers;
        this.verifier =
                new TransactionVerifier((writer, partitions, adds) -> transactions.ask(writer, partitions, adds));
        this.log = log.apply(verifier);
    }

    /// Coordinators that keep their state in the node's replicas. `workers` run what blocks on the disk.
    public static Coordinators onReplicas(
            int nodeId,
            MetadataService metadata,
            PartitionRegistry replicas,
            TopicSettingsSource settings,
            Lane timers,
            Executor workers) {
        return new Coordinators(
                nodeId,
                metadata,
                verifier -> new ReplicaCoordinatorLog(metadata, replicas, settings, workers, verifier),
                replicas::addLeadershipListener,
                timers);
    }

    /// Adds a coordinator that keeps its state in the internal topic `topicName`. `coordinator` is called once: for
    /// the first request that needs it, or as soon as the topic exists. The topic is created on first use.
    public CoordinatorTopic add(String topicName, Supplier<Coordinator<?>> coordinator) {
        LazyCoordinator lazy = new LazyCoordinator(topicName, coordinator);
        subscribe(lazy);
        return new CoordinatorTopic(metadata, lazy, nodeId, timers);
    }

    /// Like [#add(String, Supplier)], for a coordinator that clients locate with FindCoordinator.
    public void add(CoordinatorType type, String topicName, Supplier<Coordinator<?>> coordinator) {
        if (topics.containsKey(type)) throw new IllegalArgumentException("two coordinators have the type " + type);
        LazyCoordinator lazy = new LazyCoordinator(topicName, coordinator);
        // First, because the first image may build the coordinator, which then asks for its topic.
        topics.put(type, new CoordinatorTopic(metadata, lazy, nodeId, timers));
        subscribe(lazy);
    }

    private void subscribe(LazyCoordinator lazy) {
        all.add(lazy);
        metadata.addListener(lazy);
        leadership.accept(new CoordinatorElections(lazy.topicName(), lazy));
    }

    public void addParticipant(String topicName, TransactionParticipant participant) {
        participants.put(topicName, participant);
    }

    /// Sets how [#verifier()] reaches the transaction coordinator. Without one, transactional writes are rejected.
    public void verifyTransactionsWith(TransactionVerifier.Coordinators client) {
        transactions = client;
    }

    public void pauseCommitsWith(CommitPause pause) {
        commits = pause;
    }

    /// Using it may build the transaction coordinator.
    public CommitPause commits() {
        return commits;
    }

    /// Sets how the group coordinator reaches the share coordinator.
    public void storeShareStatesWith(Supplier<ShareStateAdmin> admin) {
        shareStates = admin;
    }

    /// The first call may build the share coordinator's client.
    public ShareStateAdmin shareStates() {
        return shareStates.get();
    }

    /// The text whose hash places a share partition in `__share_group_state`. It is Kafka's, in any locale.
    public static String keyOf(SharePartitionKey key) {
        return key.groupId() + ':' + key.topicId() + ':' + key.partition();
    }

    /// The partitions of internal topics that this node leads.
    public CoordinatorLog log() {
        return log;
    }

    /// Admits transactional writes to partitions.
    public TransactionVerifier verifier() {
        return verifier;
    }

    /// @throws IllegalStateException if no feature has added a coordinator of that type
    public CoordinatorTopic topic(CoordinatorType type) {
        return find(type).orElseThrow(() -> new IllegalStateException("this node has no " + type + " coordinator"));
    }

    Optional<CoordinatorTopic> find(CoordinatorType type) {
        return Optional.ofNullable(topics.get(type));
    }

    /// Empty for a topic whose markers are appended directly.
    public Optional<TransactionParticipant> participant(String topicName) {
        return Optional.ofNullable(participants.get(topicName));
    }

    public ApiHandler findCoordinatorHandler(AdvertisedAddress addresses) {
        return new FindCoordinatorHandler(this, addresses);
    }

    /// Call this before the replicas close.
    @Override
    public void close() {
        all.forEach(LazyCoordinator::close);
    }
}
