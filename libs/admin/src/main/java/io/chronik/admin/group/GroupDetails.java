package io.chronik.admin.group;

import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/// A consumer group or streams group, and its lag.
///
/// @param lagSeconds the maximum over its partitions; null if that of any partition is unknown
/// @param trend null while the coordinator has no history of the group
/// @param canUndo whether the offsets are still as the last reset left them
/// @param streamsMembers the members of a streams group with their tasks; empty for other groups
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
        boolean canUndo,
        List<StreamsMember> streamsMembers) {
    static final Comparator<TopicPartition> BY_NAME =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    /// One partition that has a committed offset or an assigned member. `currentOffset` is the committed offset.
    /// Without one, it and the lag are null. `lagSeconds` is the age of the [NextRecord], which requires READ on
    /// the topic.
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
