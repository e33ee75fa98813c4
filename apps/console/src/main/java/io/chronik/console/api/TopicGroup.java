package io.chronik.console.api;

import io.chronik.admin.group.GroupDetails;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A consumer group, with its lag on one topic only. `lagSeconds` is null if that of any partition is unknown.
record TopicGroup(
        String group,
        String state,
        int members,
        int partitions,
        long lag,
        @Nullable Long lagSeconds) {
    static TopicGroup of(GroupDetails group, String topic) {
        List<GroupDetails.Row> rows = group.partitions().stream()
                .filter(row -> row.topic().equals(topic))
                .toList();
        long lag = rows.stream()
                .mapToLong(row -> Objects.requireNonNullElse(row.lag(), 0L))
                .sum();
        boolean isKnown = rows.stream().allMatch(row -> row.currentOffset() == null || row.lagSeconds() != null);
        long seconds = rows.stream()
                .mapToLong(row -> Objects.requireNonNullElse(row.lagSeconds(), 0L))
                .max()
                .orElse(0);
        return new TopicGroup(
                group.group(), group.state(), group.members(), rows.size(), lag, isKnown ? seconds : null);
    }
}
