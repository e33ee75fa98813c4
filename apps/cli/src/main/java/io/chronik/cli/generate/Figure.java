package io.chronik.cli.generate;

import io.chronik.protocol.health.ClusterFault;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A figure in the dashboard's top row. Each expression has a value in every state of the cluster, and `$nodes` stands
/// for the dashboard's label matchers.
///
/// @param color that of the values that are not `special`
record Figure(String title, String expression, String color, List<Special> special) {
    private static final String CONTROLLERS = "max(kafka_controller_kafkacontroller_activecontrollercount{$nodes})";

    record Special(int value, String text, String color) {}

    static List<Figure> all() {
        List<Special> none = List.of(new Special(0, "0", "red"));
        return List.of(
                status(),
                new Figure("Nodes serving", "max(kafka_brokers{$nodes}) or vector(0)", "blue", none),
                new Figure("Active controllers", CONTROLLERS + " or vector(0)", "green", none),
                partitions("Offline partitions", ClusterFault.OFFLINE),
                partitions("Under min ISR", ClusterFault.UNDER_MIN_ISR),
                partitions("Under-replicated", ClusterFault.UNDER_REPLICATED));
    }

    /// The first alternative that has a value applies. During an upgrade, the quorum may consist of nodes that do not
    /// export `chronik_quorum_connected`.
    private static Figure status() {
        String outages = Stream.of(ClusterFault.values())
                .filter(ClusterFault::isOutage)
                .map(ClusterFault::label)
                .collect(Collectors.joining("|"));
        return new Figure(
                "Status",
                "3 * group(max(chronik_quorum_connected{$nodes}) == 0 unless " + CONTROLLERS + " > 0)"
                        + " or 2 * group(chronik_cluster_faults{$nodes,kind=~\"" + outages + "\"} > 0)"
                        + " or group(chronik_cluster_faults{$nodes} > 0 or chronik_health_findings{$nodes} > 0)"
                        + " or 0 * group(chronik_quorum_connected{$nodes} == 1)"
                        + " or -1 * group(kafka_brokers{$nodes})" // Nodes of an earlier release.
                        + " or vector(4)",
                "red",
                List.of(
                        new Special(-1, "Unknown", "gray"),
                        new Special(0, "Healthy", "green"),
                        new Special(1, "Degraded", "orange"),
                        new Special(2, "Unhealthy", "red"),
                        new Special(3, "No quorum", "red"),
                        new Special(4, "Down", "red")));
    }

    private static Figure partitions(String title, ClusterFault fault) {
        return new Figure(
                title,
                "max(chronik_cluster_faults{$nodes,kind=\"" + fault.label() + "\"}) or vector(-1)",
                fault.isOutage() ? "red" : "orange",
                List.of(new Special(-1, "Unknown", "gray"), new Special(0, "0", "green")));
    }
}
