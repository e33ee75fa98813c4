package io.chronik.server.wiring;

import io.chronik.api.FindingKind;
import io.chronik.api.client.InternalClient;
import io.chronik.api.extension.Extensions;
import io.chronik.api.history.ClusterLogs;
import io.chronik.base.Tags;
import io.chronik.host.config.NodeConfig;
import io.chronik.partitions.coordinator.Coordinators;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.server.authorization.AuthorizationTable;
import io.chronik.server.authorization.core.CoreAuthorization;
import io.chronik.server.balancing.Balancing;
import io.chronik.server.costs.CostService;
import io.chronik.server.disk.NodeDisk;
import io.chronik.server.feature.ApiRegistry;
import io.chronik.server.feature.ClusterContext;
import io.chronik.server.history.Sampler;
import io.chronik.server.history.StatsHistory;
import io.chronik.server.holds.status.HoldStatus;
import io.chronik.server.metrics.HealthMetrics;
import io.chronik.server.recovery.LossReports;
import io.chronik.server.recovery.RecoveryStatus;
import io.chronik.server.scrub.Scrubs;
import io.chronik.server.security.NodeSecurity;
import io.chronik.server.trash.NodeTrash;
import io.chronik.server.usage.NodeUsage;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// The phase in which security takes effect and the features are installed. It must precede the node's registration:
/// the ACLs are then known before any client or HTTP request can see the cluster, and coordinators hear of every
/// election. At its end the internal listener serves all requests of other nodes.
public record InstalledNode(JoinedNode joined, ClusterContext cluster, NodeApis apis) {

    public static InstalledNode install(JoinedNode joined) throws Exception {
        NodeResources resources = joined.resources();
        ConfiguredNode node = resources.node();

        AuthorizationTable table = new AuthorizationTable();
        CoreAuthorization.all().forEach(table::add);
        NodeSecurity security =
                node.features().securityProvider().enforce(node.context(), joined.metadata(), node.tls(), table);
        node.context().router().authorizeMonitoringWith(security.httpUsers(), security.monitoringAuthorizer());

        ClusterContext cluster = context(joined, security, new ApiRegistry(table));
        StatsHistory stats = new StatsHistory(resources.metrics(), resources.store(), cluster.replicas());
        cluster.sampler().add(stats);
        Extensions.servePeers(cluster.apis(), Tags.PEER_USAGE, request -> NodeUsage.respond(cluster, request));
        Extensions.servePeers(cluster.apis().stateless(), Tags.PEER_LEADER_LOGS, new ClusterLogs(cluster)::respond);
        MetadataService metadata = joined.metadata();
        node.context()
                .health()
                .add(
                        FindingKind.RECOVERY,
                        () -> metadata.controllerId() == cluster.nodeId()
                                ? RecoveryStatus.findings(metadata.image())
                                : List.of());
        NodeTrash trash = NodeTrash.install(cluster, resources.store(), resources.clock());
        Balancing.install(
                cluster,
                joined.quorum().controller(),
                joined.membership().member().session(),
                resources.store(),
                trash::sizeBytes);
        Scrubs.install(cluster, joined.replicas().repairs());
        LossReports.install(cluster);
        HoldStatus.install(cluster);
        Extensions.serve(cluster, Tags.COSTS, () -> new CostService(cluster, trash));
        Extensions.servePeers(
                cluster.apis(), Tags.PEER_COSTS, request -> new CostService(cluster, trash).respondToPeer(request));
        NodeDisk.install(cluster);
        node.features().install(cluster);
        ApiRegistry.Handlers handlers = cluster.apis().freeze();

        resources
                .metrics()
                .register(new HealthMetrics(
                        resources.config(),
                        metadata,
                        joined.quorum().log(),
                        node.context().health(),
                        resources.memory()));
        node.metricsSource().bind(joined);
        resources.lifecycle().onStop((AutoCloseable) node.metricsSource()::unbind);
        resources.peers().serve(new InternalListenerApis(joined, handlers).build());
        return new InstalledNode(joined, cluster, new NodeApis(joined, cluster.coordinators(), stats, handlers));
    }

    private static ClusterContext context(JoinedNode joined, NodeSecurity security, ApiRegistry apis) {
        NodeResources resources = joined.resources();
        NodeConfig config = resources.config();
        Coordinators coordinators = Coordinators.onReplicas(
                config.nodeId(),
                joined.metadata(),
                joined.replicas().registry(),
                joined.replicas().settings(),
                resources.lanes().lane("coordinators"),
                resources.lanes().workers());
        InternalClient client = new InternalClient(
                NodePeers.local(
                        config.listeners().internal().bind(), resources.peers().port()),
                resources.node().tls().nodes());
        return new ClusterContext(
                resources.node().context(),
                apis,
                resources.lifecycle().onStop(coordinators),
                joined.metadata(),
                joined.replicas().registry(),
                resources.peers().network(),
                joined.addresses(),
                joined.addresses(),
                client,
                security,
                resources.memory(),
                resources.lifecycle().onStop(new Sampler()),
                new CopyOnWriteArrayList<>());
    }
}
