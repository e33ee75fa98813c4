package io.chronik.admin.share;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A share group and the state of its records. The totals leave out the partitions that have an `error`.
///
/// @param totalLag the unfinished records
/// @param lagSeconds the age of the oldest unfinished record that is due; null if that of any partition is unknown
/// @param records null if no partition has them, as on Apache Kafka
public record ShareGroupDetails(
        String group,
        String coordinator,
        int coordinatorId,
        String type,
        String state,
        int members,
        long totalLag,
        @Nullable Long lagSeconds,
        @Nullable QueueCounts records,
        List<Row> partitions,
        List<Member> consumers) {

    /// One partition. `records`, `logEndOffset` and `lagSeconds` are null on Apache Kafka, and with an `error`.
    ///
    /// @param stall why the partition makes no progress
    /// @param error why its figures are missing
    public record Row(
            String topic,
            int partition,
            @Nullable Long startOffset,
            @Nullable Long logEndOffset,
            @Nullable Long lag,
            @Nullable Long lagSeconds,
            @Nullable QueueCounts records,
            List<Hold> holds,
            @Nullable String stall,
            @Nullable String error,
            List<String> notes) {}

    /// Consecutive records that one consumer holds. `clientId` and `host` are null if it has left the group.
    public record Hold(
            long firstOffset,
            long lastOffset,
            int deliveryCount,
            long expiresMs,
            String memberId,
            @Nullable String clientId,
            @Nullable String host) {}

    /// `assignment` has an entry such as `orders:0,2` for each topic.
    public record Member(String memberId, String clientId, String host, List<String> assignment) {}

    /// The same group with these partitions, and with their totals.
    ShareGroupDetails with(List<Row> rows) {
        long lag = rows.stream()
                .mapToLong(row -> Objects.requireNonNullElse(row.lag, 0L))
                .sum();
        Long seconds = rows.stream().anyMatch(row -> row.lagSeconds == null)
                ? null
                : rows.stream()
                        .map(row -> Objects.requireNonNullElse(row.lagSeconds, 0L))
                        .max(Comparator.naturalOrder())
                        .orElse(0L);
        QueueCounts counts = rows.stream()
                .map(Row::records)
                .filter(Objects::nonNull)
                .reduce(QueueCounts::plus)
                .orElse(null);
        return new ShareGroupDetails(
                group, coordinator, coordinatorId, type, state, members, lag, seconds, counts, rows, consumers);
    }

    /// The same group, limited to one of its topics.
    public ShareGroupDetails onTopic(String topic) {
        return with(partitions.stream().filter(row -> row.topic.equals(topic)).toList());
    }
}
