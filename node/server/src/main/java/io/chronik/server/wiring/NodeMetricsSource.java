package io.chronik.server.wiring;

import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.TopicSettings;
import io.chronik.log.producer.LastStableOffset;
import io.chronik.metadata.BalancingImage;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.partitions.LateTransactions;
import io.chronik.replication.Assignment;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import io.chronik.server.metrics.MetricsSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.jspecify.annotations.Nullable;

/// Reads the node's state for each scrape. It reports nothing before the node has a cluster, or while it stops.
final class NodeMetricsSource implements MetricsSource {
    private final NodeConfig config;
    private volatile @Nullable JoinedNode node;
    private volatile BooleanSupplier changed = () -> true;

    NodeMetricsSource(NodeConfig config) {
        this.config = config;
    }

    void bind(JoinedNode joined) {
        node = joined;
        changed = joined.replicas().registry().anyChange();
    }

    /// The parts are about to close.
    void unbind() {
        node = null;
    }

    /// The metadata that this node has, once it has a cluster.
    Optional<ClusterImage> image() {
        return Optional.ofNullable(node).map(now -> now.metadata().image());
    }

    @Override
    public Optional<State> state() {
        return Optional.ofNullable(node).map(this::state);
    }

    @Override
    public boolean isCutOff() {
        JoinedNode now = node;
        return now == null || !now.membership().member().session().isConnected();
    }

    @Override
    public boolean haveReplicasChanged() {
        return changed.getAsBoolean();
    }

    @Override
    public BalancingImage balancing() {
        JoinedNode now = node;
        return now == null ? BalancingImage.EMPTY : now.metadata().image().balancing();
    }

    @Override
    public boolean hasTopic(String name) {
        return image().map(image -> image.topic(name).isPresent()).orElse(true);
    }

    private State state(JoinedNode now) {
        ClusterImage image = now.metadata().image();
        boolean controls = now.metadata().controllerId() == config.nodeId();
        return new State(
                nodes(image),
                topics(image),
                partitions(now, image),
                controls,
                controls ? offline(image) : 0,
                now.replicas().registry().lost().offlineCount(),
                0,
                storage(now),
                raft(now));
    }

    /// The topics whose first partition with a leader is led here, so that one node of the cluster reports each.
    private List<Topic> topics(ClusterImage image) {
        List<Topic> topics = new ArrayList<>();
        for (TopicImage topic : image.topicsById().values()) {
            Optional<PartitionImage> first = topic.partitions().stream()
                    .filter(PartitionImage::hasLeader)
                    .findFirst();
            if (first.isPresent() && first.get().leader() == config.nodeId())
                topics.add(new Topic(topic.name(), topic.partitions().size()));
        }
        return topics;
    }

    private static int offline(ClusterImage image) {
        return image.topicsById().values().stream()
                .mapToInt(topic -> (int) topic.partitions().stream()
                        .filter(partition -> !partition.hasLeader())
                        .count())
                .sum();
    }

    private static List<Node> nodes(ClusterImage image) {
        List<Node> nodes = new ArrayList<>();
        for (NodeImage node : image.nodes().values()) {
            if (node.fenced()) continue;
            String address = node.endpoints().isEmpty()
                    ? ""
                    : node.endpoints().getFirst().host() + ":"
                            + node.endpoints().getFirst().port();
            nodes.add(new Node(node.id(), address));
        }
        return nodes;
    }

    private List<Partition> partitions(JoinedNode now, ClusterImage image) {
        List<Partition> partitions = new ArrayList<>();
        for (var replica : now.replicas().registry().allReadOnly()) {
            PartitionView view = replica.view();
            Assignment assignment = view.assignment();
            String topic = replica.id().topic();
            partitions.add(new Partition(
                    topic,
                    replica.id().partition(),
                    assignment.leader(),
                    assignment.replicas().isEmpty() ? -1 : assignment.replicas().getFirst(),
                    view.leading(),
                    assignment.replicas().size(),
                    assignment.isr().size(),
                    TopicSettings.of(image, topic, config).minInSyncReplicas(),
                    view.startOffset(),
                    view.highWatermark(),
                    view.log().sizeBytes(),
                    undecided(now.replicas().late(), view)));
        }
        return partitions;
    }

    private static UnstableRecords undecided(LateTransactions late, PartitionView view) {
        LastStableOffset end = view.lso();
        long records = view.highWatermark() - end.offset();
        return LateTransactions.canHang(view)
                ? new UnstableRecords(records, late.ageMs(end), late.isLate(end))
                : new UnstableRecords(records, 0, false);
    }

    private static int storage(JoinedNode now) {
        boolean damaged = now.replicas().registry().allReadOnly().stream()
                .anyMatch(replica -> replica.view().log().damaged());
        return damaged || now.replicas().registry().lost().offlineCount() > 0 ? 1 : 0;
    }

    private static Raft raft(JoinedNode now) {
        Map<String, Object> measured = new HashMap<>();
        for (KafkaMetric metric : now.quorum().raftMetrics().metrics().values()) {
            measured.put(metric.metricName().name(), metric.metricValue());
        }
        return new Raft(
                String.valueOf(measured.getOrDefault("current-state", "unattached")),
                now.metadata().controllerId(),
                (int) number(measured, "current-vote"),
                (int) number(measured, "current-epoch"),
                (long) number(measured, "high-watermark"),
                (long) number(measured, "log-end-offset"),
                number(measured, "commit-latency-avg"),
                number(measured, "append-records-rate"),
                number(measured, "fetch-records-rate"));
    }

    private static double number(Map<String, Object> measured, String name) {
        return measured.get(name) instanceof Number number ? number.doubleValue() : 0;
    }
}
