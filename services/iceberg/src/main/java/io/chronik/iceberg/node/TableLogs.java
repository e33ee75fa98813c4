package io.chronik.iceberg.node;

import io.chronik.metadata.ClusterImage;
import io.chronik.sql.copies.node.TopicLeadership;
import io.chronik.sql.copies.plan.LeaderLog;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/// What the leaders report about their logs, for comparison with a table. Thread-safe.
record TableLogs(TopicLeadership leadership, Supplier<ClusterImage> image) {
    /// Blocks. A partition is missing if its leader does not respond.
    Map<Integer, LeaderLog> logs(Uuid topicId, Collection<Integer> partitions) {
        return leadership.logs(topicId, partitions);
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
}
