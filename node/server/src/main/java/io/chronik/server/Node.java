package io.chronik.server;

import io.chronik.api.Lifecycle;
import io.chronik.host.config.HostPort;
import io.chronik.host.config.NodeConfig;
import io.chronik.net.RequestHandler;
import io.chronik.quorum.startup.Readiness;
import io.chronik.quorum.startup.RejoinNeeded;
import io.chronik.quorum.startup.StartChecks;
import io.chronik.server.feature.Features;
import io.chronik.server.feature.ServingContext;
import io.chronik.server.wiring.ClusterEntry;
import io.chronik.server.wiring.ConfiguredNode;
import io.chronik.server.wiring.InstalledNode;
import io.chronik.server.wiring.JoinedNode;
import io.chronik.server.wiring.MetadataQuorum;
import io.chronik.server.wiring.NodeResources;
import io.chronik.server.wiring.RegisteredNode;
import io.chronik.server.wiring.StallProtection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/// One node, from start to stop. It starts in phases, and stops by closing what they opened in reverse order.
///
/// A fatal failure (a failed fsync, broken metadata, an event that threw) is reported to `onFatal` once. The process
/// must then end at once and without [#close()], because a clean shutdown would mark doubtful data as safe.
public final class Node implements AutoCloseable {
    private final Lifecycle lifecycle;
    private final ConfiguredNode configured;
    private final ServingContext context;
    private final AtomicBoolean closed = new AtomicBoolean();

    private Node(Lifecycle lifecycle, ConfiguredNode configured, ServingContext context) {
        this.lifecycle = lifecycle;
        this.configured = configured;
        this.context = context;
    }

    /// Starts a node with all features on the class path, and blocks until it serves clients.
    ///
    /// @throws StartFailure with one line for the operator. Nothing is left open, and nothing has changed on disk
    ///     if a port is taken or the data directory belongs to another node.
    public static Node start(NodeConfig config, Consumer<Throwable> onFatal) {
        return start(config, Features.discover(), onFatal, UnaryOperator.identity());
    }

    /// @param aroundRequests wraps the handler of the client listeners; chronik-junit injects faults with it
    public static Node start(
            NodeConfig config,
            Features features,
            Consumer<Throwable> onFatal,
            UnaryOperator<RequestHandler> aroundRequests) {
        Lifecycle lifecycle = new Lifecycle();
        Readiness readiness = new Readiness();
        try {
            ConfiguredNode configured = ConfiguredNode.configure(config, features, lifecycle, readiness, onFatal);
            NodeResources resources = NodeResources.open(configured);
            StallProtection stallProtection = StallProtection.start(resources);
            MetadataQuorum quorum = ClusterEntry.enter(resources);
            JoinedNode joined = JoinedNode.assemble(resources, quorum);
            InstalledNode installed = InstalledNode.install(joined);
            RegisteredNode registered = RegisteredNode.register(installed);
            ServingContext serving = registered.serve(aroundRequests, stallProtection);
            stallProtection.onServing(quorum);
            return new Node(lifecycle, configured, serving);
        } catch (Throwable failure) {
            stop(lifecycle, readiness);
            RuntimeException explained = StartChecks.explained(failure);
            if (!(explained.getCause() instanceof RejoinNeeded rejoin)) throw explained;
            rejoin.prepare();
            return start(config, features, onFatal, aroundRequests);
        }
    }

    /// The port that each client listener is bound to, by listener name.
    public Map<String, Integer> ports() {
        return configured.ports();
    }

    /// The address and the actual port of the HTTP listener; empty if it is off.
    public Optional<HostPort> httpAddress() {
        return configured.http().address();
    }

    /// The context for code that runs in the node's process, such as seed files and the demo.
    public ServingContext context() {
        return context;
    }

    /// Hands leadership over, finishes the requests in progress, and leaves a clean data directory. Idempotent.
    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) stop(lifecycle, configured.readiness());
    }

    private static void stop(Lifecycle lifecycle, Readiness readiness) {
        readiness.waitsFor("stopping");
        lifecycle.close();
    }
}
