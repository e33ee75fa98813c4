package io.chronik.quorum.membership;

import io.chronik.base.Lane;
import io.chronik.host.liveness.LoadAwareClock;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.controller.nodes.Impairment;
import io.chronik.metadata.controller.nodes.NodeCondition;
import io.chronik.net.peer.PeerConnection;
import io.chronik.net.peer.PeerConnection.PeerResponse;
import io.chronik.net.peer.PeerConnection.Reason;
import io.chronik.net.peer.PeerNetwork;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.quorum.MetadataLog;
import io.chronik.quorum.MetadataLog.Leader;
import io.chronik.quorum.controller.ConditionField;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.errors.InconsistentClusterIdException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.message.BrokerRegistrationResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.BrokerHeartbeatResponse;
import org.apache.kafka.common.requests.BrokerRegistrationResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This node's session with the controller. The node registers, sends heartbeats, is unfenced once its replicas are
/// open and it has caught up with the metadata, and requests a controlled shutdown when it stops. Everything runs
/// on the session's lane.
///
///     Registration:  Registering --accepted--> Fenced <--heartbeat response--> Serving
///                    any --the controller does not know this epoch--> Registering
///     Exchange:      Scheduled --send--> Awaiting --response, failure--> Scheduled
///                    Awaiting --new leader, closed connection--> Awaiting, for another request
///                    any --stop(), a fatal response--> Stopped
///     Intent:        Staying --shutDown()--> Leaving
///
/// A node that has had no heartbeat response for most of the session timeout is *isolated*. It stops serving
/// clients, because they would wait here for partitions that are about to get other leaders. Safety does not depend
/// on this; leader epochs provide it. The controller itself is never isolated.
///
/// Isolation is measured on a [LoadAwareClock], so neither a pause of this node nor an overloaded machine causes
/// it. Heartbeats are sent in real time, because the controller's machine might not be overloaded.
public final class ControllerSession {
    /// Called on the session's lane; must not block.
    public interface Events {
        /// The node has registered with this epoch. Called again if it has to register again.
        void onRegistered(long nodeEpoch);

        /// True when the node is unfenced; false when it is fenced or isolated.
        void onServing(boolean serving);
    }

    /// The epoch of a node that is not registered.
    public static final long NO_EPOCH = -1;

    /// The fraction of the session timeout without a response after which a node is isolated.
    private static final double ISOLATED_AFTER = 0.8;

    static final long NO_LEADER_RETRY_MS = 20;
    /// The heartbeat interval of a node that is ready but still fenced.
    static final long FENCED_BEAT_MS = 25;
    /// The longest interval between checks for a new leader and for isolation.
    static final long WATCH_MS = 500;
    /// How long a stopping node waits for any controller response before it gives up on a controlled shutdown.
    static final long LEAVE_ALONE_MS = 1_500;
    static final long REGISTER_RETRY_MS = 100;

    /// The controller's own node sends only one heartbeat per session timeout.
    private static final int SILENT_SESSIONS = 5;

    private static final Logger LOG = LoggerFactory.getLogger(ControllerSession.class);

    private final RegistrationSettings node;
    private final Lane lane;
    private final LoadAwareClock clock;
    private final PeerNetwork peers;
    private final MetadataLog log;
    private final Events events;
    private final Consumer<Throwable> onFatal;
    private final CompletableFuture<Void> firstServing = new CompletableFuture<>();
    private final CompletableFuture<Void> mayShutDown = new CompletableFuture<>();
    private final Set<Integer> watched = new HashSet<>();

    private volatile Registration registration = new Registration.Registering();
    private Exchange exchange = new Exchange.Scheduled(() -> {});
    private Intent intent = new Intent.Staying();

    // What the node has told the session.
    private List<RawTaggedField> attached = List.of();
    private NodeCondition condition = NodeCondition.GOOD;
    private boolean withdrawn;
    private boolean replicasOpen;

    private volatile Optional<Impairment> handedOver = Optional.empty();
    private volatile boolean reportedServing;
    /// A time in real time, so that it also passes while the lane is blocked.
    private volatile long connectedUntilMs = Long.MIN_VALUE;

    private boolean isCutOff;
    private long lastHeardMs;
    private long requestCount;
    private @Nullable Leader lastLeader;
    private @Nullable Errors lastError;

    private sealed interface Registration {
        record Registering() implements Registration {}

        record Fenced(long epoch) implements Registration {}

        record Serving(long epoch) implements Registration {}
    }

    private sealed interface Exchange {
        record Scheduled(Lane.Timer timer) implements Exchange {}

        /// Only the response to this request is processed. `ready` and `intent` are what it has told the controller.
        record Awaiting(long requestId, long sentMs, boolean ready, Intent intent) implements Exchange {}

        record Stopped() implements Exchange {}
    }

    private sealed interface Intent {
        record Staying() implements Intent {}

        /// Each heartbeat requests a shutdown.
        record Leaving(long sinceMs) implements Intent {}
    }

    /// `lane` must not be shared.
    public ControllerSession(
            RegistrationSettings node,
            Lane lane,
            LoadAwareClock clock,
            PeerNetwork peers,
            MetadataLog log,
            Events events,
            Consumer<Throwable> onFatal) {
        this.node = node;
        this.lane = lane;
        this.clock = clock;
        this.peers = peers;
        this.log = log;
        this.events = events;
        this.onFatal = onFatal;
    }

    /// Starts to register. The future completes when the node is first unfenced.
    public CompletableFuture<Void> start() {
        lane.execute(() -> {
            lastHeardMs = nowMs();
            send();
            watch();
        });
        return firstServing;
    }

    /// The node's replicas are open, so it may be unfenced.
    public void onReplicasOpen() {
        lane.execute(() -> {
            replicasOpen = true;
            if (registration instanceof Registration.Fenced) sendNow();
        });
    }

    /// The metadata quorum's leader has changed, possibly to none.
    public void onLeader() {
        lane.execute(this::sendNow);
    }

    /// Requests a controlled shutdown. Completes when the controller has moved this node's leaderships, or when no
    /// controller responds. It may never complete, so the caller must apply a timeout.
    public CompletableFuture<Void> shutDown() {
        lane.execute(() -> {
            if (!isLeaving()) intent = new Intent.Leaving(nowMs());
            sendNow();
        });
        return mayShutDown;
    }

    /// Sends `field` with the next heartbeat, in place of one that is still waiting. It is not sent again if it is
    /// lost.
    public void attach(RawTaggedField field) {
        lane.execute(() -> attached = List.of(field));
    }

    /// Sends `found` with every heartbeat from now on. A node that `withdraws` serves no clients, and asks to
    /// be fenced.
    public void report(NodeCondition found, boolean withdraws) {
        lane.execute(() -> {
            boolean news = withdraws != withdrawn
                    || found.impairment() != condition.impairment()
                    || !found.unreachable().equals(condition.unreachable());
            boolean rare = beatMs() > node.heartbeatMs() && !found.equals(condition);
            condition = found;
            withdrawn = withdraws;
            if (withdrawn) reportServing(false);
            if (news || rare) sendNow();
        });
    }

    /// Why the controller has this node hand over its partitions, if it does. Thread-safe.
    public Optional<Impairment> handedOver() {
        return handedOver;
    }

    /// Thread-safe.
    public boolean isServing() {
        return reportedServing;
    }

    /// Whether this node's metadata is current: the controller responds, and the node applies what it commits.
    /// A fenced node can be connected. Thread-safe.
    public boolean isConnected() {
        return lane.nowMs() < connectedUntilMs;
    }

    public RegistrationSettings settings() {
        return node;
    }

    /// No more heartbeats.
    public void stop() {
        lane.execute(() -> {
            cancelTimer();
            exchange = new Exchange.Stopped();
        });
    }

    /// The epoch of the current registration, or [#NO_EPOCH]. Thread-safe.
    public long epoch() {
        return switch (registration) {
            case Registration.Registering() -> NO_EPOCH;
            case Registration.Fenced(long epoch) -> epoch;
            case Registration.Serving(long epoch) -> epoch;
        };
    }

    private void sendNow() {
        // Keep waiting for the outstanding response, unless the leader has changed.
        if (exchange instanceof Exchange.Awaiting && log.leader().equals(lastLeader)) return;
        send();
    }

    private void send() {
        if (exchange instanceof Exchange.Stopped) return;
        cancelTimer();
        Leader leader = log.leader();
        if (isDeposed(leader)) {
            lastHeardMs = nowMs() - isolatedAfterMs() + deposedGraceMs();
            lane.after(deposedGraceMs() + 1, this::stopServingIfIsolated);
        }
        lastLeader = leader;
        if (!leader.known()) {
            sendAfter(NO_LEADER_RETRY_MS);
            return;
        }
        PeerConnection connection = peers.to(leader.nodeId(), Purpose.HEARTBEAT);
        if (watched.add(leader.nodeId()))
            connection.onClosed(reason -> lane.execute(() -> onClosed(leader.nodeId(), reason)));
        var sent = new Exchange.Awaiting(++requestCount, nowMs(), ready(), intent);
        exchange = sent;
        var _ = connection
                .send(request(), (int) Math.max(1, node.sessionTimeoutMs() / 2))
                .whenComplete((response, failure) -> lane.execute(() -> onResponse(sent, response, failure)));
    }

    private AbstractRequest.Builder<? extends AbstractRequest> request() {
        return registration instanceof Registration.Registering
                ? SessionRequests.registration(node)
                : SessionRequests.heartbeat(
                        node.nodeId(), epoch(), log.appliedIndex(), !ready(), isLeaving(), takeAttached());
    }

    private List<RawTaggedField> takeAttached() {
        List<RawTaggedField> taken = new ArrayList<>(attached);
        if (!condition.equals(NodeCondition.GOOD)) taken.add(ConditionField.of(condition));
        attached = List.of();
        return taken;
    }

    private boolean ready() {
        return (replicasOpen && !withdrawn) || isLeaving();
    }

    private boolean isLeaving() {
        return intent instanceof Intent.Leaving;
    }

    /// The controller has seen the connection close too, and fences this node unless it reconnects quickly.
    private void onClosed(int nodeId, Reason reason) {
        boolean broken = reason == Reason.CLOSED_BY_PEER || reason == Reason.TIMED_OUT;
        if (broken && log.leader().nodeId() == nodeId) send();
    }

    private void onResponse(Exchange.Awaiting sent, @Nullable PeerResponse response, @Nullable Throwable failure) {
        if (response != null) response.release().run();
        if (!exchange.equals(sent)) return;
        if (response == null) {
            LOG.atDebug().setCause(failure).log("no response from the controller");
            sendAfter(Math.min(node.heartbeatMs(), REGISTER_RETRY_MS));
            return;
        }
        switch (response.body()) {
            case BrokerRegistrationResponse registered -> onRegistration(registered.data(), sent);
            case BrokerHeartbeatResponse heartbeat -> onHeartbeat(heartbeat.data(), sent);
            default -> throw new IllegalStateException("not a registration or heartbeat response: " + response.body());
        }
    }

    private void onRegistration(BrokerRegistrationResponseData response, Exchange.Awaiting sent) {
        Errors error = Errors.forCode(response.errorCode());
        switch (error) {
            case NONE -> {
                registration = new Registration.Fenced(response.brokerEpoch());
                lastError = null;
                lastHeardMs = sent.sentMs();
                LOG.atInfo().addKeyValue("nodeEpoch", epoch()).log("registered");
                events.onRegistered(epoch());
                send();
            }
            case INCONSISTENT_CLUSTER_ID -> {
                exchange = new Exchange.Stopped();
                onFatal.accept(new InconsistentClusterIdException("the controller is not in cluster " + node.clusterId()
                        + ", which this data directory belongs to"));
            }
            case UNSUPPORTED_VERSION -> {
                exchange = new Exchange.Stopped();
                onFatal.accept(new UnsupportedVersionException("this cluster's metadata version ("
                        + MetadataVersions.FEATURE + ") is not supported by this release ("
                        + MetadataVersions.OF_THIS_RELEASE.supported()
                        + "); start the release that the other nodes run"));
            }
            default -> {
                logRejection("the controller rejected this node's registration; retrying", error);
                sendAfter(REGISTER_RETRY_MS);
            }
        }
    }

    private void onHeartbeat(BrokerHeartbeatResponseData response, Exchange.Awaiting sent) {
        Errors error = Errors.forCode(response.errorCode());
        switch (error) {
            case NONE -> {
                lastHeardMs = sent.sentMs();
                lastError = null;
                boolean fenced = response.isFenced();
                boolean wasFenced = !(registration instanceof Registration.Serving);
                registration = fenced ? new Registration.Fenced(epoch()) : new Registration.Serving(epoch());
                onContact(!fenced || response.isCaughtUp());
                if (fenced != wasFenced) onFencing(fenced);
                onHandedOver(ConditionField.read(response));
                reportServing(!fenced && !withdrawn);
                // Only now, or the start could end while the node still closes its clients' connections.
                if (!fenced) firstServing.complete(null);
                if (isLeaving() && response.shouldShutDown()) mayShutDown.complete(null);
                if (sent.ready() != ready() || !sent.intent().equals(intent)) send();
                else sendAfter(fenced && replicasOpen && !withdrawn ? FENCED_BEAT_MS : lane.aligned(beatMs()));
            }
            case STALE_BROKER_EPOCH, BROKER_ID_NOT_REGISTERED -> {
                logRejection("this node's registration is no longer valid; registering again", error);
                registration = new Registration.Registering();
                if (isLeaving()) mayShutDown.complete(null); // There is nothing to hand over.
                reportServing(false);
                send();
            }
            default -> {
                logRejection("the controller rejected a heartbeat", error);
                sendAfter(Math.min(node.heartbeatMs(), REGISTER_RETRY_MS));
            }
        }
    }

    private void onContact(boolean isCaughtUp) {
        boolean isCurrent = isCaughtUp && !withdrawn && condition.impairment() != Impairment.METADATA_STALE;
        connectedUntilMs =
                isCurrent ? lane.nowMs() + node.sessionTimeoutMs() * SILENT_SESSIONS * clock.factor() : Long.MIN_VALUE;
        if (isCutOff) LOG.atInfo().log("this node has reached the metadata quorum again");
        isCutOff = false;
    }

    /// The controller never fences itself. It needs its own heartbeats only for its index, condition and shutdown.
    private long beatMs() {
        if (isLeaving()) return Math.min(node.heartbeatMs(), LEAVE_ALONE_MS / 3);
        return log.leader().nodeId() == node.nodeId() && condition.equals(NodeCondition.GOOD)
                ? node.sessionTimeoutMs()
                : node.heartbeatMs();
    }

    private void onHandedOver(Optional<Impairment> cause) {
        if (cause.isPresent() && handedOver.isEmpty())
            LOG.atWarn()
                    .log("this node hands over its partitions: {}", cause.get().text());
        handedOver = cause;
    }

    private void onFencing(boolean fenced) {
        if (!fenced) LOG.atInfo().addKeyValue("nodeEpoch", epoch()).log("unfenced: this node can lead partitions");
        else if (!isLeaving())
            LOG.atWarn()
                    .addKeyValue("nodeEpoch", epoch())
                    .log("the controller has fenced this node, so it leaves ISRs and leads no partitions; the"
                            + " controller's log has the reason");
    }

    /// Logs each error once, not per heartbeat. NOT_CONTROLLER is normal during an election.
    private void logRejection(String what, Errors error) {
        if (error == lastError) return;
        lastError = error;
        var line = error == Errors.NOT_CONTROLLER ? LOG.atDebug() : LOG.atWarn();
        line.addKeyValue("error", error).log(what);
    }

    private void watch() {
        if (exchange instanceof Exchange.Stopped) return;
        if (!log.leader().equals(lastLeader) && log.leader().known()) send();
        stopServingIfIsolated();
        if (intent instanceof Intent.Leaving(long sinceMs) && nowMs() - Math.max(lastHeardMs, sinceMs) > LEAVE_ALONE_MS)
            mayShutDown.complete(null);
        lane.after(lane.aligned(untilNextWatchMs()), this::watch);
    }

    private long untilNextWatchMs() {
        long longestMs = Math.clamp(isolatedAfterMs() / 2, 1, WATCH_MS);
        long untilIsolatedMs = lastHeardMs + isolatedAfterMs() + 1 - nowMs();
        return untilIsolatedMs > 0 ? Math.min(longestMs, untilIsolatedMs) : longestMs;
    }

    private void stopServingIfIsolated() {
        if (exchange instanceof Exchange.Stopped || !isolated()) return;
        if (reportedServing || (connectedUntilMs != Long.MIN_VALUE && !isLeaving())) {
            isCutOff = true;
            LOG.atWarn()
                    .log("this node is cut off from the metadata quorum: no heartbeat response from the controller for"
                            + " most of broker.session.timeout.ms; closing client connections");
        }
        connectedUntilMs = Long.MIN_VALUE;
        reportServing(false);
    }

    /// Whether this node has just stopped being the controller. Its own heartbeats succeeded all along, but the
    /// other nodes had not heard from it for a whole fetch timeout, so the new controller will fence it that much
    /// sooner.
    private boolean isDeposed(Leader now) {
        return !isLeaving()
                && lastLeader != null
                && lastLeader.nodeId() == node.nodeId()
                && now.nodeId() != node.nodeId();
    }

    /// Long enough for one heartbeat to the new controller, so that an election alone closes no client connection.
    private long deposedGraceMs() {
        return node.sessionTimeoutMs() - isolatedAfterMs();
    }

    private long nowMs() {
        return clock.at(lane.nowMs());
    }

    private boolean isolated() {
        return nowMs() - lastHeardMs > isolatedAfterMs() && log.leader().nodeId() != node.nodeId();
    }

    private long isolatedAfterMs() {
        return (long) (ISOLATED_AFTER * node.sessionTimeoutMs());
    }

    private void reportServing(boolean serving) {
        if (reportedServing == serving) return;
        reportedServing = serving;
        events.onServing(serving);
    }

    private void sendAfter(long delayMs) {
        exchange = new Exchange.Scheduled(lane.after(delayMs, this::send));
    }

    private void cancelTimer() {
        if (exchange instanceof Exchange.Scheduled(Lane.Timer timer)) timer.cancel();
    }
}
