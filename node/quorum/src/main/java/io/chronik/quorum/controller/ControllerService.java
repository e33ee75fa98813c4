package io.chronik.quorum.controller;

import io.chronik.base.Lane;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.Members;
import io.chronik.metadata.controller.balancing.DiskReport;
import io.chronik.metadata.controller.nodes.Impairment;
import io.chronik.metadata.controller.partitions.ElrPolicy;
import io.chronik.metadata.controller.partitions.LogEnds;
import io.chronik.metadata.controller.recovery.LostHistory;
import io.chronik.metadata.source.ImageListener;
import io.chronik.net.response.ErrorResponses;
import io.chronik.quorum.AppliedImage;
import io.chronik.quorum.MetadataLog;
import io.chronik.quorum.NodeIdentity;
import io.chronik.quorum.controller.ControllerRequest.Context;
import io.chronik.quorum.controller.DecisionQueue.Origin;
import io.chronik.quorum.host.RaftHost;
import io.chronik.quorum.quota.MutationQuotas;
import io.chronik.replication.WallClock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InconsistentClusterIdException;
import org.apache.kafka.common.errors.NotControllerException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.message.BrokerRegistrationResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The controller's I/O side. It runs decisions one at a time ([DecisionQueue]), proposes their commands, and
/// responds once they are committed and applied on this node.
///
/// A decision sees all earlier decisions, committed or not, because it works on the *newest* image: the committed
/// one with all later proposals applied. This is safe because proposals are committed in order. If this node loses
/// its leadership, they all fail and the newest image is discarded.
///
///     Starting --leader known--> Following <--elections--> Leading
///
/// At most [#MAX_PENDING] requests are in progress. Further ones fail immediately with REQUEST_TIMED_OUT.
public final class ControllerService implements MetadataService, RaftHost.Events {
    static final int MAX_PENDING = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(ControllerService.class);
    private static final int NO_LEADER = -1;
    /// The listener between nodes. Its name matters only for responses that contain a leader's address.
    static final String RAFT_LISTENER = "CONTROLLER";

    private final Lane lane;
    private final NodeIdentity identity;
    private final MetadataLog raft;
    private final AppliedImage image;
    private final ControllerSettings settings;
    private final ConfigCatalog catalog;
    private final AtomicInteger pending = new AtomicInteger();
    private final ControllerTimeouts timeouts;
    private final MutationQuotas limits;
    private final DecisionQueue decisions;
    private final AwaitedVoters awaitedVoters = new AwaitedVoters();
    private volatile LogEnds logEnds = new LogEnds();

    /// Keyed by node id, from the heartbeats of this term.
    private final Map<Integer, DiskReport> disks = new ConcurrentHashMap<>();

    private Role role = new Role.Starting(new ArrayList<>());
    /// The last known controller.
    private int lastController = NO_LEADER;
    /// When a connection to [#lastController] was last closed or refused, if one was.
    private OptionalLong controllerLostMs = OptionalLong.empty();
    private volatile NodeProbe probe = NodeProbe.NONE;
    private volatile Supplier<Map<Integer, Impairment>> handedOver = Map::of;
    private volatile WallClock clock = System::currentTimeMillis;
    private volatile BooleanSupplier isCopy = () -> false;
    private volatile int controllerId = NO_LEADER;

    /// The latest epoch in which this node was the controller.
    private volatile int leadingEpoch = -1;

    private final List<Runnable> controllerChanges = new CopyOnWriteArrayList<>();

    private sealed interface Role {
        /// No leader has been known yet, so requests wait.
        record Starting(List<Runnable> waiting) implements Role {}

        record Following() implements Role {}

        /// `newest` is the image with all proposals applied. `last` completes when the last proposal has been
        /// applied.
        record Leading(
                int epoch,
                ClusterImage newest,
                CompletableFuture<Long> last,
                NodeSupervision nodes,
                ControllerTasks tasks)
                implements Role {}
    }

    /// Makes every decision on `lane`, for a simulation that has one thread.
    public ControllerService(
            Lane lane,
            NodeIdentity identity,
            MetadataLog raft,
            AppliedImage image,
            ControllerSettings settings,
            ConfigCatalog catalog) {
        this(lane, null, identity, raft, image, settings, catalog);
    }

    /// Runs the decisions about requests on `decider`.
    public ControllerService(
            Lane lane,
            @Nullable Executor decider,
            NodeIdentity identity,
            MetadataLog raft,
            AppliedImage image,
            ControllerSettings settings,
            ConfigCatalog catalog) {
        this.lane = lane;
        this.decisions = new DecisionQueue(lane, decider);
        this.identity = identity;
        this.raft = raft;
        this.image = image;
        this.settings = settings;
        this.catalog = catalog;
        this.limits = new MutationQuotas(settings.brokerProperties(), System::nanoTime);
        this.timeouts = ControllerTimeouts.of(settings.brokerProperties());
        image.addListener(awaitedVoters);
    }

    /// Sets how a new controller detects nodes whose process has exited. Call it before the quorum starts. Without
    /// a probe, the controller waits for their session timeouts.
    public void probeNodesWith(NodeProbe nodeProbe) {
        probe = nodeProbe;
    }

    /// Sets the clock by which topics in the trash and delegation tokens expire.
    public void useClock(WallClock agreed) {
        clock = agreed;
    }

    /// Sets how a new controller knows that its data directory may be from a cold backup. Call it before the quorum
    /// starts.
    public void noticeCopyWith(BooleanSupplier directoryIsCopy) {
        isCopy = directoryIsCopy;
    }

    /// `told` runs on the controller's lane whenever the quorum's leader or epoch changes.
    public void onControllerChange(Runnable told) {
        controllerChanges.add(told);
    }

    /// What the nodes have last reported about their disks, if this node is the controller. Thread-safe.
    public Map<Integer, DiskReport> diskReports() {
        return Map.copyOf(disks);
    }

    /// The nodes that have handed over their partitions, if this node is the controller. Thread-safe.
    public Map<Integer, Impairment> handedOver() {
        return handedOver.get();
    }

    /// How many ISR members `acks=all` needs, as the controller counts them; 0 for an unknown partition. Thread-safe.
    public int requiredInSync(TopicIdPartition id) {
        ClusterImage current = image.current();
        ElrPolicy policy = new ElrPolicy(current, settings.effective(catalog, current));
        return current.partition(id)
                .map(state -> policy.required(current.topic(id.topicId()).orElseThrow(), state))
                .orElse(0);
    }

    @Override
    public ClusterImage image() {
        return image.current();
    }

    @Override
    public Members members() {
        ClusterImage current = image.current();
        return settingsFor(current).members(current);
    }

    private ControllerSettings settingsFor(ClusterImage newest) {
        return settings.awaiting(awaitedVoters.among(raft.position().voters(), newest));
    }

    @Override
    public int controllerId() {
        return controllerId;
    }

    @Override
    public String clusterId() {
        return identity.clusterId();
    }

    @Override
    public void addListener(ImageListener listener) {
        image.addListener(listener);
    }

    @Override
    public <Q extends ApiMessage, A extends ApiMessage> CompletableFuture<A> submit(
            ControllerRequest<Q, A> spec, Q request) {
        return switch (spec.work()) {
            case ControllerRequest.Work.Decide<Q, A>(var decider) ->
                decide(
                        originOf(spec),
                        newest -> decider.decide(
                                request,
                                new Context(
                                        newest,
                                        settingsFor(newest),
                                        catalog,
                                        limits,
                                        diskReports(),
                                        logEnds,
                                        clock.nowMs())));
            case ControllerRequest.Work.ForwardToQuorum<Q, A>(var completed) ->
                forwardToQuorum(
                        spec.api(), VoterRequests.withInternalId(completed.apply(request, image.current()), identity));
        };
    }

    private static Origin originOf(ControllerRequest<?, ?> spec) {
        return ControllerRequests.OF_NODES.stream().anyMatch(row -> row.api() == spec.api())
                ? Origin.NODE
                : Origin.CLIENT;
    }

    /// A node that is not the quorum's leader reports that in the response itself.
    @SuppressWarnings("unchecked") // The API decides the type of the response.
    private <A extends ApiMessage> CompletableFuture<A> forwardToQuorum(ApiKeys api, ApiMessage request) {
        return raft.handle(RAFT_LISTENER, api.latestVersion(), request)
                .thenApply(result -> (A) result)
                .toCompletableFuture();
    }

    // ---- Requests of nodes, on the internal listener ----

    /// Registers a new process of a node. It stays fenced until its heartbeats show that it has caught up with the
    /// metadata.
    public CompletableFuture<BrokerRegistrationResponseData> registerBroker(BrokerRegistrationRequestData request) {
        if (!request.clusterId().equals(identity.internalClusterId())) {
            return CompletableFuture.failedFuture(new InconsistentClusterIdException(
                    "This is cluster " + identity.internalClusterId() + ", not " + request.clusterId() + "."));
        }
        return asController(leading -> leading.nodes().register(RegistrationRequests.of(request)))
                .thenApply(registered -> new BrokerRegistrationResponseData().setBrokerEpoch(registered.epoch()));
    }

    /// Handles a heartbeat that arrived on `connection`. It responds immediately, unless the node's state changes.
    public CompletableFuture<BrokerHeartbeatResponseData> brokerHeartbeat(
            BrokerHeartbeatRequestData request, long connection) {
        return asController(leading -> {
            var response = leading.nodes().heartbeat(request, connection);
            DiskReportField.read(request).ifPresent(report -> disks.put(request.brokerId(), report));
            return response;
        });
    }

    /// A connection that carried heartbeats of the node has closed.
    public void onDisconnected(int node, long connection) {
        lane.execute(() -> {
            if (role instanceof Role.Leading leading) leading.nodes().onDisconnected(node, connection);
        });
    }

    @Override
    public void onLeaderDisconnected(int leaderId) {
        lane.execute(() -> {
            if (leaderId == lastController) controllerLostMs = OptionalLong.of(lane.nowMs());
        });
    }

    @Override
    public void onLeader(int leaderId, int epoch) {
        ClusterImage committed = image.current();
        lane.execute(() -> {
            onLeader(leaderId, epoch, committed);
            controllerChanges.forEach(Runnable::run);
        });
    }

    private void onLeader(int leaderId, int epoch, ClusterImage committed) {
        Role before = role;
        if (before instanceof Role.Starting && leaderId == NO_LEADER) return;
        if (before instanceof Role.Leading leading) {
            if (leaderId == identity.nodeId() && leading.epoch() == epoch) return;
            leading.nodes().end();
            leading.tasks().end();
            disks.clear();
            handedOver = Map::of;
        }
        controllerId = leaderId;
        if (leaderId == identity.nodeId()) lead(epoch, committed);
        else role = new Role.Following();
        if (leaderId != NO_LEADER) {
            lastController = leaderId;
            controllerLostMs = OptionalLong.empty();
        }
        if (before instanceof Role.Starting(List<Runnable> waiting)) waiting.forEach(Runnable::run);
    }

    private void lead(int epoch, ClusterImage committed) {
        leadingEpoch = epoch;
        Term term = new Term(epoch);
        NodeSupervision nodes = new NodeSupervision(lane, identity.nodeId(), term, settings, catalog, timeouts);
        logEnds = nodes.logEnds();
        VoterTask voters =
                new VoterTask(lane, raft, term::committed, identity.internalClusterId(), settings.brokerProperties());
        BalancerTask balancer = new BalancerTask(lane, term::decideOffLane, this::diskReports, settings, catalog);
        PreferredLeaderTask leaders =
                new PreferredLeaderTask(lane, term::decideOffLane, term::newest, timeouts.balanceMs());
        ControllerTasks tasks = new ControllerTasks(
                lane,
                term,
                nodes.liveness(),
                settings,
                catalog,
                voters,
                balancer,
                leaders,
                () -> clock.retentionNowMs());
        role = new Role.Leading(
                epoch, committed, CompletableFuture.completedFuture(committed.appliedIndex()), nodes, tasks);
        handedOver = nodes.handOvers()::current;
        // It precedes every registration, so no node serves without it.
        if (isCopy.getAsBoolean() && LostHistory.isRecorded(committed)) {
            LOG.atInfo().log("this data directory was moved or restored, so new schemas get higher ids");
            var _ = term.decide(newest -> new Decision<>(LostHistory.ofCopy(newest, clock.nowMs()), true));
        }
        nodes.begin(lastController, timeouts.fetchTimeoutMs(), controllerLostMs, probe);
        tasks.begin();
    }

    /// The controller in one epoch.
    private final class Term implements NodeSupervision.Decisions {
        private final int epoch;

        Term(int epoch) {
            this.epoch = epoch;
        }

        @Override
        public <R> CompletableFuture<R> decide(Function<ClusterImage, Decision<R>> decision) {
            return ControllerService.this.decide(newest -> {
                if (!(role instanceof Role.Leading leading) || leading.epoch() != epoch) throw notController();
                return decision.apply(newest);
            });
        }

        /// Use it for a decision that may take long.
        CompletableFuture<Boolean> decideOffLane(Function<ClusterImage, Decision<Boolean>> decision) {
            return ControllerService.this.decide(Origin.CLIENT, newest -> {
                if (leadingEpoch != epoch) throw notController();
                return decision.apply(newest);
            });
        }

        @Override
        public ClusterImage newest() {
            return role instanceof Role.Leading leading ? leading.newest() : image.current();
        }

        @Override
        public ClusterImage committed() {
            return image.current();
        }

        @Override
        public boolean resign() {
            if (raft.position().voters().size() < 3) return false;
            raft.resign(epoch);
            return true;
        }
    }

    /// Runs `work` on the lane if this node is the controller.
    private <R> CompletableFuture<R> asController(Function<Role.Leading, CompletableFuture<R>> work) {
        CompletableFuture<R> reply = new CompletableFuture<>();
        lane.execute(() -> asController(work, reply));
        return reply;
    }

    private <R> void asController(Function<Role.Leading, CompletableFuture<R>> work, CompletableFuture<R> reply) {
        switch (role) {
            case Role.Starting(List<Runnable> waiting) -> waiting.add(() -> asController(work, reply));
            case Role.Following() -> reply.completeExceptionally(notController());
            case Role.Leading leading -> {
                try {
                    forward(work.apply(leading), reply);
                } catch (RuntimeException | StackOverflowError failure) {
                    reply.completeExceptionally(told(failure));
                }
            }
        }
    }

    private static <R> void forward(CompletableFuture<R> from, CompletableFuture<R> to) {
        var _ = from.whenComplete((value, failure) -> {
            if (failure == null) to.complete(value);
            else to.completeExceptionally(ErrorResponses.causeOf(failure));
        });
    }

    private <R> CompletableFuture<R> decide(Function<ClusterImage, Decision<R>> decision) {
        return decide(Origin.CONTROLLER, decision);
    }

    private <R> CompletableFuture<R> decide(Origin origin, Function<ClusterImage, Decision<R>> decision) {
        CompletableFuture<R> reply = new CompletableFuture<>();
        if (pending.incrementAndGet() > MAX_PENDING) {
            pending.decrementAndGet();
            reply.completeExceptionally(new TimeoutException("too many metadata changes are in progress; retry later"));
            return reply;
        }
        var _ = reply.whenComplete((value, failure) -> pending.decrementAndGet());
        lane.execute(() -> enqueue(origin, decision, reply));
        return reply;
    }

    private <R> void enqueue(Origin origin, Function<ClusterImage, Decision<R>> decision, CompletableFuture<R> reply) {
        decisions.enqueue(origin, () -> {
            switch (role) {
                case Role.Starting(List<Runnable> waiting) -> waiting.add(() -> enqueue(origin, decision, reply));
                case Role.Following() -> reply.completeExceptionally(notController());
                case Role.Leading leading -> decisions.decide(origin, () -> propose(leading, decision, reply));
            }
        });
    }

    /// Decides and proposes, possibly off the lane. Returns what is left to do on the lane.
    private <R> Runnable propose(
            Role.Leading leading, Function<ClusterImage, Decision<R>> decision, CompletableFuture<R> reply) {
        try {
            Decision<R> decided = decision.apply(leading.newest());
            R result = decided.reply();
            if (decided.commands().isEmpty()) return () -> onDecided(leading, result, reply);
            ClusterImage newest = leading.newest();
            List<Command> commands = LostHistory.withElections(newest, decided.commands(), clock.nowMs());
            for (Command command : commands) {
                settings.metadataVersions().check(command, newest);
                newest = newest.apply(command);
            }
            CompletableFuture<Long> applied = raft.propose(leading.epoch(), commands);
            Role.Leading next = new Role.Leading(leading.epoch(), newest, applied, leading.nodes(), leading.tasks());
            return () -> onDecided(next, result, reply);
        } catch (RuntimeException | StackOverflowError failure) {
            return () -> reply.completeExceptionally(told(failure));
        }
    }

    /// The term may have ended while the decision was made. Then its image is not the newest one of any later term.
    private <R> void onDecided(Role.Leading after, R result, CompletableFuture<R> reply) {
        if (role instanceof Role.Leading now && now.epoch() == after.epoch()) role = after;
        // A response may depend on an earlier decision, so even one without commands waits for that to commit.
        var _ = after.last().whenComplete((index, failure) -> {
            if (failure == null) reply.complete(result);
            else reply.completeExceptionally(failure);
        });
    }

    /// A failed decision has changed nothing, so the request fails and the controller continues. Otherwise one bad
    /// request could stop one controller after another.
    private static ApiException told(Throwable failure) {
        if (failure instanceof ApiException rejected) return rejected;
        LOG.atError().setCause(failure).log("the controller failed to process a metadata change");
        return new UnknownServerException("the controller failed to process the request", failure);
    }

    private static NotControllerException notController() {
        return new NotControllerException("This is not the correct controller for this cluster.");
    }
}
