package io.chronik.server.metrics;

import io.chronik.replication.Partition;
import io.chronik.server.partitions.LeadershipListener;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;

/// Messages that were appended here by producers, in all and by topic, since the process started.
///
/// Offsets count messages, so nothing is counted on their way in: what a partition's offsets grew by while it was led
/// here is enough. It stays in the sum when the topic is deleted or the leader is another one. Called on partitions'
/// lanes and by scrapes.
final class MessagesInMeter implements LeadershipListener {
    private static final int MAX_TOPICS = 20_000;
    private static final String NAME = "kafka_server_brokertopicmetrics_messagesin";
    private static final String HELP = "Messages appended and committed.";

    /// `from`: the end of the log at the election.
    private record Leadership(long from, LongSupplier highWatermark) {
        long messages() {
            return Math.max(0, highWatermark.getAsLong() - from);
        }
    }

    /// Guarded by this, as the next ones: a scrape must find each message in one place.
    private final Map<TopicIdPartition, Leadership> led = new HashMap<>();

    private final Map<String, Long> endedByTopic = new HashMap<>();
    private long ended;

    @Override
    public void onLeading(Partition partition, int leaderEpoch) {
        onLeading(
                partition.id(),
                partition.view().log().endOffset(),
                () -> partition.view().highWatermark());
    }

    /// An epoch after which the same node leads goes on.
    synchronized void onLeading(TopicIdPartition partition, long endOffset, LongSupplier highWatermark) {
        led.putIfAbsent(partition, new Leadership(endOffset, highWatermark));
    }

    @Override
    public void onNotLeading(Partition partition, int leaderEpoch) {
        onNotLeading(partition.id());
    }

    synchronized void onNotLeading(TopicIdPartition partition) {
        Leadership over = led.remove(partition);
        if (over == null) return;
        long messages = over.messages();
        ended += messages;
        // Deleted topics are removed only by a scrape, which may never come.
        if (endedByTopic.size() < MAX_TOPICS || endedByTopic.containsKey(partition.topic()))
            endedByTopic.merge(partition.topic(), messages, Long::sum);
    }

    synchronized long messages() {
        return ended + led.values().stream().mapToLong(Leadership::messages).sum();
    }

    /// Topics that are not `here` any more have no series.
    synchronized void collect(MetricFamilies families, Predicate<String> here) {
        endedByTopic.keySet().removeIf(here.negate());
        Map<String, Long> byTopic = new TreeMap<>(endedByTopic);
        long all = ended;
        for (Map.Entry<TopicIdPartition, Leadership> each : led.entrySet()) {
            long messages = each.getValue().messages();
            all += messages;
            byTopic.merge(each.getKey().topic(), messages, Long::sum);
        }
        families.counter(NAME, HELP, all);
        byTopic.entrySet().stream()
                .filter(topic -> here.test(topic.getKey()))
                .limit(MAX_TOPICS)
                .forEach(topic -> families.counter(NAME, HELP, topic.getValue(), "topic", topic.getKey()));
    }
}
