package io.chronik.console.usage;

import io.chronik.admin.group.GroupDetails;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;

/// The figures of a consumer group.
///
/// @param lag null if that of any partition with a committed offset is unknown
/// @param recordsOut by how much its committed offsets advance per second
public record GroupProgress(@Nullable Long lag, @Nullable Double recordsOut) {
    /// Users may see different partitions of a group. A further partition or a reset starts a new counter.
    private record Counter(KafkaPrincipal user, String group, long partitionsHash, boolean isReset) {}

    /// The group's progress on `topic`, or on all topics.
    public static GroupProgress of(GroupDetails group, Optional<String> topic, KafkaPrincipal user, Rates rates) {
        Long lag = 0L;
        long offsets = 0;
        long partitionsHash = 0;
        for (GroupDetails.Row row : group.partitions()) {
            if (row.currentOffset() == null || !topic.orElse(row.topic()).equals(row.topic())) continue;
            lag = lag == null || row.lag() == null ? null : Long.valueOf(lag + row.lag());
            offsets += row.currentOffset();
            partitionsHash = 31 * partitionsHash + Objects.hash(row.topic(), row.partition());
        }
        Counter counter = new Counter(user, group.group(), partitionsHash, group.canUndo());
        return new GroupProgress(lag, rates.perSecond(counter, offsets, Rates.nowMs()));
    }
}
