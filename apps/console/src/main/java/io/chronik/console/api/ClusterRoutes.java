package io.chronik.console.api;

import static io.chronik.http.AccessLevel.READ;
import static io.chronik.http.AccessLevel.WRITE;

import io.chronik.admin.cluster.BrokerSettings;
import io.chronik.admin.cluster.ClusterNodes;
import io.chronik.admin.cluster.Health;
import io.chronik.admin.cluster.MovePlan;
import io.chronik.admin.cluster.NodeDrainer;
import io.chronik.admin.cluster.NodeStatus;
import io.chronik.admin.cluster.NodeWarnings;
import io.chronik.admin.cluster.PartitionHealth;
import io.chronik.admin.cluster.Quorum;
import io.chronik.admin.cluster.ReplicationOffer;
import io.chronik.admin.cluster.StopCheck;
import io.chronik.admin.cluster.UpgradeProgress;
import io.chronik.console.client.ClientPool;
import io.chronik.console.client.DryRunPermissions;
import io.chronik.host.config.HostPort;
import io.chronik.http.Call;
import io.chronik.http.Parameter;
import io.chronik.http.Route;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.TopicImage;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.protocol.balancing.WeakTopics;
import io.chronik.protocol.stats.StatsSample;
import io.chronik.server.feature.ServingContext;
import io.chronik.server.usage.NodeUsage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;

/// The cluster's health, and its nodes.
public record ClusterRoutes(ClientPool clients, Supplier<ServingContext> localNode) {
    private static final Parameter NODE = Parameter.integer("node", "The node id.");
    private static final int RELEASE_TIMEOUT_MS = 2_000;

    /// `history` is null for a user without DESCRIBE on the cluster. `upgrade` describes an unfinished upgrade.
    private record Overview(
            HealthSummary health,
            int nodes,
            int topics,
            int partitions,
            int topicsToReplicate,
            @Nullable String weakTopics,
            @Nullable List<StatsSample> history,
            @Nullable String upgrade,
            String clusterId,
            @Nullable Integer controller,
            int internalTopics,
            int offline,
            int underReplicated,
            List<NodeFigures> members) {}

    /// A figure is null if the node does not report it, or the user may not see it. `sizeBytes` is of all its replicas.
    private record NodeFigures(
            int id,
            boolean fenced,
            @Nullable String version,
            @Nullable Long sizeBytes,
            @Nullable StatsSample vitals) {}

    private record NodeIds(List<Integer> nodes, Set<AclOperation> may) {}

    /// A node that is not ready reports nothing else, because what it knows about the cluster may be stale.
    private record NotReadyOverview(HealthSummary health) {}

    private record NodeRow(
            int id,
            List<String> addresses,
            @Nullable String rack,
            String state,
            int replicas,
            int inSync,
            int leaders,
            String quorum,
            List<String> againstStopping,
            @Nullable StatsSample vitals,
            @Nullable String version,
            @Nullable Long sizeBytes) {}

    private record NodeList(List<NodeRow> nodes, Set<AclOperation> may) {}

    /// @param moving the number of partitions whose replica moves to another node
    /// @param staying the topics whose replicas stay, because every other node already has one
    private record DrainStarted(int moving, List<String> staying) {}

    public List<Route> routes() {
        return List.of(
                Route.get("/v1/overview", READ, "Returns the cluster's health and its traffic in steps of 5 seconds.")
                        .whileNotReady(
                                NotReadyOverview.class, reason -> new NotReadyOverview(HealthSummary.notReady(reason)))
                        .json(Overview.class, new WhileReady<>(localNode, clients.inTurn(this::overview))),
                Route.get("/v1/nodes", READ, "Lists the nodes, with the reasons why one is not safe to stop.")
                        .json(NodeList.class, new WhileReady<>(localNode, clients.inTurn(this::nodes))),
                Route.get("/v1/nodes/ids", READ, "Lists only the ids of the nodes.")
                        .json(NodeIds.class, this::ids),
                Route.put("/v1/nodes/{node}/drain", WRITE, "Starts to move the replicas of a node to other nodes.")
                        .with(NODE)
                        .with(Route.DRY_RUN)
                        .json(DrainStarted.class, this::drain),
                Route.delete(
                                "/v1/nodes/{node}/drain",
                                WRITE,
                                "Stops draining a node, and reverts the moves in progress.")
                        .with(NODE)
                        .dryRun(call -> {
                            DryRunPermissions.requireAlterOnCluster(clients, call);
                            return List.of("stop draining node "
                                    + named(call, ClusterNodes.of(clients.admin(call)))
                                            .id());
                        })
                        .action(this::cancelDrain));
    }

    private Overview overview(Call call) {
        Admin admin = clients.admin(call);
        ClusterNodes nodes = ClusterNodes.of(admin);
        VisibleTopics visible = VisibleTopics.of(admin, localNode.get(), true);
        PartitionHealth partitions = VisibleTopics.health(
                visible.topics(), visible.minInSync(localNode.get().config()));
        Set<AclOperation> allowed = clients.clusterOperations(call);
        boolean mayDescribe = allowed.contains(AclOperation.DESCRIBE);
        Map<Integer, List<StatsSample>> samples = mayDescribe ? samples(call, nodes) : Map.of();
        Map<Integer, Double> diskFree = new TreeMap<>();
        samples.forEach((node, steps) -> diskFree.put(node, steps.getLast().diskFreeShare()));
        List<String> warnings =
                allowed.contains(AclOperation.DESCRIBE_CONFIGS) ? NodeWarnings.of(admin, nodes) : List.of();
        ReplicationOffer offer = ReplicationOffer.of(
                nodes, partitions, () -> clients.send(call, WeakTopics.EXTENSION, new WeakTopics.Request()));
        return new Overview(
                HealthSummary.of(Health.of(nodes, partitions, warnings), nodes.controller() != null, diskFree),
                nodes.nodes().size(),
                partitions.topics(),
                partitions.partitions(),
                offer.topics().size(),
                offer.summary().orElse(null),
                mayDescribe ? StatsSample.ofCluster(samples.values()) : null,
                UpgradeProgress.of(admin, nodes).unfinished().orElse(null),
                nodes.clusterId(),
                nodes.controller(),
                (int) visible.topics().stream()
                        .map(TopicImage::name)
                        .filter(InternalTopics::contains)
                        .count(),
                partitions.leaderless().size(),
                partitions.underReplicated().size(),
                List.copyOf(figures(admin, nodes, allowed, samples).values()));
    }

    private Map<Integer, NodeFigures> figures(
            Admin admin, ClusterNodes nodes, Set<AclOperation> allowed, Map<Integer, List<StatsSample>> samples) {
        Map<Integer, String> releases = allowed.contains(AclOperation.DESCRIBE_CONFIGS)
                ? BrokerSettings.releases(
                        admin, nodes.active().stream().map(Node::id).toList(), RELEASE_TIMEOUT_MS)
                : Map.of();
        Map<Integer, NodeUsage> usage = allowed.contains(AclOperation.DESCRIBE)
                ? NodeUsage.ofAll(localNode.get().cluster(), new NodeUsage.Request(false, Optional.empty()))
                : Map.of();
        Map<Integer, NodeFigures> figures = new TreeMap<>();
        for (Node node : nodes.nodes()) {
            int id = node.id();
            Long sizeBytes = usage.containsKey(id) ? Long.valueOf(usage.get(id).sizeBytes()) : null;
            StatsSample vitals = samples.containsKey(id) ? samples.get(id).getLast() : null;
            figures.put(id, new NodeFigures(id, node.isFenced(), releases.get(id), sizeBytes, vitals));
        }
        return figures;
    }

    private NodeIds ids(Call call) {
        List<Node> nodes = ClusterNodes.of(clients.admin(call)).nodes();
        return new NodeIds(nodes.stream().map(Node::id).toList(), clients.clusterOperations(call));
    }

    /// Keyed by node id, for the nodes that respond and have samples.
    private Map<Integer, List<StatsSample>> samples(Call call, ClusterNodes nodes) {
        Map<Integer, List<StatsSample>> all = new HashMap<>();
        for (Node node : nodes.active()) {
            try {
                all.put(node.id(), clients.withNodeClient(call, client -> StatsSample.of(client, node)));
            } catch (Failure unreachable) {
                // The node will be fenced in a moment, and the console then shows that.
            }
        }
        all.values().removeIf(List::isEmpty);
        return all;
    }

    private NodeList nodes(Call call) {
        Admin admin = clients.admin(call);
        Optional<Quorum> quorum = Quorum.of(admin);
        ClusterNodes nodes = ClusterNodes.of(admin);
        VisibleTopics visible = VisibleTopics.of(admin, localNode.get(), true);
        List<TopicDescription> topics = visible.descriptions();
        ToIntFunction<String> minInSync = visible.minInSync(localNode.get().config());
        StopCheck stop = StopCheck.of(
                nodes,
                topics,
                quorum,
                topics.stream()
                        .map(TopicDescription::name)
                        .collect(Collectors.toMap(name -> name, minInSync::applyAsInt)));
        Set<AclOperation> allowed = clients.clusterOperations(call);
        Map<Integer, NodeFigures> figures = figures(admin, nodes, allowed, samples(call, nodes));
        List<NodeRow> rows = NodeStatus.all(admin, nodes, topics, quorum).stream()
                .map(node -> row(node, stop, AdminResults.resultFor(node.id(), figures)))
                .toList();
        return new NodeList(rows, allowed);
    }

    private NodeRow row(NodeStatus node, StopCheck stop, NodeFigures figures) {
        return new NodeRow(
                node.id(),
                clientAddresses(node),
                node.rack(),
                node.state(),
                node.replicas(),
                node.inSync(),
                node.leaders(),
                node.quorum(),
                stop.reasonsNotToStop(node.id()),
                figures.vitals,
                figures.version,
                figures.sizeBytes);
    }

    /// The addresses come from the metadata image, because the console's own client is only told the address of the
    /// internal listener.
    private List<String> clientAddresses(NodeStatus node) {
        String internal = localNode.get().config().listeners().internal().name();
        return localNode.get().image().node(node.id()).stream()
                .flatMap(image -> image.endpoints().stream())
                .filter(endpoint -> !endpoint.listener().equals(internal))
                .map(endpoint -> new HostPort(endpoint.host(), endpoint.port()).toString())
                .toList();
    }

    private DrainStarted drain(Call call) {
        Admin admin = clients.admin(call);
        ClusterNodes nodes = ClusterNodes.of(admin);
        Node node = named(call, nodes);
        NodeDrainer drainer = new NodeDrainer(admin, node.id());
        MovePlan plan = drainer.plan(nodes);
        if (Route.DRY_RUN.isSet(call)) DryRunPermissions.requireAlterOnCluster(clients, call);
        else drainer.start(plan, !node.isFenced(), false);
        return new DrainStarted(plan.moves().size(), plan.shrinkingTopics());
    }

    private void cancelDrain(Call call) {
        Admin admin = clients.admin(call);
        Node node = named(call, ClusterNodes.of(admin));
        new NodeDrainer(admin, node.id()).cancel(!node.isFenced());
    }

    static Node named(Call call, ClusterNodes nodes) {
        long id = call.parameters().number("node", 0, Integer.MAX_VALUE).orElseThrow();
        return NodeDrainer.registered(nodes, (int) id);
    }
}
