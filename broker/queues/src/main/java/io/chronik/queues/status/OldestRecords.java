package io.chronik.queues.status;

import io.chronik.api.metrics.SeriesLimit;
import io.chronik.base.BoundedCache;
import io.chronik.base.Cap;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.LogDamaged;
import io.chronik.queues.partition.QueueSettings;
import io.chronik.queues.runtime.PartitionStatus;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicIdPartition;

/// The age of a share partition's oldest unfinished record. It remembers the records that it has read, so a queue that
/// is stalled costs no further read. Thread-safe.
final class OldestRecords {
    /// It has room for all partitions of a scrape.
    private static final Cap MAX_REMEMBERED = Cap.of("queues.oldest-records", 2 * SeriesLimit.PARTITIONS.count(), 1);

    private record Position(TopicIdPartition partition, long offset, Optional<String> dueHeader) {}

    private final Function<TopicIdPartition, Optional<LogView>> logs;
    private final BoundedCache<Position, Long> dueSinceMs = new BoundedCache<>(MAX_REMEMBERED);

    OldestRecords(Function<TopicIdPartition, Optional<LogView>> logs) {
        this.logs = logs;
    }

    /// 0 if no unfinished record is due, and empty if the record cannot be read. Blocks if `mayReadDisk`.
    Optional<Long> ageMs(PartitionStatus status, long nowMs, boolean mayReadDisk) {
        long offset = status.queue().oldestDueOffset();
        if (offset < 0) return Optional.of(0L);
        QueueSettings.Delay delay = status.config().settings().delay();
        var position = new Position(
                status.partition(), offset, delay.enabled() ? Optional.of(delay.header()) : Optional.empty());
        Optional<Long> sinceMs = Optional.ofNullable(dueSinceMs.get(position));
        if (sinceMs.isEmpty() && mayReadDisk) sinceMs = read(position, status.endOffset());
        return sinceMs.map(since -> Math.max(0, nowMs - since));
    }

    private Optional<Long> read(Position position, long endOffset) {
        LogView log = logs.apply(position.partition).orElse(null);
        if (log == null) return Optional.empty();
        try {
            Optional<Long> sinceMs = DueSince.ofFirstRecord(log, position.offset, endOffset, position.dueHeader);
            sinceMs.filter(since -> since != DueSince.NEVER).ifPresent(since -> dueSinceMs.put(position, since, 1));
            return sinceMs;
        } catch (IOException | LogDamaged | LogFailure | KafkaException reportedByFetches) {
            return Optional.empty();
        }
    }
}
