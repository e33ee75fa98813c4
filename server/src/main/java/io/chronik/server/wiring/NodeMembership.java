package io.chronik.server.wiring;

import io.chronik.metadata.NodeImage;
import io.chronik.server.config.NodeConfig;
import io.chronik.server.membership.ControllerSession;
import io.chronik.server.membership.SessionSettings;
import io.chronik.server.net.listener.SocketServer;
import io.chronik.server.partitions.LossReport;
import io.chronik.server.partitions.PartitionRegistry;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// This node as one of its cluster, from its registration to its farewell. It serves clients while the controller
/// counts on it, and sends them away while it may be cut off from the others: they would wait here for nothing.
public final class NodeMembership implements AutoCloseable, ControllerSession.Events {
    private static final Logger LOG = LoggerFactory.getLogger(NodeMembership.class);
    /// For handing over what it leads; then it goes all the same.
    private static final long FAREWELL_MS = 5_000;

    private final NodeResources ground;
    private final NodeConfig config;
    private final MetadataQuorum quorum;
    private final Consumer<Throwable> onFatal;
    private final CompletableFuture<Long> registered = new CompletableFuture<>();
    private volatile @Nullable ControllerSession session;
    private volatile boolean serving;
    private @Nullable SocketServer clients;

    public NodeMembership(NodeResources ground, MetadataQuorum quorum, Consumer<Throwable> onFatal) {
        this.ground = ground;
        this.config = ground.config();
        this.quorum = quorum;
        this.onFatal = onFatal;
    }

    /// Of the present registration, [ControllerSession#NO_EPOCH] before it.
    public long nodeEpoch() {
        ControllerSession known = session;
        return known == null ? ControllerSession.NO_EPOCH : known.epoch();
    }

    boolean serving() {
        return serving;
    }

    /// Registers, opens the replicas that are assigned here, and returns when the controller counts on this node.
    public void enter(List<NodeImage.Endpoint> endpoints, PartitionRegistry registry, LossReport lost) {
        ControllerSession opened = new ControllerSession(
                new SessionSettings(
                        config.nodeId(),
                        quorum.identity().clusterId(),
                        quorum.identity().directoryId(),
                        Uuid.randomUuid(),
                        endpoints,
                        config.rack(),
                        quorum.recoveredIndex(),
                        config.cluster().heartbeatMs(),
                        config.cluster().sessionTimeoutMs()),
                ground.strands().lane("controller session", ground.peers().clock()),
                ground.peers().clocks().sessions(),
                ground.peers().network(),
                quorum.log(),
                this,
                onFatal);
        session = opened;
        quorum.controller().onControllerChange(opened::onLeader);
        CompletableFuture<Void> counted = opened.start();
        registry.enter(quorum.image(), registered.join()).join();
        registry.reportLost(lost).join();
        opened.onReplicasOpen();
        counted.join();
    }

    @Override
    public void onRegistered(long nodeEpoch) {
        registered.complete(nodeEpoch);
        ground.strands().workers().execute(() -> ground.directory().registered(nodeEpoch));
    }

    @Override
    public synchronized void onServing(boolean counted) {
        serving = counted;
        if (clients != null) clients.admit(counted);
    }

    /// Clients come through `network` from now on.
    public synchronized void admitThrough(SocketServer network) {
        clients = network;
        network.admit(serving);
    }

    /// Lets others lead first.
    @Override
    public void close() {
        ControllerSession known = session;
        if (known == null) return;
        boolean alone = quorum.controller().image().nodes().size() <= 1;
        if (config.cluster().controlledShutdown() && !alone) {
            try {
                known.shutDown().get(FAREWELL_MS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException | ExecutionException late) {
                LOG.atWarn().setCause(late).log("the controller did not let this node go in time; it goes");
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            }
        }
        known.stop();
    }
}
