package io.chronik.admin.scan;

import io.chronik.base.Tags;
import io.chronik.protocol.extension.Extension;
import java.util.List;
import org.apache.kafka.common.Uuid;

/// Asks the leader of some partitions which parts of `ranges` can have records with a timestamp from `firstMs` to
/// `lastMs`, both inclusive. It needs READ on the topic.
public record TimeLimits(String topic, Uuid topicId, List<PartitionRange> ranges, long firstMs, long lastMs) {
    public static final Extension<TimeLimits, Narrowed> EXTENSION =
            new Extension<>(Tags.TIME_LIMITS, "SQL", TimeLimits.class, Narrowed.class);

    /// Includes everything that the node knows nothing about.
    public record Narrowed(List<PartitionRange> ranges) {}
}
