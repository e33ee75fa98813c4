package io.chronik.server.wiring;

import io.chronik.api.FindingKind;
import io.chronik.host.config.NodeConfig;
import io.chronik.metadata.controller.nodes.Impairment;
import io.chronik.net.listener.SocketServer;
import io.chronik.partitions.handover.Fitness;
import io.chronik.quorum.membership.ControllerSession;
import io.chronik.quorum.membership.RegistrationSettings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the [ClusterMember] of a real node, from registration to controlled shutdown. The node admits clients while
/// the controller has it unfenced, and closes their connections while it may be partitioned from the cluster,
/// because they would wait here in vain.
final class NodeMembership implements AutoCloseable, ControllerSession.Events {
    private static final Logger LOG = LoggerFactory.getLogger(NodeMembership.class);
    /// How long a stop waits for other nodes to take over leadership. Each replica adds a millisecond.
    private static final long CONTROLLED_SHUTDOWN_MS = 5_000;

    private static final long MAX_CONTROLLED_SHUTDOWN_MS = 60_000;

    private final NodeResources resources;
    private final MetadataQuorum quorum;
    private final ClusterMember member;
    private final Fitness fitness;
    /// A task on its way through the clients' event loops. Used on the sentinel's thread.
    private @Nullable CompletableFuture<Void> round;
    private volatile boolean serving;
    private @Nullable SocketServer clients;

    NodeMembership(NodeResources resources, MetadataQuorum quorum) {
        this.resources = resources;
        this.quorum = quorum;
        NodePeers peers = resources.peers();
        this.member = new ClusterMember(
                sessionSettings(resources, quorum),
                new ClusterMember.Quorum(quorum.controller(), quorum.image(), quorum.log()),
                new ClusterMember.Environment(
                        peers.network(),
                        resources.lanes().lane("controller session", peers.clock()),
                        resources.lanes()::lane,
                        peers.clocks().sessions(),
                        failure -> resources.node().fatal().fail("the controller rejected this node", failure)),
                this);
        this.fitness = new Fitness(
                quorum.image(),
                quorum.log(),
                member.session(),
                new Fitness.Environment(
                        resources.lanes().lane("lease", peers.clock()),
                        peers.clocks().sessions(),
                        peers.network(),
                        resources.disk()));
        resources.node().context().health().add(FindingKind.IMPAIRMENT, this::findings);
        resources.metrics().handOver().watch(fitness.check()::condition, this::handedOver);
    }

    private static RegistrationSettings sessionSettings(NodeResources resources, MetadataQuorum quorum) {
        NodeConfig config = resources.config();
        Map<String, Integer> ports = new HashMap<>(resources.node().ports());
        ports.put(config.listeners().internal().name(), resources.peers().port());
        return new RegistrationSettings(
                config.nodeId(),
                quorum.identity().internalClusterId(),
                quorum.identity().directoryId(),
                Uuid.randomUuid(),
                ListenerAddresses.toRegister(
                        config.listeners(), ports, () -> OwnHost.of(config.cluster(), config.nodeId())),
                config.rack(),
                quorum.recoveredIndex(),
                resources.store().cleanShutdown().foundEpoch(),
                config.cluster().heartbeatMs(),
                config.cluster().sessionTimeoutMs());
    }

    ClusterMember member() {
        return member;
    }

    Fitness fitness() {
        return fitness;
    }

    /// Why this node has handed over its partitions, if it has.
    Optional<Impairment> handedOver() {
        Impairment own = fitness.check().condition().impairment();
        return !serving && own != Impairment.NONE
                ? Optional.of(own)
                : member.session().handedOver();
    }

    /// The controller reports the hand-overs, because a node with a stalled disk may be unable to.
    private List<String> findings() {
        List<String> findings = new ArrayList<>();
        quorum.controller()
                .handedOver()
                .forEach((node, cause) ->
                        findings.add("Node " + node + " has handed over its partitions: " + cause.text() + "."));
        Impairment own = fitness.check().condition().impairment();
        if (own != Impairment.NONE && handedOver().isEmpty())
            findings.add("This node is impaired: " + own.text() + ".");
        return findings;
    }

    /// Whether an event loop that would have to close client connections is blocked, usually on the disk.
    /// A true result is in doubt, and the caller asks again until it is false.
    boolean isStuck() {
        boolean isReplaced = !serving || handedOver().isPresent();
        if (round != null && round.isDone()) round = null;
        else if (round == null && isReplaced)
            round = CompletableFuture.runAsync(() -> {}, resources.loops().throughAll()::execute);
        return (isReplaced && round != null) || fitness.check().isOverdue();
    }

    boolean isRegistered() {
        return member.session().epoch() != ControllerSession.NO_EPOCH;
    }

    boolean isServing() {
        return serving;
    }

    @Override
    public void onRegistered(long nodeEpoch) {
        resources.store().cleanShutdown().onRegistered(nodeEpoch);
        resources.lanes().workers().execute(() -> resources.directory().registered(nodeEpoch));
    }

    @Override
    public synchronized void onServing(boolean unfenced) {
        serving = unfenced;
        if (clients != null) clients.admit(unfenced);
    }

    /// From now on, `server` admits clients only while the node is serving.
    synchronized void admitThrough(SocketServer server) {
        clients = server;
        server.admit(serving);
    }

    /// Asks the controller to move leadership to other nodes, then ends the session.
    @Override
    public void close() {
        fitness.check().stop();
        boolean alone = quorum.controller().image().nodes().size() <= 1;
        if (resources.config().cluster().controlledShutdown() && !alone) {
            long replicas = quorum.controller()
                    .image()
                    .replicas()
                    .replicasOn(resources.config().nodeId());
            long timeoutMs = Math.min(MAX_CONTROLLED_SHUTDOWN_MS, CONTROLLED_SHUTDOWN_MS + replicas);
            try {
                member.session().shutDown().get(timeoutMs, TimeUnit.MILLISECONDS);
            } catch (TimeoutException | ExecutionException late) {
                LOG.atWarn().setCause(late).log("controlled shutdown did not complete in time; stopping anyway");
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        }
        member.session().stop();
    }
}
