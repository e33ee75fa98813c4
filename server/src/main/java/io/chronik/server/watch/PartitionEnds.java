package io.chronik.server.watch;

import io.chronik.admin.Failure;
import io.chronik.admin.Wire;
import io.chronik.admin.group.Waiting;
import io.chronik.admin.record.Leader;
import io.chronik.coordinators.groups.GroupStatus;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.server.deputy.Deputy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// Where partitions end, and what waits in them, wherever they are led. Blocks; one caller at a time.
final class PartitionEnds implements AutoCloseable {
    /// For one node to answer, and for all records of one scrape.
    private static final int PATIENCE_MS = 1_000;

    private final NodeWatch.Ground ground;
    private Map<String, Object> properties = Map.of();
    private @Nullable Wire wire;

    /// A group that stands still has its record read once.
    private Map<Position, Waiting> known = Map.of();

    private record Position(Uuid topic, int partition, long offset) {}

    PartitionEnds(NodeWatch.Ground ground) {
        this.ground = ground;
    }

    /// High watermarks. Other nodes are asked only about partitions without a replica in sync here.
    Map<TopicPartition, Long> ends(Set<TopicPartition> partitions) {
        ClusterImage image = ground.image().get();
        Map<TopicPartition, Long> ends = new HashMap<>();
        Map<Integer, List<TopicPartition>> elsewhere = new HashMap<>();
        for (TopicPartition partition : partitions) {
            TopicImage topic = topicOf(image, partition).orElse(null);
            if (topic == null) continue;
            PartitionImage placed = topic.partitions().get(partition.partition());
            ground.registry()
                    .find(new TopicIdPartition(topic.id(), partition))
                    .ifPresent(replica -> ends.put(partition, replica.view().highWatermark()));
            if (!placed.isr().contains(ground.nodeId()))
                elsewhere
                        .computeIfAbsent(placed.leader(), _ -> new ArrayList<>())
                        .add(partition);
        }
        elsewhere.forEach((node, led) -> ask(node, leader -> leader.ends(led)).ifPresent(ends::putAll));
        return ends;
    }

    /// Without those that were not told in time.
    Map<GroupStatus.Offset, Waiting> waiting(Collection<GroupStatus.Offset> behind) {
        ClusterImage image = ground.image().get();
        long beginNs = System.nanoTime();
        Map<Position, Waiting> found = new HashMap<>();
        Map<GroupStatus.Offset, Waiting> waiting = new HashMap<>();
        for (GroupStatus.Offset at : behind) {
            TopicImage topic = topicOf(image, at.partition()).orElse(null);
            if (topic == null) continue;
            Position position = new Position(topic.id(), at.partition().partition(), at.committedOffset());
            Waiting next = known.get(position);
            if (next == null && TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs) < PATIENCE_MS) {
                next = ask(
                                topic.partitions().get(position.partition).leader(),
                                leader -> Waiting.at(leader.log(at.partition()), position.offset))
                        .orElse(null);
            }
            if (next == null) continue;
            waiting.put(at, next);
            if (next.timestampMs().isPresent()) found.put(position, next);
        }
        known = found;
        return waiting;
    }

    private static Optional<TopicImage> topicOf(ClusterImage image, TopicPartition partition) {
        return image.topic(partition.topic())
                .filter(topic -> partition.partition() < topic.partitions().size());
    }

    private <T> Optional<T> ask(int node, Function<Leader, T> question) {
        try {
            return ground.addresses()
                    .internalAddress(node)
                    .map(at -> new org.apache.kafka.common.Node(node, at.host(), at.port()))
                    .map(at -> question.apply(new Leader(wire(), at, IsolationLevel.READ_UNCOMMITTED)));
        } catch (Failure unanswered) {
            return Optional.empty();
        }
    }

    private Wire wire() {
        Map<String, Object> now = new HashMap<>(ground.way().clientProperties(Deputy.OF_NODE));
        now.put("request.timeout.ms", PATIENCE_MS);
        if (!now.equals(properties)) close();
        properties = now;
        if (wire == null) wire = new Wire(now);
        return wire;
    }

    @Override
    public void close() {
        if (wire != null) wire.close();
        wire = null;
    }
}
