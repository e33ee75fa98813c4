package io.chronik.quorum.controller;

import io.chronik.base.Lane;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.nodes.Impairment;
import io.chronik.metadata.controller.nodes.NodeLifecycle;
import io.chronik.metadata.controller.nodes.NodeLifecycle.Registered;
import io.chronik.metadata.controller.nodes.NodeRegistration;
import io.chronik.metadata.controller.partitions.LogEnds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.spi.LoggingEventBuilder;

/// Handles the registrations and heartbeats of nodes for one term of this controller, and fences the nodes that
/// miss their heartbeats. Runs on the controller's lane.
final class NodeSupervision {
    private static final Logger LOG = LoggerFactory.getLogger(NodeSupervision.class);
    private static final long FIRST_STEP_MS = 200;
    private static final long MAX_STEP_PAUSE_MS = 400;

    /// The controller in this term.
    interface Decisions {
        <R> CompletableFuture<R> decide(Function<ClusterImage, Decision<R>> decision);

        /// The image with all proposals applied.
        ClusterImage newest();

        ClusterImage committed();

        /// Ends the term. False if the other voters are no majority.
        boolean resign();
    }

    private final Lane lane;
    private final int self;
    private final Decisions decisions;
    private final ControllerSettings settings;
    private final ConfigCatalog catalog;
    private final NodeLiveness liveness;
    private final HandOvers handOvers;
    private final LogEnds logEnds = new LogEnds();
    /// For each node in controlled shutdown, the index by which its partitions have new leaders.
    private final Map<Integer, Long> shutdownIndexes = new HashMap<>();
    /// The last epoch that was logged for each node.
    private final Map<Integer, Long> registeredEpochs = new HashMap<>();
    private Lane.Timer timer = () -> {};
    private boolean ended;

    NodeSupervision(
            Lane lane,
            int self,
            Decisions decisions,
            ControllerSettings settings,
            ConfigCatalog catalog,
            ControllerTimeouts times) {
        this.lane = lane;
        this.self = self;
        this.decisions = decisions;
        this.settings = settings;
        this.catalog = catalog;
        this.liveness = new NodeLiveness(times.liveness(), lane.nowMs());
        this.handOvers = new HandOvers(self, times.liveness().sessionMs(), decisions, this::lifecycle);
    }

    /// `formerController` was silent for `silentMs`. If its port refuses connections, its grace period began at
    /// `disconnectedAtMs`, so that it runs during the election.
    void begin(int formerController, long silentMs, OptionalLong disconnectedAtMs, NodeProbe probe) {
        ClusterImage image = decisions.committed();
        liveness.onTakeOver(image.nodes().values(), formerController, silentMs, image.appliedIndex(), lane.nowMs());
        propose(newest -> lifecycle(newest).overdue());
        for (NodeImage node : image.nodes().values()) {
            if (node.id() != self && !node.fenced()) {
                OptionalLong sinceMs = node.id() == formerController ? disconnectedAtMs : OptionalLong.empty();
                probe.probe(node.id(), () -> lane.execute(() -> onRefused(node, sinceMs)));
            }
        }
        checkDeadlines();
    }

    /// This node is no longer the controller.
    void end() {
        ended = true;
        timer.cancel();
    }

    NodeLiveness liveness() {
        return liveness;
    }

    LogEnds logEnds() {
        return logEnds;
    }

    HandOvers handOvers() {
        return handOvers;
    }

    CompletableFuture<Registered> register(NodeRegistration process) {
        CompletableFuture<Registered> registered = decisions.decide(newest -> {
            Decision<Registered> decision = lifecycle(newest).register(process, liveness::isHeard);
            liveness.onRegistering(process.nodeId(), decision.reply().epoch(), lane.nowMs());
            return decision;
        });
        var _ = registered.thenAccept(done -> onRegistered(process, done));
        return registered;
    }

    private void onRegistered(NodeRegistration process, Registered done) {
        long index = decisions.committed().appliedIndex();
        lane.execute(() -> {
            liveness.onRegistered(process.nodeId(), done.epoch(), index);
            // A node repeats its registration if the response is late, so log each epoch once.
            Long logged = registeredEpochs.put(process.nodeId(), done.epoch());
            if (logged == null || logged != done.epoch()) logRegistration(process, done);
        });
    }

    private void logRegistration(NodeRegistration process, Registered done) {
        var line = done.lostData() ? LOG.atError() : logAbout(process.nodeId());
        line.addKeyValue("node", process.nodeId())
                .addKeyValue("epoch", done.epoch())
                .log(
                        done.lostData()
                                ? "node registered with another or a stale data directory; its replicas leave the ISR and"
                                        + " are rebuilt from their leaders. Partitions without another replica may have lost records"
                                : "node registered; it stays fenced until it has caught up with the metadata");
    }

    /// Events about this node are logged by its own session already.
    private LoggingEventBuilder logAbout(int id) {
        return id == self ? LOG.atDebug() : LOG.atInfo();
    }

    CompletableFuture<BrokerHeartbeatResponseData> heartbeat(BrokerHeartbeatRequestData heartbeat, long connection) {
        NodeImage node = NodeLifecycle.checked(decisions.newest(), heartbeat.brokerId(), heartbeat.brokerEpoch());
        boolean caughtUp = liveness.onHeartbeat(
                node.id(), node.epoch(), connection, heartbeat.currentMetadataOffset(), lane.nowMs());
        Optional<Function<ClusterImage, Decision<Boolean>>> change = change(node, heartbeat, caughtUp);
        CompletableFuture<Boolean> changed =
                change.map(decisions::decide).orElseGet(() -> CompletableFuture.completedFuture(false));
        handOvers.onHeartbeat(heartbeat, change.isPresent() && node.fenced(), lane.nowMs());
        return changed.thenApply(_ -> response(heartbeat, caughtUp));
    }

    private Optional<Function<ClusterImage, Decision<Boolean>>> change(
            NodeImage node, BrokerHeartbeatRequestData heartbeat, boolean caughtUp) {
        return switch (node.state()) {
            case FENCED -> whenFenced(node, heartbeat, caughtUp);
            case ACTIVE -> whenActive(node, heartbeat);
            case SHUTTING_DOWN -> whenShuttingDown(node, heartbeat);
        };
    }

    private Optional<Function<ClusterImage, Decision<Boolean>>> whenFenced(
            NodeImage node, BrokerHeartbeatRequestData heartbeat, boolean caughtUp) {
        if (heartbeat.wantFence() || heartbeat.wantShutDown() || !caughtUp) return Optional.empty();
        logAbout(node.id())
                .addKeyValue("node", node.id())
                .addKeyValue("epoch", node.epoch())
                .log("node unfenced; it can lead partitions and rejoin ISRs");
        return Optional.of(newest -> lifecycle(newest).unfence(node.id(), node.epoch()));
    }

    private Optional<Function<ClusterImage, Decision<Boolean>>> whenActive(
            NodeImage node, BrokerHeartbeatRequestData heartbeat) {
        if (heartbeat.wantShutDown()) {
            LOG.atInfo()
                    .addKeyValue("node", node.id())
                    .log("node began a controlled shutdown; its partitions get new leaders and it leaves their ISRs");
            if (lifecycle(decisions.newest()).shutsDownInSteps(node.id())) continueShutdown(node, FIRST_STEP_MS);
            return Optional.of(newest -> lifecycle(newest).beginShutdown(node.id(), node.epoch()));
        }
        if (!heartbeat.wantFence()) return Optional.empty();
        logAbout(node.id())
                .addKeyValue("node", node.id())
                .log("node fenced: it asked to be, because its replicas are not open or its metadata is stale");
        return Optional.of(newest -> lifecycle(newest).withdraw(node.id(), node.epoch()));
    }

    private Optional<Function<ClusterImage, Decision<Boolean>>> whenShuttingDown(
            NodeImage node, BrokerHeartbeatRequestData heartbeat) {
        if (!heartbeat.wantShutDown()) return whenActive(node, heartbeat);
        if (!mayStop(node)) return Optional.empty();
        shutdownIndexes.remove(node.id());
        logAbout(node.id()).addKeyValue("node", node.id()).log("node fenced: its controlled shutdown is complete");
        return Optional.of(fence(node));
    }

    /// The nodes need about twice as long to take on their new roles as the controller to commit them.
    private void continueShutdown(NodeImage node, long pauseMs) {
        lane.after(pauseMs, () -> {
            long beganMs = lane.nowMs();
            var _ = decisions
                    .decide(newest -> lifecycle(newest).continueShutdown(node.id(), node.epoch()))
                    .thenAccept(hasChanged -> {
                        if (hasChanged)
                            continueShutdown(node, Math.min(MAX_STEP_PAUSE_MS, 2 * (lane.nowMs() - beganMs)));
                    });
        });
    }

    private Function<ClusterImage, Decision<Boolean>> fence(NodeImage node) {
        return newest -> lifecycle(newest).fence(node.id(), node.epoch());
    }

    /// Whether the node's partitions have new leaders, and the other nodes have applied that.
    private boolean mayStop(NodeImage node) {
        ClusterImage committed = decisions.committed();
        boolean known = committed
                .node(node.id())
                .filter(one -> one.state() == NodeImage.State.SHUTTING_DOWN)
                .isPresent();
        if (!known || !lifecycle(committed).mayStop(node.id())) return false;
        long index = shutdownIndexes.computeIfAbsent(node.id(), _ -> committed.appliedIndex());
        List<Integer> others = committed.nodes().values().stream()
                .filter(other -> other.mayLead() && other.id() != self)
                .map(NodeImage::id)
                .toList();
        return liveness.haveApplied(others, index);
    }

    private BrokerHeartbeatResponseData response(BrokerHeartbeatRequestData heartbeat, boolean caughtUp) {
        boolean fenced = decisions
                .committed()
                .node(heartbeat.brokerId())
                .map(NodeImage::fenced)
                .orElse(true);
        BrokerHeartbeatResponseData response = new BrokerHeartbeatResponseData();
        Impairment cause = handOvers.current().get(heartbeat.brokerId());
        if (cause != null) response.unknownTaggedFields().add(ConditionField.of(cause));
        return response.setIsCaughtUp(caughtUp)
                .setIsFenced(fenced)
                .setShouldShutDown(heartbeat.wantShutDown() && fenced);
    }

    void onDisconnected(int node, long connection) {
        liveness.onDisconnected(node, connection, lane.nowMs());
        scheduleCheck();
    }

    private void onRefused(NodeImage node, OptionalLong sinceMs) {
        if (ended) return;
        liveness.onRefused(node.id(), node.epoch(), sinceMs.orElse(lane.nowMs()));
        scheduleCheck();
    }

    private void checkDeadlines() {
        if (ended) return;
        for (NodeLiveness.Expired expired : liveness.expired(lane.nowMs())) {
            if (expired.node() != self) fence(expired);
        }
        scheduleCheck();
    }

    private void fence(NodeLiveness.Expired expired) {
        Optional<NodeImage> present =
                decisions.newest().node(expired.node()).filter(node -> node.epoch() == expired.epoch());
        if (present.isEmpty()) return;
        if (!present.get().fenced()) {
            LOG.atWarn()
                    .addKeyValue("node", expired.node())
                    .addKeyValue("epoch", expired.epoch())
                    .log("node fenced: {}; its partitions get new leaders and it leaves their ISRs", expired.reason());
        }
        shutdownIndexes.remove(expired.node());
        propose(newest ->
                lifecycle(newest).fence(expired.node(), expired.epoch()).commands());
    }

    private void scheduleCheck() {
        timer.cancel();
        long nowMs = lane.nowMs();
        timer = lane.after(lane.aligned(liveness.nextDueMs(nowMs) - nowMs), this::checkDeadlines);
    }

    private void propose(Function<ClusterImage, List<Command>> commands) {
        var _ = decisions.decide(newest -> new Decision<>(commands.apply(newest), true));
    }

    private NodeLifecycle lifecycle(ClusterImage image) {
        return new NodeLifecycle(image, settings, catalog);
    }
}
