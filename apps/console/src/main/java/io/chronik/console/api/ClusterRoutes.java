package io.chronik.console.api;

import static io.chronik.http.AccessLevel.READ;
import static io.chronik.http.AccessLevel.WRITE;

import io.chronik.admin.cluster.ClusterNodes;
import io.chronik.admin.cluster.DrainSetting;
import io.chronik.admin.cluster.Health;
import io.chronik.admin.cluster.MovePlan;
import io.chronik.admin.cluster.NodeDrainer;
import io.chronik.admin.cluster.NodeStatus;
import io.chronik.admin.cluster.NodeWarnings;
import io.chronik.admin.cluster.PartitionHealth;
import io.chronik.admin.cluster.Quorum;
import io.chronik.admin.cluster.ReplicationOffer;
import io.chronik.admin.cluster.StopCheck;
import io.chronik.admin.cluster.Topics;
import io.chronik.admin.cluster.UpgradeProgress;
import io.chronik.console.client.ClientPool;
import io.chronik.host.config.HostPort;
import io.chronik.http.Call;
import io.chronik.http.Parameter;
import io.chronik.http.Route;
import io.chronik.protocol.Failure;
import io.chronik.protocol.balancing.WeakTopics;
import io.chronik.protocol.stats.StatsSample;
import io.chronik.server.feature.ServingContext;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;

/// The cluster's health, and its nodes.
public record ClusterRoutes(ClientPool clients, Supplier<ServingContext> localNode) {
    private static final Parameter NODE = Parameter.integer("node", "The node id.");

    /// `history` is null for a user without DESCRIBE on the cluster. `upgrade` describes an unfinished upgrade.
    private record Overview(
            HealthSummary health,
            int nodes,
            int topics,
            int partitions,
            int topicsToReplicate,
            @Nullable String weakTopics,
            @Nullable List<StatsSample> history,
            @Nullable String upgrade) {}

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
            @Nullable StatsSample vitals) {}

    private record NodeList(List<NodeRow> nodes, Set<AclOperation> may) {}

    /// @param moving the number of partitions whose replica moves to another node
    /// @param staying the topics whose replicas stay, because every other node already has one
    private record DrainStarted(int moving, List<String> staying) {}

    public List<Route> routes() {
        return List.of(
                Route.get("/v1/overview", READ, "Returns the cluster's health and its traffic in steps of 5 seconds.")
                        .whileNotReady(
                                NotReadyOverview.class, reason -> new NotReadyOverview(HealthSummary.notReady(reason)))
                        .json(Overview.class, clients.inTurn(this::overview)),
                Route.get("/v1/nodes", READ, "Lists the nodes, with the reasons why one is not safe to stop.")
                        .json(NodeList.class, clients.inTurn(this::nodes)),
                Route.put("/v1/nodes/{node}/drain", WRITE, "Starts to move the replicas of a node to other nodes.")
                        .with(NODE)
                        .json(DrainStarted.class, this::drain),
                Route.delete("/v1/nodes/{node}/drain", WRITE, "Stops draining a node.")
                        .with(NODE)
                        .action(this::cancelDrain));
    }

    private Overview overview(Call call) {
        Admin admin = clients.admin(call);
        ClusterNodes nodes = ClusterNodes.of(admin);
        PartitionHealth partitions = PartitionHealth.of(admin);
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
                UpgradeProgress.of(admin, nodes).unfinished().orElse(null));
    }

    /// By node id, for the nodes that respond and have samples.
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
        Collection<TopicDescription> topics = Topics.all(admin);
        StopCheck stop = StopCheck.of(admin, nodes, topics, quorum);
        Map<Integer, List<StatsSample>> samples = samples(call, nodes);
        List<NodeRow> rows = NodeStatus.all(admin, nodes, topics, quorum).stream()
                .map(node -> new NodeRow(
                        node.id(),
                        clientAddresses(node),
                        node.rack(),
                        node.state(),
                        node.replicas(),
                        node.inSync(),
                        node.leaders(),
                        node.quorum(),
                        stop.reasonsNotToStop(node.id()),
                        samples.containsKey(node.id()) ? samples.get(node.id()).getLast() : null))
                .toList();
        return new NodeList(rows, clients.clusterOperations(call));
    }

    /// From the metadata image, because the console's own client is only told the address of the internal listener.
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
        drainer.start(plan, !node.isFenced(), false);
        return new DrainStarted(plan.moves().size(), plan.shrinkingTopics());
    }

    private void cancelDrain(Call call) {
        Admin admin = clients.admin(call);
        DrainSetting.cancel(admin, named(call, ClusterNodes.of(admin)));
    }

    private static Node named(Call call, ClusterNodes nodes) {
        long id = call.parameters().number("node", 0, Integer.MAX_VALUE).orElseThrow();
        return NodeDrainer.registered(nodes, (int) id);
    }
}
