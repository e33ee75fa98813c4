package io.chronik.cli.generate;

import static io.chronik.cli.generate.Alert.critical;
import static io.chronik.cli.generate.Alert.warning;

import java.util.stream.Stream;

/// The alerts for what `chronik health` cannot see.
final class MetricAlerts {
    private MetricAlerts() {}

    static Stream<Alert> all() {
        return Stream.of(
                // The targets of deleted pods vanish, so a cluster is remembered for a day.
                critical(
                                "ClusterDown",
                                "(group by ($cluster) (last_over_time(up{$nodes}[1d])) unless on ($cluster) up{$nodes} == 1)"
                                        + " or absent_over_time(up{$nodes}[1d])",
                                "Prometheus reaches no node of the cluster.",
                                "Run `chronik health`. If the cluster responds, check Prometheus' targets.")
                        .afterMinutes(2),
                warning(
                        "NodeDown",
                        "up{$nodes} == 0",
                        "Prometheus cannot scrape {{ $labels.instance }}.",
                        "Check that the node runs, and read the end of its log."),
                warning(
                        "NodeCutOff",
                        "chronik_quorum_connected{$nodes} == 0",
                        "{{ $labels.instance }} is cut off from the metadata quorum.",
                        "Read its /readyz, and check its network to the other nodes."),
                // A node keeps up to 1/32 of its disk in reserve.
                critical(
                        "DiskFull",
                        "chronik_disk_free_bytes{$nodes} / chronik_disk_size_bytes{$nodes} < 0.04",
                        "The disk of {{ $labels.instance }} is over 96 % full.",
                        "Enlarge it, lower the retention of a topic, or delete one."),
                warning(
                        "DiskLow",
                        "chronik_disk_free_bytes{$nodes} / chronik_disk_size_bytes{$nodes} < 0.1",
                        "The disk of {{ $labels.instance }} is over 90 % full.",
                        "Enlarge it, lower the retention of a topic, or add a node."),
                warning(
                        "DiskFillingUp",
                        "chronik_disk_full_in_seconds{$nodes} < 86400",
                        "The disk of {{ $labels.instance }} will be full within a day.",
                        "Run `chronik node disk`, and enlarge the disk or lower the retention of a topic."),
                warning(
                        "ReplicasOffline",
                        "kafka_server_replicamanager_offlinereplicacount{$nodes} > 0",
                        "{{ $value }} replicas on {{ $labels.instance }} are lost or unreadable.",
                        "Read the node's log, and check its disk."),
                warning(
                                "IsrUnstable",
                                "sum by ($cluster) (increase(kafka_server_replicamanager_isrshrinks_total{$nodes}[5m])) > 0",
                                "Followers keep falling out of sync.",
                                "Find them in the leaders' logs, and check their disks and network.")
                        .afterMinutes(15),
                warning(
                        "TransactionHanging",
                        "sum by ($cluster) (kafka_server_replicamanager_partitionswithlatetransactionscount{$nodes}) > 0",
                        "A hanging transaction blocks read_committed consumers of {{ $value }} partitions.",
                        "Find its topic in chronik_last_stable_offset_age_seconds, and abort it."),
                warning(
                        "MemoryRejections",
                        "increase(chronik_memory_rejections_total{$nodes}[15m]) > 0",
                        "{{ $labels.instance }} has rejected requests at its memory limit for {{ $labels.kind }}.",
                        "Raise the heap or that limit."),
                warning(
                        "QueueUnavailable",
                        "sum by ($cluster, group) (chronik_share_unavailable_partitions{$nodes}) > 0",
                        "Partitions of share group {{ $labels.group }} are unavailable.",
                        "Run `chronik health`."),
                warning(
                        "QueueRecordsExpired",
                        "sum by ($cluster, group)"
                                + " (increase(chronik_share_outcomes_total{$nodes,outcome=\"removed_by_retention\"}[15m])) > 0",
                        "Retention has deleted records that share group {{ $labels.group }} had not finished.",
                        "Raise the topic's retention, or add consumers."),
                warning(
                                "MetricsOmitted",
                                "chronik_metrics_omitted{$nodes,kind!=\"group_events\"} > 0",
                                "{{ $labels.instance }} omits series of the kind {{ $labels.kind }}.",
                                "Give the node more heap, or check it for overload.")
                        .afterMinutes(15));
    }
}
