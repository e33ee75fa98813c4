package io.chronik.server.metrics;

import io.chronik.server.metrics.MetricsSource.Partition;
import io.chronik.server.metrics.MetricsSource.Raft;
import io.chronik.server.metrics.MetricsSource.State;
import io.chronik.server.metrics.MetricsSource.Topic;
import io.prometheus.metrics.model.snapshots.Labels;

/// What a node tells about topics and the quorum, under the names of kafka_exporter and of Strimzi's rules for
/// Kafka's own metrics. Series with a topic are bounded.
final class ClusterMetrics {
    private static final int MAX_PARTITIONS = 20_000;

    private final MetricFamilies families;

    ClusterMetrics(MetricFamilies families) {
        this.families = families;
    }

    void collect(State state) {
        families.gauge("kafka_brokers", "Nodes of the cluster.", state.nodes().size());
        families.info(
                "kafka_broker",
                "A node of the cluster.",
                state.nodes().stream()
                        .map(node -> Labels.of("address", node.address(), "id", Integer.toString(node.id())))
                        .toList());
        partitions(state);
        replicas(state);
        raft(state.raft());
    }

    private void partitions(State state) {
        for (Topic topic : state.topics()) {
            families.gauge(
                    "kafka_topic_partitions", "Partitions of a topic.", topic.partitions(), "topic", topic.name());
        }
        state.partitions().stream()
                .filter(Partition::leaderHere)
                .limit(MAX_PARTITIONS)
                .forEach(this::partition);
    }

    private void partition(Partition p) {
        String[] labels = {"topic", p.topic(), "partition", Integer.toString(p.partition())};
        String prefix = "kafka_topic_partition_";
        families.gauge(prefix + "current_offset", "End of what consumers see.", p.endOffset(), labels);
        families.gauge(prefix + "oldest_offset", "First offset kept.", p.startOffset(), labels);
        families.gauge(prefix + "in_sync_replica", "Replicas in sync.", p.inSync(), labels);
        families.gauge(prefix + "leader", "Node id of the leader.", p.leader(), labels);
        families.gauge(prefix + "leader_is_preferred", "1 if it is.", one(p.leader() == p.preferredLeader()), labels);
        families.gauge(prefix + "replicas", "Replicas.", p.replicas(), labels);
        families.gauge(prefix + "under_replicated_partition", "1 if it is.", one(p.inSync() < p.replicas()), labels);
        families.gauge("kafka_log_log_size", "Bytes on disk.", p.sizeBytes(), labels);
        families.gauge("kafka_cluster_partition_replicascount", "Replicas.", p.replicas(), labels);
        families.gauge("kafka_cluster_partition_underminisr", "1 if it is.", one(p.inSync() < p.minInSync()), labels);
        families.gauge(
                "kafka_cluster_partition_laststableoffsetlag",
                "Records that readers of committed ones can't have yet.",
                p.undecided().records(),
                labels);
        families.gauge("kafka_cluster_partition_atminisr", "1 if it is.", one(p.inSync() == p.minInSync()), labels);
    }

    private void replicas(State state) {
        int leaders = 0;
        int underReplicated = 0;
        int underMin = 0;
        for (Partition partition : state.partitions()) {
            if (!partition.leaderHere()) continue;
            leaders++;
            if (partition.inSync() < partition.replicas()) underReplicated++;
            if (partition.inSync() < partition.minInSync()) underMin++;
        }
        String manager = "kafka_server_replicamanager_";
        families.gauge(
                manager + "partitioncount", "Replicas here.", state.partitions().size());
        families.gauge(manager + "leadercount", "Partitions led here.", leaders);
        families.gauge(manager + "underreplicatedpartitions", "Led here.", underReplicated);
        families.gauge(manager + "underminisrpartitioncount", "Led here.", underMin);
        families.gauge(
                manager + "offlinereplicacount",
                "Replicas here that are lost, or whose logs can't be opened.",
                state.offlineReplicas());
        String controller = "kafka_controller_kafkacontroller_";
        families.gauge(
                controller + "activecontrollercount", "1 on the active controller.", one(state.activeController()));
        families.gauge(
                controller + "offlinepartitionscount",
                "Partitions without a leader, told by the controller.",
                state.offlinePartitions());
        families.gauge("kafka_log_logmanager_offlinelogdirectorycount", "Failed disks.", state.offlineLogDirectories());
        families.gauge("chronik_storage_state", "0 works, 1 impaired, 2 offline.", state.storage());
    }

    private void raft(Raft raft) {
        String prefix = "kafka_server_raftmetrics_";
        families.gauge(prefix + "current_leader", "Node id, -1 for none.", raft.leaderId());
        families.gauge(prefix + "current_vote", "Node id voted for in this epoch, -1 for none.", raft.votedId());
        families.gauge(prefix + "current_epoch", "Epoch of the quorum.", raft.epoch());
        families.gauge(prefix + "high_watermark", "Committed end of the metadata log.", raft.highWatermark());
        families.gauge(prefix + "log_end_offset", "End of the metadata log.", raft.endOffset());
        families.gauge(
                prefix + "commit_latency_avg",
                "Milliseconds to commit an entry, on the leader.",
                raft.commitLatencyAvgMs());
        families.gauge(
                prefix + "append_records_rate", "Entries appended a second, on the leader.", raft.appendRecordsRate());
        families.gauge(
                prefix + "fetch_records_rate", "Entries fetched from the leader a second.", raft.fetchRecordsRate());
        families.gauge(
                prefix + "current_state",
                "1 for the state it is in.",
                1,
                "state",
                raft.state().equals("leader") ? "leader" : "follower",
                "current_state",
                raft.state());
    }

    private static long one(boolean yes) {
        return yes ? 1 : 0;
    }
}
