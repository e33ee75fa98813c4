package io.chronik.server.metrics;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.api.metrics.MetricFamilies.Family;
import io.chronik.base.Cap;
import io.chronik.partitions.LeadershipListener;
import io.chronik.replication.ReadOnlyReplica;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicIdPartition;

/// Counts the records that producers have appended on this node since the process started, in total and by topic.
///
/// The produce path counts nothing. Offsets already count records, so it is enough to know by how much a partition's
/// high watermark grew while this node was its leader. That amount stays in the total when the topic is deleted or the
/// leader changes. Called on the partitions' lanes and by scrapes.
final class MessagesInMeter implements LeadershipListener {
    /// Deleted topics are looked for once there are this many, and twice as many as after the last time.
    private static final Cap UNCHECKED_TOPICS = Cap.of("metrics.ended-topics", 1_000, 1);

    /// `from` is the log end offset at the election.
    private record Leadership(long from, LongSupplier highWatermark) {
        long messages() {
            return Math.max(0, highWatermark.getAsLong() - from);
        }
    }

    private final Predicate<String> exists;

    /// This and the following fields are guarded by `this`, so that a scrape counts each record exactly once.
    private final Map<TopicIdPartition, Leadership> led = new HashMap<>();

    private final Map<String, Long> endedByTopic = new HashMap<>();
    private long ended;
    private int checkedCount;

    /// `exists` tells whether the cluster has a topic, and must not block.
    MessagesInMeter(Predicate<String> exists) {
        this.exists = exists;
    }

    @Override
    public void onLeading(ReadOnlyReplica partition, int leaderEpoch) {
        onLeading(
                partition.id(),
                partition.view().log().endOffset(),
                () -> partition.view().highWatermark());
    }

    /// If this node stays the leader in a new epoch, the count continues.
    synchronized void onLeading(TopicIdPartition partition, long endOffset, LongSupplier highWatermark) {
        led.putIfAbsent(partition, new Leadership(endOffset, highWatermark));
    }

    @Override
    public void onNotLeading(ReadOnlyReplica partition, int leaderEpoch) {
        onNotLeading(partition.id());
    }

    synchronized void onNotLeading(TopicIdPartition partition) {
        Leadership over = led.remove(partition);
        if (over == null) return;
        long messages = over.messages();
        ended += messages;
        endedByTopic.merge(partition.topic(), messages, Long::sum);
        // A scrape removes deleted topics too, but may never come.
        if (endedByTopic.size() > 2 * checkedCount && UNCHECKED_TOPICS.isReachedBy(endedByTopic.size())) {
            endedByTopic.keySet().removeIf(exists.negate());
            checkedCount = endedByTopic.size();
        }
    }

    synchronized long messages() {
        return ended + led.values().stream().mapToLong(Leadership::messages).sum();
    }

    /// Drops the series of topics that are no longer `here`.
    synchronized void collect(MetricFamilies families, Predicate<String> here) {
        endedByTopic.keySet().removeIf(here.negate());
        Map<String, Long> byTopic = new TreeMap<>(endedByTopic);
        long all = ended;
        for (Map.Entry<TopicIdPartition, Leadership> each : led.entrySet()) {
            long messages = each.getValue().messages();
            all += messages;
            byTopic.merge(each.getKey().topic(), messages, Long::sum);
        }
        Family messagesIn = families.counter(
                "kafka_server_brokertopicmetrics_messagesin",
                "Records appended and committed while this node was the leader.",
                "topic");
        messagesIn.add(all);
        byTopic.entrySet().stream()
                .filter(topic -> here.test(topic.getKey()))
                .forEach(topic -> messagesIn.add(topic.getValue(), topic.getKey()));
    }
}
