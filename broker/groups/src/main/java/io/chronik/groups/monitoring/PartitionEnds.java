package io.chronik.groups.monitoring;

import io.chronik.admin.group.NextRecord;
import io.chronik.admin.record.LeaderClient;
import io.chronik.api.client.Impersonation;
import io.chronik.groups.coordinator.GroupStatus;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.protocol.Failure;
import io.chronik.protocol.NodeClient;
import io.chronik.server.feature.ClusterContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// Looks up the end offsets of partitions, and the age of their unread records, on whichever node leads them.
/// Blocks; one caller at a time.
final class PartitionEnds implements AutoCloseable {
    /// The timeout for one node to answer, and for all records of one scrape.
    private static final int PATIENCE_MS = 1_000;

    /// The part of a scrape in which records that are already known are looked up again.
    private static final int RECHECK_MS = 250;

    private static final Comparator<Search> MOST_URGENT_FIRST = Comparator.<Search, Boolean>comparing(
                    search -> search.next.isFound())
            .thenComparingLong(search -> search.turn);

    private final ClusterContext cluster;
    private Map<String, Object> properties = Map.of();
    private @Nullable NodeClient wire;

    /// Kept between scrapes for groups whose offset has not moved.
    private Map<Position, Search> searches = Map.of();

    private long turns;

    private record Position(Uuid topic, int partition, long offset) {}

    private static final class Search {
        final GroupStatus.Offset at;
        final NextRecord next;

        /// When it last ran; 0 for never.
        long turn;

        Search(GroupStatus.Offset at) {
            this.at = at;
            this.next = new NextRecord(at.committedOffset());
        }
    }

    PartitionEnds(ClusterContext cluster) {
        this.cluster = cluster;
    }

    /// High watermarks. Other nodes are asked only about partitions without a replica in sync here.
    Map<TopicPartition, Long> ends(Set<TopicPartition> partitions) {
        ClusterImage image = cluster.metadata().image();
        Map<TopicPartition, Long> ends = new HashMap<>();
        Map<Integer, List<TopicPartition>> elsewhere = new HashMap<>();
        for (TopicPartition partition : partitions) {
            TopicImage topic = topicOf(image, partition).orElse(null);
            if (topic == null) continue;
            PartitionImage placed = topic.partitions().get(partition.partition());
            cluster.replicas()
                    .readOnly(new TopicIdPartition(topic.id(), partition))
                    .ifPresent(replica -> ends.put(partition, replica.view().highWatermark()));
            if (!placed.isr().contains(cluster.nodeId()))
                elsewhere
                        .computeIfAbsent(placed.leader(), _ -> new ArrayList<>())
                        .add(partition);
        }
        elsewhere.forEach((node, led) -> ask(node, leader -> leader.ends(led)).ifPresent(ends::putAll));
        return ends;
    }

    /// The lag in seconds at each offset in `behind`, without those that could not be determined in time.
    /// Offsets whose next record is unknown are searched first. The remaining time goes to checking that
    /// known records still exist. Both take turns across scrapes, so that no partition is left out for ever.
    Map<GroupStatus.Offset, Long> lagSeconds(Collection<GroupStatus.Offset> behind, Map<TopicPartition, Long> ends) {
        ClusterImage image = cluster.metadata().image();
        Map<Position, Search> current = new HashMap<>();
        for (GroupStatus.Offset at : behind) {
            topicOf(image, at.partition()).ifPresent(topic -> {
                Position position = new Position(topic.id(), at.partition().partition(), at.committedOffset());
                Search known = searches.get(position);
                current.put(position, known == null ? new Search(at) : known);
            });
        }
        searches = current;
        long beginNs = System.nanoTime();
        Map<GroupStatus.Offset, Long> seconds = new HashMap<>();
        for (Search search : current.values().stream().sorted(MOST_URGENT_FIRST).toList()) {
            long limitMs = search.next.isFound() ? RECHECK_MS : PATIENCE_MS;
            BooleanSupplier hasTime = () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beginNs) < limitMs;
            TopicPartition partition = search.at.partition();
            if (hasTime.getAsBoolean()) {
                search.turn = ++turns;
                int node = image.partition(partition).orElseThrow().leader();
                ask(node, leader -> {
                    search.next.search(
                            isolation -> new LeaderClient(leader.transport(), leader.node(), isolation)
                                    .log(partition, Duration.ZERO),
                            ends.getOrDefault(partition, 0L),
                            hasTime);
                    return search;
                });
            }
            Long age = search.next.ageSeconds(System.currentTimeMillis());
            if (age != null) seconds.put(search.at, age);
        }
        return seconds;
    }

    private static Optional<TopicImage> topicOf(ClusterImage image, TopicPartition partition) {
        return image.topic(partition.topic())
                .filter(topic -> partition.partition() < topic.partitions().size());
    }

    private <T> Optional<T> ask(int node, Function<LeaderClient, T> question) {
        try {
            return cluster.peerAddresses()
                    .internalAddress(node)
                    .map(at -> new org.apache.kafka.common.Node(node, at.host(), at.port()))
                    .map(at -> question.apply(new LeaderClient(wire(), at, IsolationLevel.READ_UNCOMMITTED)));
        } catch (Failure unanswered) {
            return Optional.empty();
        }
    }

    private NodeClient wire() {
        Map<String, Object> now = new HashMap<>(cluster.client().clientProperties(Impersonation.OF_NODE));
        now.put("request.timeout.ms", PATIENCE_MS);
        if (!now.equals(properties)) close();
        properties = now;
        if (wire == null) wire = new NodeClient(now);
        return wire;
    }

    @Override
    public void close() {
        if (wire != null) wire.close();
        wire = null;
    }
}
