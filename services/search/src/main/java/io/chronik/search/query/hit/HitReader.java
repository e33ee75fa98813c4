package io.chronik.search.query.hit;

import io.chronik.admin.scan.CommittedRecords;
import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.admin.scan.TopicSource;
import io.chronik.protocol.Failure;
import io.chronik.search.query.request.SearchDeadline;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.common.errors.OffsetOutOfRangeException;

/// Reads scattered records of one topic with few, small fetches. Records that share a batch share a fetch.
public record HitReader(TopicSource log, ScannedTopic topic, SearchDeadline deadline) {
    /// A fetch returns at least one batch, whatever its limit.
    private static final int ONE_BATCH_BYTES = 1;

    private static final int RUN_BYTES = 256 << 10;
    /// A record this near to the next one that is wanted starts a larger fetch.
    private static final int RUN_OFFSETS = 256;

    /// Stops the cursor at each record that is still in the log. Retention and compaction may have removed others.
    public void read(int partition, NavigableSet<Long> offsets, Consumer<CommittedRecords> consumer) {
        for (Long first = offsets.first(); first != null; ) {
            deadline.check();
            Long second = offsets.higher(first);
            boolean isRun = second != null && second - first <= RUN_OFFSETS;
            long next;
            try {
                var range = new PartitionRange(partition, first, offsets.last() + 1);
                next = visit(log.read(topic, range, isRun ? RUN_BYTES : ONE_BATCH_BYTES), offsets, consumer);
            } catch (Failure e) {
                if (!(e.getCause() instanceof OffsetOutOfRangeException)) throw e;
                next = log.ranges(topic, List.of(partition)).getFirst().start();
            }
            first = offsets.ceiling(Math.max(next, first + 1));
        }
    }

    /// Returns the first offset that the fetch does not cover.
    private static long visit(
            CommittedRecords cursor, NavigableSet<Long> offsets, Consumer<CommittedRecords> consumer) {
        cursor.skipLargeRecords(_ -> {}); // They are not in the index.
        long last = Objects.requireNonNullElse(offsets.lower(cursor.nextOffset()), -1L);
        while (cursor.next() && cursor.offset() <= last) {
            if (offsets.contains(cursor.offset())) consumer.accept(cursor);
        }
        return cursor.nextOffset();
    }
}
