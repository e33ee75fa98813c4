package io.chronik.server.metrics;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.api.metrics.MetricFamilies.Family;
import io.chronik.server.metrics.MetricsSource.Partition;
import io.chronik.server.metrics.MetricsSource.Raft;
import io.chronik.server.metrics.MetricsSource.State;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/// The metrics of nodes, topics, partitions and the metadata quorum. They have the names that kafka_exporter and
/// Strimzi's JMX rules give to Kafka's metrics.
final class ClusterMetrics {
    private final MetricFamilies families;
    private final State state;
    private final List<Partition> led;
    private final int maxPartitions;

    private ClusterMetrics(MetricFamilies families, State state, int maxPartitions) {
        this.maxPartitions = maxPartitions;
        this.families = families;
        this.state = state;
        this.led = state.partitions().stream().filter(Partition::leaderHere).toList();
    }

    static void collect(MetricFamilies families, State state, int maxPartitions) {
        ClusterMetrics metrics = new ClusterMetrics(families, state, maxPartitions);
        metrics.nodesAndTopics();
        metrics.partitions();
        metrics.replicas();
        metrics.controllerAndStorage();
        metrics.raft(state.raft());
    }

    private void nodesAndTopics() {
        families.gauge("kafka_brokers", "Number of nodes in the cluster.")
                .add(state.nodes().size());
        Family nodes = families.info("kafka_broker", "Id and address of each node. Always 1.", "address", "id");
        state.nodes().forEach(node -> nodes.add(1, node.address(), Integer.toString(node.id())));
        Family partitions = families.gauge("kafka_topic_partitions", "Number of partitions of the topic.", "topic");
        state.topics().forEach(topic -> partitions.add(topic.partitions(), topic.name()));
    }

    private void partitions() {
        families.omit("partitions", (long) led.size() - maxPartitions);
        String exporter = "kafka_topic_partition_";
        perPartition(exporter + "current_offset", "High watermark of the partition.", Partition::endOffset);
        perPartition(exporter + "oldest_offset", "Log start offset of the partition.", Partition::startOffset);
        perPartition(exporter + "in_sync_replica", "Number of replicas in the ISR.", Partition::inSync);
        perPartition(exporter + "leader", "Node id of the partition's leader.", Partition::leader);
        perPartition(
                exporter + "leader_is_preferred",
                "1 if the leader is the preferred replica, otherwise 0.",
                p -> one(p.leader() == p.preferredLeader()));
        perPartition(exporter + "replicas", "Number of replicas of the partition.", Partition::replicas);
        perPartition(
                exporter + "under_replicated_partition",
                "1 if the ISR lacks some replicas, otherwise 0.",
                p -> one(isUnderReplicated(p)));
        perPartition("kafka_log_log_size", "Size of the leader's log, in bytes.", Partition::sizeBytes);

        String jmx = "kafka_cluster_partition_";
        perPartition(jmx + "replicascount", "Number of replicas of the partition.", Partition::replicas);
        perPartition(
                jmx + "underminisr",
                "1 if the ISR is smaller than min.insync.replicas, otherwise 0.",
                p -> one(isUnderMinIsr(p)));
        perPartition(
                jmx + "atminisr",
                "1 if the size of the ISR equals min.insync.replicas, otherwise 0.",
                p -> one(p.inSync() == p.minInSync()));
        perPartition(
                jmx + "laststableoffsetlag",
                "Offsets between the last stable offset and the high watermark. read_committed consumers wait for them.",
                p -> p.unstable().records());
    }

    /// Only the leader reports a partition, so that a sum over all nodes counts it once.
    private void perPartition(String name, String help, ToLongFunction<Partition> value) {
        Family family = families.gauge(name, help, "topic", "partition");
        led.stream()
                .limit(maxPartitions)
                .forEach(p -> family.add(value.applyAsLong(p), p.topic(), Integer.toString(p.partition())));
    }

    private void replicas() {
        String prefix = "kafka_server_replicamanager_";
        families.localGauge(prefix + "partitioncount", "Replicas on this node.")
                .add(state.partitions().size());
        families.gauge(prefix + "leadercount", "Partitions that this node leads.")
                .add(led.size());
        families.gauge(
                        prefix + "underreplicatedpartitions",
                        "Partitions led by this node whose ISR lacks some replicas.")
                .add(countLed(ClusterMetrics::isUnderReplicated));
        families.gauge(
                        prefix + "underminisrpartitioncount",
                        "Partitions led by this node whose ISR is below min.insync.replicas. They reject acks=all.")
                .add(countLed(ClusterMetrics::isUnderMinIsr));
        families.localGauge(prefix + "offlinereplicacount", "Replicas on this node that are lost or cannot be opened.")
                .add(state.offlineReplicas());
    }

    private void controllerAndStorage() {
        String prefix = "kafka_controller_kafkacontroller_";
        families.localGauge(prefix + "activecontrollercount", "1 on the active controller, otherwise 0.")
                .add(one(state.activeController() && !families.isCutOff()));
        families.gauge(
                        prefix + "offlinepartitionscount",
                        "Partitions without a leader. 0 except on the active controller.")
                .add(state.offlinePartitions());
        families.localGauge("kafka_log_logmanager_offlinelogdirectorycount", "Log directories that have failed.")
                .add(state.offlineLogDirectories());
        families.localGauge(
                        "chronik_storage_state",
                        "State of the log directory: 0 healthy, 1 low on space or damaged, 2 offline.")
                .add(state.storage());
    }

    private void raft(Raft raft) {
        String prefix = "kafka_server_raftmetrics_";
        families.localGauge(prefix + "current_leader", "Node id of the metadata quorum's leader, or -1.")
                .add(families.isCutOff() ? -1 : raft.leaderId());
        families.localGauge(prefix + "current_vote", "Node id that this node voted for in this epoch, or -1.")
                .add(raft.votedId());
        families.localGauge(prefix + "current_epoch", "Epoch of the metadata quorum.")
                .add(raft.epoch());
        families.gauge(prefix + "high_watermark", "High watermark of the metadata log.")
                .add(raft.highWatermark());
        families.localGauge(prefix + "log_end_offset", "End offset of the metadata log.")
                .add(raft.endOffset());
        families.gauge(
                        prefix + "commit_latency_avg",
                        "Average time to commit a metadata record, in milliseconds. Leader only.")
                .add(raft.commitLatencyAvgMs());
        families.localGauge(prefix + "append_records_rate", "Metadata records appended per second. Leader only.")
                .add(raft.appendRecordsRate());
        families.localGauge(prefix + "fetch_records_rate", "Metadata records fetched from the leader per second.")
                .add(raft.fetchRecordsRate());
        families.gauge(
                        prefix + "current_state",
                        "Role of this node in the metadata quorum. Always 1.",
                        "state",
                        "current_state")
                .add(1, raft.state().equals("leader") ? "leader" : "follower", raft.state());
    }

    private long countLed(Predicate<Partition> condition) {
        return led.stream().filter(condition).count();
    }

    private static boolean isUnderReplicated(Partition partition) {
        return partition.inSync() < partition.replicas();
    }

    private static boolean isUnderMinIsr(Partition partition) {
        return partition.inSync() < partition.minInSync();
    }

    private static long one(boolean condition) {
        return condition ? 1 : 0;
    }
}
