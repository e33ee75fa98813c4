package io.chronik.admin.group;

import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/// One group, and how far behind it is.
///
/// @param lagSeconds the most of its partitions; null when that of one is not known
/// @param trend null while its coordinator has no history of it
/// @param canUndo its offsets are as a reset has left them
public record GroupDetails(
        String group,
        @Nullable String coordinator,
        @Nullable Integer coordinatorId,
        String type,
        String state,
        String balancer,
        int members,
        long totalLag,
        List<Row> partitions,
        @Nullable Long lagSeconds,
        @Nullable Trend trend,
        boolean canUndo) {
    static final Comparator<TopicPartition> BY_NAME =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    /// One partition with a committed offset or a member. `currentOffset` is the committed one, null without one; then
    /// there is no lag either. `lagSeconds` is the age of the [NextRecord]. It needs READ on the topic.
    public record Row(
            String topic,
            int partition,
            @Nullable Long currentOffset,
            @Nullable Long logStartOffset,
            @Nullable Long logEndOffset,
            @Nullable Long lag,
            @Nullable String memberId,
            @Nullable String instanceId,
            @Nullable String clientId,
            @Nullable String host,
            @Nullable Long lagSeconds) {}
}
