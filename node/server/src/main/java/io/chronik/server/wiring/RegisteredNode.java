package io.chronik.server.wiring;

import io.chronik.http.auth.AnonymousAccess;
import io.chronik.net.RequestHandler;
import io.chronik.net.listener.SocketServer;
import io.chronik.quorum.startup.Readiness;
import io.chronik.server.feature.ServingContext;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/// The last two phases: the node registers with the controller and opens its replicas, and then it serves clients.
public record RegisteredNode(InstalledNode installed, ReadinessCheck check) {

    /// Blocks until the replicas are open and the controller has unfenced the node.
    public static RegisteredNode register(InstalledNode installed) {
        JoinedNode joined = installed.joined();
        NodeResources resources = joined.resources();
        ReadinessCheck check = new ReadinessCheck(
                resources.config().nodeId(),
                joined.metadata(),
                joined.replicas().registry(),
                joined.quorum()::missingController,
                joined.membership());
        Readiness readiness = resources.node().readiness();
        readiness.dependsOn(() -> check.obstacle().or(() -> Optional.of("opening the client listeners")));
        readiness.remind(resources.lanes().lane("start"));
        CompletableFuture.anyOf(
                        joined.membership()
                                .member()
                                .register(joined.replicas().registry())
                                .thenCompose(_ -> rolesApplied(joined)),
                        resources.fenced())
                .join();
        var _ = resources.fenced().exceptionally(fenced -> {
            resources.node().fatal().fail("the cluster was recovered without this node", fenced);
            return null;
        });
        joined.membership().fitness().start(joined.replicas().registry());
        joined.replicas().scheduleMaintenance(resources);
        joined.files().start();
        return new RegisteredNode(installed, check);
    }

    /// The controller's response can overtake the elections that came with it.
    private static CompletableFuture<Void> rolesApplied(JoinedNode joined) {
        int nodeId = joined.resources().config().nodeId();
        return joined.quorum()
                .image()
                .published(image ->
                        image.node(nodeId).filter(node -> !node.fenced()).isPresent());
    }

    /// Opens the client listeners, starts the features, and reports the node as ready.
    public ServingContext serve(UnaryOperator<RequestHandler> aroundRequests, StallProtection stalls) throws Exception {
        ConfiguredNode node = installed.joined().resources().node();
        NodeMembership membership = installed.joined().membership();
        prepareFeatures(node, membership);
        SocketServer clients = new ClientListeners(installed).open(aroundRequests);
        clients.closedExternallyWhile(stalls::mayHaveClosedConnections);
        membership.admitThrough(clients);
        stalls.countAsStalled(membership::isStuck);
        node.context()
                .router()
                .authenticateWith(
                        installed.cluster().security().httpUsers(),
                        AnonymousAccess.of(node.context().config()));
        installed.cluster().sampler().start();
        // Closed before the listeners and replicas: other nodes take over leadership while this one still serves.
        node.context().lifecycle().onStop(membership);

        ServingContext serving = new ServingContext(installed.cluster(), node.readiness()::obstacle);
        node.features().start(serving);
        node.readiness().dependsOn(check::obstacle);
        return serving;
    }

    private void prepareFeatures(ConfiguredNode node, NodeMembership membership) throws Exception {
        try {
            node.features().prepare(installed.cluster(), node.readiness()::waitsFor);
        } catch (Throwable failure) {
            membership.close();
            throw failure;
        }
    }
}
