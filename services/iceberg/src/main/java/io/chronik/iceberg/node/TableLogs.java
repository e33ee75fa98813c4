package io.chronik.iceberg.node;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.tier.TopicOrigin;
import io.chronik.sql.copies.node.Leadership;
import io.chronik.sql.copies.plan.LeaderLog;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/// What the leaders report about their logs, for comparison with a table. Thread-safe.
record TableLogs(Leadership leadership, Supplier<ClusterImage> image) {
    /// Blocks. A partition is missing if its leader does not respond.
    Map<Integer, LeaderLog> logs(Uuid topicId, Collection<Integer> partitions) {
        Map<Integer, LeaderLog> logs = new TreeMap<>(leadership.logs(topicId, partitions));
        TopicOrigin origin = image.get().tiers().restores().topics().get(topicId);
        if (origin != null)
            logs.replaceAll((partition, log) -> partition < origin.partitions().size()
                    ? restored(log, origin.partitions().get(partition).endOffset())
                    : log);
        return logs;
    }

    /// Blocks. Empty if any leader does not respond. A deleted topic has no logs.
    Optional<Collection<LeaderLog>> allLogs(Uuid topicId) {
        int count = image.get()
                .topic(topicId)
                .map(topic -> topic.partitions().size())
                .orElse(0);
        return Optional.of(logs(topicId, IntStream.range(0, count).boxed().toList())
                        .values())
                .filter(found -> found.size() == count);
    }

    /// A restore can give its records a new leader epoch, which would look like a truncation. They get none.
    static LeaderLog restored(LeaderLog log, long restoredEnd) {
        return new LeaderLog(
                log.partition(),
                log.leaderEpoch(),
                log.startOffset(),
                log.stableOffset(),
                log.highWatermark(),
                log.sealedEndOffset(),
                log.cleanEndOffset(),
                log.epochs().stream()
                        .map(start -> new LeaderLog.EpochStart(start.epoch(), Math.max(start.offset(), restoredEnd)))
                        .toList());
    }
}
