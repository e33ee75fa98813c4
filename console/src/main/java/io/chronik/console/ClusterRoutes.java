package io.chronik.console;

import io.chronik.admin.Failure;
import io.chronik.admin.cluster.ClusterNodes;
import io.chronik.admin.cluster.DrainSetting;
import io.chronik.admin.cluster.Health;
import io.chronik.admin.cluster.MemoryWarnings;
import io.chronik.admin.cluster.MovePlan;
import io.chronik.admin.cluster.NodeDrainer;
import io.chronik.admin.cluster.NodeStatus;
import io.chronik.admin.cluster.PartitionHealth;
import io.chronik.admin.cluster.Quorum;
import io.chronik.admin.cluster.StatsSample;
import io.chronik.admin.cluster.StopCheck;
import io.chronik.admin.cluster.Topics;
import io.chronik.server.config.HostPort;
import io.chronik.server.feature.ServingContext;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;

/// The overview and the nodes.
record ClusterRoutes(ServingContext inside) {
    /// `history` is null for who may not describe the cluster.
    private record Overview(
            HealthSummary health,
            int nodes,
            int topics,
            int partitions,
            @Nullable List<StatsSample> history) {}

    private record Row(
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

    List<Route> routes() {
        return List.of(
                Route.of("GET /v1/overview", Route.Kind.STATUS, this::overview),
                Route.of("GET /v1/nodes", Route.Kind.READS, this::nodes),
                Route.of("PUT /v1/nodes/{node}/drain", Route.Kind.CHANGES, ClusterRoutes::drain),
                Route.of("DELETE /v1/nodes/{node}/drain", Route.Kind.CHANGES, ClusterRoutes::endDrain));
    }

    private Object overview(Call call) {
        // What a node knows that is cut off from the others is old.
        Optional<String> obstacle = inside.obstacle().get();
        if (obstacle.isPresent()) return new NotReady(inside.config().nodeId(), obstacle.get()).overview();
        ClusterNodes members = ClusterNodes.of(call.admin());
        PartitionHealth partitions = PartitionHealth.of(call.admin());
        var allowed = call.mayOnCluster();
        boolean may = allowed.contains(AclOperation.DESCRIBE);
        Map<Integer, List<StatsSample>> vitals = may ? vitals(call, members) : Map.of();
        Map<Integer, Double> diskFree = new TreeMap<>();
        vitals.forEach((node, steps) -> diskFree.put(node, steps.getLast().diskFreeShare()));
        List<String> limits =
                allowed.contains(AclOperation.DESCRIBE_CONFIGS) ? MemoryWarnings.of(call.admin(), members) : List.of();
        return new Overview(
                HealthSummary.of(Health.of(members, partitions, limits), members.controller() != null, diskFree),
                members.nodes().size(),
                partitions.topics(),
                partitions.partitions(),
                may ? StatsSample.ofCluster(vitals.values()) : null);
    }

    /// Of the nodes that have some, and answer.
    private static Map<Integer, List<StatsSample>> vitals(Call call, ClusterNodes members) {
        Map<Integer, List<StatsSample>> all = new HashMap<>();
        for (Node node : members.active()) {
            try {
                all.put(node.id(), call.onWire(wire -> StatsSample.of(wire, node)));
            } catch (Failure gone) {
                // It is fenced in a moment, and then the page says so.
            }
        }
        all.values().removeIf(List::isEmpty);
        return all;
    }

    private Object nodes(Call call) {
        Admin admin = call.admin();
        Optional<Quorum> quorum = Quorum.of(admin);
        ClusterNodes members = ClusterNodes.of(admin);
        Collection<TopicDescription> topics = Topics.all(admin);
        StopCheck stop = StopCheck.of(admin, members, topics, quorum);
        Map<Integer, List<StatsSample>> vitals = vitals(call, members);
        List<Row> rows = NodeStatus.all(admin, members, topics, quorum).stream()
                .map(node -> new Row(
                        node.id(),
                        addresses(node),
                        node.rack(),
                        node.state(),
                        node.replicas(),
                        node.inSync(),
                        node.leaders(),
                        node.quorum(),
                        stop.reasonsNotToStop(node.id()),
                        vitals.containsKey(node.id()) ? vitals.get(node.id()).getLast() : null))
                .toList();
        return Map.of("nodes", rows, "may", call.mayOnCluster());
    }

    /// Those for clients: the console itself is told the internal one.
    private List<String> addresses(NodeStatus node) {
        String internal = inside.config().listeners().internal().name();
        return inside.image().get().node(node.id()).stream()
                .flatMap(image -> image.endpoints().stream())
                .filter(endpoint -> !endpoint.listener().equals(internal))
                .map(endpoint -> new HostPort(endpoint.host(), endpoint.port()).toString())
                .toList();
    }

    private static Object drain(Call call) {
        ClusterNodes members = ClusterNodes.of(call.admin());
        Node node = named(call, members);
        NodeDrainer emptying = new NodeDrainer(call.admin(), node.id());
        MovePlan plan = emptying.plan(members);
        emptying.start(plan, !node.isFenced(), false);
        return Map.of("moving", plan.moves().size(), "staying", plan.shrinkingTopics());
    }

    private static Object endDrain(Call call) {
        DrainSetting.cancel(call.admin(), named(call, ClusterNodes.of(call.admin())));
        return Map.of();
    }

    private static Node named(Call call, ClusterNodes members) {
        return NodeDrainer.registered(
                members,
                call.given().number("node", 0, Integer.MAX_VALUE).orElseThrow().intValue());
    }
}
