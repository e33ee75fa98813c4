package io.chronik.server.partitions;

import io.chronik.log.producer.ActiveProducer;
import io.chronik.log.producer.LastStableOffset;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import io.chronik.replication.WallClock;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicIdPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Finds transactions that are open in a partition for longer than any may last. A coordinator that knew them would
/// have ended them: readers of committed records wait until somebody acts.
public final class LateTransactions {
    private static final Logger LOG = LoggerFactory.getLogger(LateTransactions.class);

    /// For the coordinator to see that the time is over, and to reach the partitions, also when it moves meanwhile.
    static final long PATIENCE_MS = 60_000;

    private final long longestMs;
    private final WallClock clock;

    /// Where each of those begins that the operator was told of. Owned by who looks.
    private Map<TopicIdPartition, Long> told = Map.of();

    /// `longestMs`: the longest time-out that a producer may ask for. `clock` is that of the logs.
    public LateTransactions(long longestMs, WallClock clock) {
        this.longestMs = longestMs;
        this.clock = clock;
    }

    /// How long readers wait for the transaction at `end`; 0 when there is none. Any thread.
    public long ageMs(LastStableOffset end) {
        return end.isBlocked() ? Math.max(0, clock.nowMs() - end.blockedSinceMs()) : 0;
    }

    /// Any thread.
    public boolean isLate(LastStableOffset end) {
        return ageMs(end) > longestMs + PATIENCE_MS;
    }

    /// Tells the operator once of each late transaction in the partitions that are led here.
    void tell(Collection<Partition> partitions) {
        Map<TopicIdPartition, PartitionView> led = new HashMap<>();
        for (Partition partition : partitions) {
            if (partition.view().leading()) led.put(partition.id(), partition.view());
        }
        Set<TopicIdPartition> news = news(led.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().lso())));
        led.forEach((partition, view) -> {
            if (news.contains(partition)) tell(partition, view);
        });
    }

    /// The partitions whose end is held back by a late transaction that was not among them the last time.
    Set<TopicIdPartition> news(Map<TopicIdPartition, LastStableOffset> ends) {
        Map<TopicIdPartition, Long> late = new HashMap<>();
        ends.forEach((partition, end) -> {
            if (isLate(end)) late.put(partition, end.offset());
        });
        Map<TopicIdPartition, Long> before = told;
        told = late;
        return late.entrySet().stream()
                .filter(each -> !each.getValue().equals(before.get(each.getKey())))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    private static void tell(TopicIdPartition partition, PartitionView view) {
        ActiveProducer producer = view.log().producers().stream()
                .filter(each -> each.transactionStart() >= 0)
                .min(Comparator.comparingLong(ActiveProducer::transactionStart))
                .orElse(null);
        if (producer == null) return; // It has ended, and its marker waits for replicas.
        String place = partition.topic() + ":" + partition.partition() + "@" + producer.transactionStart();
        LOG.atWarn()
                .addKeyValue("partition", partition)
                .addKeyValue("producerId", producer.producerId())
                .addKeyValue("offset", producer.transactionStart())
                .addKeyValue("since", Instant.ofEpochMilli(view.lso().blockedSinceMs()))
                .addKeyValue("remedy", "chronik transactions abort --hanging " + place)
                .log("A transaction is open for longer than any may be, and readers of committed records wait for it");
    }
}
