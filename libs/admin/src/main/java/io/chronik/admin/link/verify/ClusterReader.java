package io.chronik.admin.link.verify;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/// One side of a link, as a client sees it. All methods block, and throw a `Failure` that names the cause.
public interface ClusterReader {
    /// The log start offset, the last stable offset and the high watermark of a partition.
    record LogOffsets(long start, long stable, long end) {}

    /// `settings` are the effective values, including defaults. They are empty if the user may not read them.
    record Topic(Map<String, String> settings, List<LogOffsets> partitions) {
        public boolean compacts() {
            return settings.getOrDefault("cleanup.policy", "").contains("compact");
        }

        /// Whether the topic may be compacted, which is also true if the settings are unknown.
        public boolean mayCompact() {
            return compacts() || settings.isEmpty();
        }
    }

    /// A consumer group, which is active while it has members.
    record Group(boolean isActive, List<Committed> offsets) {}

    record Committed(String topic, int partition, long offset) {}

    /// All records from the requested offset up to `nextOffset` (exclusive), without transaction markers. Those
    /// below `startOffset` have been deleted.
    record Chunk(long startOffset, long nextOffset, List<RecordDigest> records) {}

    /// The topics among `names` that exist and may be described.
    Map<String, Topic> topics(Collection<String> names);

    /// The consumer groups that may be described, by name, with their committed offsets in `topics`.
    Map<String, Group> groups(Collection<String> topics);

    /// The first records in `[from, end)`. The chunk's next offset is above `from`, and is `end` if the log has no
    /// more records in that range.
    Chunk read(TopicPartition partition, long from, long end);
}
