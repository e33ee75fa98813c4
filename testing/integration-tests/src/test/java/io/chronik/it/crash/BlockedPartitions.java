package io.chronik.it.crash;

import io.chronik.it.node.Clients;
import io.chronik.it.node.Node;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/// Fails if a partition's last stable offset stalls, with records after it, for longer than a transaction may take.
/// Time in which the partitions are unavailable is excluded, because no transaction causes that.
final class BlockedPartitions extends Load {
    private static final long PAUSE_NS = 50_000_000;
    private static final int PATIENCE_MS = 1_000;

    private final Node node;
    private final List<TopicPartition> partitions;
    private final Map<TopicPartition, Stand> stands = new HashMap<>();
    private final long limitMs;
    private volatile long longestNs;

    private record Stand(long lastStableOffset, long blockedNs) {}

    BlockedPartitions(Node node, String topic, int partitionCount, long limitMs) {
        super("blocked-partitions");
        this.node = node;
        this.partitions = IntStream.range(0, partitionCount)
                .mapToObj(partition -> new TopicPartition(topic, partition))
                .toList();
        this.limitMs = limitMs;
    }

    @Override
    void work() {
        try (Admin admin = Clients.admin(node, "request.timeout.ms", 5_000)) {
            long lastNs = System.nanoTime();
            while (isRunning()) {
                long nowNs = System.nanoTime();
                try {
                    sample(admin, nowNs - lastNs);
                    lastNs = nowNs;
                } catch (ExecutionException away) {
                    lastNs = System.nanoTime();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    return;
                }
                LockSupport.parkNanos(PAUSE_NS);
            }
        }
    }

    private void sample(Admin admin, long sinceLastNs) throws ExecutionException, InterruptedException {
        // In this order an offset that moves meanwhile looks blocked for a moment, and one that stands never looks
        // free.
        Map<TopicPartition, Long> stable = ends(admin, IsolationLevel.READ_COMMITTED);
        Map<TopicPartition, Long> all = ends(admin, IsolationLevel.READ_UNCOMMITTED);
        for (TopicPartition partition : partitions) {
            long offset = stable.getOrDefault(partition, 0L);
            Stand before = stands.getOrDefault(partition, new Stand(offset, 0));
            boolean moves = before.lastStableOffset != offset || all.getOrDefault(partition, 0L) == offset;
            long blockedNs = moves ? 0 : before.blockedNs + sinceLastNs;
            stands.put(partition, new Stand(offset, blockedNs));
            longestNs = Math.max(longestNs, blockedNs);
            if (longestMs() >= limitMs) {
                throw new AssertionError(partition + " is blocked at " + offset + " for " + longestMs() + " ms");
            }
        }
    }

    private Map<TopicPartition, Long> ends(Admin admin, IsolationLevel isolation)
            throws ExecutionException, InterruptedException {
        Map<TopicPartition, OffsetSpec> latest =
                partitions.stream().collect(Collectors.toMap(Function.identity(), _ -> OffsetSpec.latest()));
        Map<TopicPartition, Long> ends = new HashMap<>();
        admin.listOffsets(latest, new ListOffsetsOptions(isolation).timeoutMs(PATIENCE_MS))
                .all()
                .get()
                .forEach((partition, end) -> ends.put(partition, end.offset()));
        return ends;
    }

    long longestMs() {
        return longestNs / 1_000_000;
    }
}
