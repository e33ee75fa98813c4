package io.chronik.partitions;

import io.chronik.log.producer.ActiveProducer;
import io.chronik.log.producer.LastStableOffset;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import io.chronik.replication.WallClock;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicIdPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Detects hanging transactions: those that have been open in a partition for longer than the maximum transaction
/// timeout. A coordinator that knew such a transaction would have aborted it, so `read_committed` consumers are
/// blocked until an operator acts.
public final class LateTransactions {
    private static final Logger LOG = LoggerFactory.getLogger(LateTransactions.class);

    /// Time for the coordinator to notice the timeout and write the markers, even if it fails over meanwhile.
    static final long PATIENCE_MS = 60_000;

    private final long longestMs;
    private final WallClock clock;

    /// The first offsets of the transactions that have already been logged. Written only by the thread that checks.
    private volatile Map<TopicIdPartition, Long> logged = Map.of();

    /// `longestMs` is the longest transaction timeout that a producer may request. `clock` is the one that the logs
    /// use.
    public LateTransactions(long longestMs, WallClock clock) {
        this.longestMs = longestMs;
        this.clock = clock;
    }

    /// The age of the transaction that holds back `end`, or 0 if none does. Any thread.
    public long ageMs(LastStableOffset end) {
        return end.isBlocked() ? Math.max(0, clock.nowMs() - end.blockedSinceMs()) : 0;
    }

    /// Any thread.
    public boolean isLate(LastStableOffset end) {
        return ageMs(end) > longestMs + PATIENCE_MS;
    }

    /// A transaction in a mirror stays open for as long as its link lags or is paused, and only the link can end it.
    public static boolean canHang(PartitionView view) {
        return !view.assignment().isMirror();
    }

    /// Logs each hanging transaction once, for the partitions that this node leads.
    void tell(Collection<Partition> partitions) {
        Map<TopicIdPartition, PartitionView> led = new HashMap<>();
        for (Partition partition : partitions) {
            PartitionView view = partition.view();
            if (view.leading() && canHang(view)) led.put(partition.id(), view);
        }
        Set<TopicIdPartition> news = news(led.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().lso())));
        led.forEach((partition, view) -> {
            if (news.contains(partition)) tell(partition, view);
        });
    }

    /// The partitions that are blocked by a hanging transaction which the previous call did not find.
    Set<TopicIdPartition> news(Map<TopicIdPartition, LastStableOffset> ends) {
        Map<TopicIdPartition, Long> late = new HashMap<>();
        ends.forEach((partition, end) -> {
            if (isLate(end)) late.put(partition, end.offset());
        });
        Map<TopicIdPartition, Long> before = logged;
        logged = late;
        return late.entrySet().stream()
                .filter(each -> !each.getValue().equals(before.get(each.getKey())))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /// A health finding for each partition that was blocked at the last check. Any thread.
    public List<String> findings() {
        return logged.entrySet().stream()
                .map(each -> "a hanging transaction blocks read_committed consumers of "
                        + each.getKey().topicPartition() + " at offset " + each.getValue()
                        + "; see `chronik transactions list`")
                .sorted()
                .toList();
    }

    private static void tell(TopicIdPartition partition, PartitionView view) {
        ActiveProducer producer = view.log().producers().stream()
                .filter(each -> each.transactionStart() >= 0)
                .min(Comparator.comparingLong(ActiveProducer::transactionStart))
                .orElse(null);
        if (producer == null) return; // It has ended, but its marker is not committed yet.
        String place = partition.topic() + ":" + partition.partition() + "@" + producer.transactionStart();
        LOG.atWarn()
                .addKeyValue("partition", partition)
                .addKeyValue("producerId", producer.producerId())
                .addKeyValue("offset", producer.transactionStart())
                .addKeyValue("since", Instant.ofEpochMilli(view.lso().blockedSinceMs()))
                .addKeyValue("remedy", "chronik transactions abort --hanging " + place)
                .log(
                        "a hanging transaction has exceeded the maximum transaction timeout and blocks read_committed consumers");
    }
}
