package io.chronik.server.wiring;

import io.chronik.log.producer.LastStableOffset;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.replication.Assignment;
import io.chronik.replication.PartitionView;
import io.chronik.server.config.NodeConfig;
import io.chronik.server.config.TopicSettings;
import io.chronik.server.controller.MetadataService;
import io.chronik.server.metrics.MetricsSource;
import io.chronik.server.partitions.LateTransactions;
import io.chronik.server.partitions.PartitionRegistry;
import io.chronik.server.watch.NodeWatch;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.metrics.KafkaMetric;
import org.apache.kafka.common.metrics.Metrics;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The node as a scrape finds it, looked up when one comes. Empty while the node's parts are not bound to it.
public final class NodeMetricsSource implements MetricsSource {
    private static final Logger LOG = LoggerFactory.getLogger(NodeMetricsSource.class);
    private static final long COORDINATORS_TIMEOUT_S = 5;

    private record Parts(
            MetadataService metadata,
            NodeReplicas replicas,
            NodeCoordinators coordinators,
            NodeWatch watch,
            Metrics raftMetrics) {
        PartitionRegistry registry() {
            return replicas.registry();
        }
    }

    private final NodeConfig config;
    private volatile @Nullable Parts parts;

    public NodeMetricsSource(NodeConfig config) {
        this.config = config;
    }

    public void bind(
            MetadataService metadata,
            NodeReplicas replicas,
            NodeCoordinators coordinators,
            NodeWatch watch,
            Metrics raftMetrics) {
        parts = new Parts(metadata, replicas, coordinators, watch, raftMetrics);
    }

    /// The parts are about to close.
    public void unbind() {
        parts = null;
    }

    /// The metadata that this node has, once it has a cluster.
    public Optional<ClusterImage> image() {
        return Optional.ofNullable(parts).map(now -> now.metadata.image());
    }

    @Override
    public Optional<State> state() {
        return Optional.ofNullable(parts).map(this::state);
    }

    private State state(Parts now) {
        ClusterImage image = now.metadata.image();
        boolean controls = now.metadata.controllerId() == config.nodeId();
        return new State(
                nodes(image),
                topics(image),
                partitions(now, image),
                now.watch.groups(),
                transactions(now.coordinators.transactions()),
                controls,
                controls ? offline(image) : 0,
                now.registry().offlineCount(),
                0,
                storage(now),
                raft(now));
    }

    /// Those of whose partitions that have a leader the first is led here: then one node of the cluster tells of each.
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

    private List<Partition> partitions(Parts now, ClusterImage image) {
        List<Partition> partitions = new ArrayList<>();
        for (var replica : now.registry().all()) {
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
                    view.log().startOffset(),
                    view.highWatermark(),
                    view.log().sizeBytes(),
                    undecided(now.replicas.late(), view)));
        }
        return partitions;
    }

    private static Undecided undecided(LateTransactions late, PartitionView view) {
        LastStableOffset end = view.lso();
        return new Undecided(view.highWatermark() - end.offset(), late.ageMs(end), late.isLate(end));
    }

    private static Transactions transactions(io.chronik.transactions.coordinator.Transactions coordinator) {
        return new Transactions(
                answer(coordinator.openCount()),
                coordinator.measured("partition-load-time-max"),
                coordinator.measured("partition-load-time-avg"));
    }

    /// Empty while a coordinator loads, or before there is one.
    private static <T> Optional<T> answer(CompletableFuture<T> asked) {
        try {
            return Optional.of(asked.get(COORDINATORS_TIMEOUT_S, TimeUnit.SECONDS));
        } catch (ExecutionException | TimeoutException notNow) {
            LOG.atDebug().setCause(notNow).log("a coordinator is loading; left out of this scrape");
            return Optional.empty();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private static int storage(Parts now) {
        boolean damaged = now.registry().all().stream()
                .anyMatch(replica -> replica.view().log().damaged());
        return damaged || now.registry().offlineCount() > 0 ? 1 : 0;
    }

    private static Raft raft(Parts now) {
        Map<String, Object> measured = new HashMap<>();
        for (KafkaMetric metric : now.raftMetrics.metrics().values()) {
            measured.put(metric.metricName().name(), metric.metricValue());
        }
        return new Raft(
                String.valueOf(measured.getOrDefault("current-state", "unattached")),
                now.metadata.controllerId(),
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
