package io.chronik.cli.generate;

import static io.chronik.cli.generate.Alert.critical;
import static io.chronik.cli.generate.Alert.warning;

import io.chronik.api.FindingKind;
import io.chronik.protocol.health.ClusterFault;
import java.util.stream.Stream;

/// An alert for each kind of problem and warning of `chronik health`. They have no thresholds: the nodes count what
/// the command would print.
final class HealthAlerts {
    private static final String IMPAIRED = "max without (cause) (chronik_node_impaired{$nodes}) > 0";

    private HealthAlerts() {}

    static Stream<Alert> all() {
        return Stream.concat(
                Stream.of(ClusterFault.values()).map(HealthAlerts::of),
                Stream.of(FindingKind.values()).map(HealthAlerts::of));
    }

    private static Alert of(ClusterFault fault) {
        return switch (fault) {
            case NO_ACTIVE_NODE ->
                critical(
                        "NoActiveNode",
                        total(fault),
                        "Every node is fenced.",
                        "Read /readyz on each node, which says what it waits for.");
            case NO_CONTROLLER ->
                critical(
                        "NoQuorum",
                        // During an upgrade, the controller may not export the first metric.
                        "(max by ($cluster) (chronik_quorum_connected{$nodes}) == 0 unless on ($cluster)"
                                + " kafka_controller_kafkacontroller_activecontrollercount{$nodes} > 0)"
                                + " or min by ($cluster) (chronik_cluster_faults{$nodes,kind=\"no_controller\"}) > 0",
                        "No node reaches a controller, so nothing is served.",
                        "Start the missing nodes, or repair their network. /readyz on a running node names them.");
            case OFFLINE ->
                critical(
                        "PartitionsOffline",
                        total(fault),
                        "{{ $value }} partitions have no leader.",
                        "Run `chronik health`, and start the fenced nodes.");
            case UNDER_MIN_ISR ->
                critical(
                        "UnderMinIsr",
                        total(fault),
                        "{{ $value }} partitions reject writes with acks=all.",
                        "Run `chronik health`, and start the fenced nodes.");
            case FENCED ->
                warning(
                        "NodeFenced",
                        byNode(fault),
                        "Node {{ $labels.node_id }} is down or fenced.",
                        "Start it, or read its /readyz and its log. Stop no other node.");
            case UNDER_REPLICATED ->
                warning(
                                "UnderReplicated",
                                byNode(fault),
                                "Node {{ $labels.node_id }} is out of sync in {{ $value }} partitions.",
                                "Check that node, its disk and its network. Stop no other node.")
                        .afterMinutes(10);
            case CANNOT_VOTE ->
                warning(
                        "NodeCannotVote",
                        byNode(fault),
                        "Node {{ $labels.node_id }} cannot vote in the metadata quorum.",
                        "Run `chronik cluster status`, and read the log of that node. Stop no other voter.");
        };
    }

    private static Alert of(FindingKind kind) {
        return switch (kind) {
            case IMPAIRMENT ->
                warning(
                        "NodeImpaired",
                        IMPAIRED + " or (" + inCluster(kind) + " unless on ($cluster) " + IMPAIRED + ")",
                        "A node cannot do its work.",
                        "Run `chronik health` for the node and the cause, and check its disk and network.");
            case MEMBERSHIP ->
                critical(
                                "MembershipConflict",
                                inCluster(kind),
                                "Nodes disagree about their cluster or its history.",
                                "Run `chronik health`. Delete no data directory before you know which one is right.")
                        .afterMinutes(2);
            case RECOVERY ->
                warning(
                        "RecoveryUnfinished",
                        inCluster(kind),
                        "Partitions have fewer replicas than before the cluster was recovered.",
                        "Run `chronik health`, and start as many empty nodes as it asks for.");
            case DAMAGE ->
                warning(
                        "DataDamaged",
                        onNode(kind),
                        "{{ $labels.instance }} has damaged data, or cannot verify its data.",
                        "Run `chronik health` and `chronik scrub status`, and check the disk.");
            case DISK_SPACE ->
                warning(
                        "DiskPressure",
                        inCluster(kind),
                        "A disk lacks space, partitions reject writes, or background work waits or fails.",
                        "Run `chronik health` for the cause, and `chronik node disk` for what takes the disk.");
            case MEMORY ->
                warning(
                        "MemoryLow",
                        onNode(kind),
                        "{{ $labels.instance }} is near a memory limit.",
                        "Run `chronik health`, which names the setting to raise.");
            case CLOCK ->
                warning(
                        "ClockSkew",
                        onNode(kind),
                        "The clock of {{ $labels.instance }} differs from those of the other nodes.",
                        "Synchronize it with NTP.");
            case CERTIFICATE ->
                warning(
                        "CertificateExpiring",
                        onNode(kind),
                        "A certificate of {{ $labels.instance }} expires soon, or has expired.",
                        "Run `chronik health`, which names the certificate and how to replace it.");
            case HOLD ->
                warning(
                        "RetentionHeld",
                        inCluster(kind),
                        "A hold is delaying retention, or has given up records.",
                        "Run `chronik health`, which names the holder.");
            case OBJECT_STORE ->
                warning(
                        "ObjectStoreProblem",
                        inCluster(kind),
                        "Tiered storage or its object store has a problem.",
                        "Run `chronik health` and `chronik storage status`. Disks fill while uploads fail.");
            case BACKUP ->
                warning(
                        "BackupProblem",
                        inCluster(kind),
                        "The backup is late or failing.",
                        "Run `chronik backup status`.");
            case RESTORE ->
                warning(
                        "RestoreUnfinished",
                        inCluster(kind),
                        "A restore cannot download partitions, or the restored cluster is not secured.",
                        "Run `chronik health`, which names the next step.");
            case ROLLOUT ->
                warning(
                        "RolloutBlocked",
                        inCluster(kind),
                        "Changes of the Helm release have been blocked for 15 minutes.",
                        "Run `chronik health`, which says what they wait for.");
            case LINK ->
                warning(
                        "LinkProblem",
                        inCluster(kind),
                        "A cluster link is failing, or may miss tombstones.",
                        "Run `chronik link status`.");
            case QUEUE ->
                warning(
                        "QueueProblem",
                        inCluster(kind),
                        "A queue is stalled, cannot write dead letters, or has lost records.",
                        "Run `chronik health`, which names the fix.");
            case REGISTRY ->
                warning(
                        "RegistryUnavailable",
                        inCluster(kind),
                        "The schema registry is unavailable.",
                        "Run `chronik health`, which names the node to start or the setting to change.");
            case SQL ->
                warning(
                        "ParquetCopiesFailing",
                        inCluster(kind),
                        "The Parquet copies for SQL are not advancing.",
                        "Run `chronik health` for the cause.");
            case SEARCH ->
                warning(
                        "SearchFailing",
                        inCluster(kind),
                        "A search index is not advancing.",
                        "Run `chronik health` for the cause.");
            case ICEBERG ->
                warning(
                        "IcebergTableFailing",
                        inCluster(kind),
                        "An Iceberg table is failing, is stopped, or has a gap.",
                        "Run `chronik iceberg status`.");
            case FEATURE ->
                warning(
                        "FeatureFailed",
                        onNode(kind),
                        "An optional feature has failed on {{ $labels.instance }}.",
                        "Run `chronik health` for the cause. Fix it, and restart the node.");
        };
    }

    private static String total(ClusterFault fault) {
        return "max by ($cluster) (chronik_cluster_faults{$nodes,kind=\"" + fault.label() + "\"}) > 0";
    }

    /// Each node has its own timer, so the steps of a rolling restart do not add up.
    private static String byNode(ClusterFault fault) {
        return "max by ($cluster, node_id) (" + recent("chronik_cluster_node_faults", fault.label()) + ") > 0";
    }

    /// An expression for findings that move with the controller or a leader.
    private static String inCluster(FindingKind kind) {
        return "max by ($cluster) (" + recent("chronik_health_findings", kind.label()) + ") > 0";
    }

    private static String onNode(FindingKind kind) {
        return recent("chronik_health_findings", kind.label()) + " > 0";
    }

    /// Bridges an election or a failed scrape, which would otherwise resolve the alert and restart its timer.
    private static String recent(String metric, String kind) {
        return "max_over_time(" + metric + "{$nodes,kind=\"" + kind + "\"}[90s])";
    }
}
