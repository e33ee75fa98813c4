package io.chronik.cli.record;

import io.chronik.admin.share.QueueCounts;
import io.chronik.admin.share.ShareGroupDetails;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;

/// Decides when `consume --share -e` exits. A share consumer has no position, so this asks the cluster. A partition
/// is done when the group has finished the records that it had at the start, or has none that can be delivered now.
final class QueueEnd implements ShareConsumeLoop.End {
    /// How often to ask while records keep arriving.
    private static final long BUSY_INTERVAL_MS = 1_000;

    /// A partition has no figures while its leader loads it, which is not worth a warning.
    private static final long QUIET_MS = 5_000;

    private final Map<TopicPartition, Long> endOffsets;
    private final Supplier<List<ShareGroupDetails.Row>> partitions;
    private final LongSupplier clockMs;
    private final Consumer<String> warnings;
    private final Set<TopicPartition> reported = new HashSet<>();
    private final long startMs;
    private long askedMs;
    private boolean wasDrained;

    /// @param endOffsets of the subscribed partitions, when the command started
    /// @param partitions reads the group's current state
    QueueEnd(
            Map<TopicPartition, Long> endOffsets,
            Supplier<List<ShareGroupDetails.Row>> partitions,
            LongSupplier clockMs,
            Consumer<String> warnings) {
        this.endOffsets = endOffsets;
        this.partitions = partitions;
        this.clockMs = clockMs;
        this.warnings = warnings;
        this.startMs = clockMs.getAsLong();
        this.askedMs = startMs;
    }

    /// A record that is not waiting may be on its way to this consumer. So a drained queue ends the command only
    /// after one more empty poll.
    @Override
    public boolean isReached(boolean pollWasEmpty) {
        if (pollWasEmpty && wasDrained) return true;
        wasDrained = false;
        if (!pollWasEmpty && clockMs.getAsLong() - askedMs < BUSY_INTERVAL_MS) return false;
        askedMs = clockMs.getAsLong();
        Map<TopicPartition, ShareGroupDetails.Row> rows = new HashMap<>();
        partitions.get().forEach(row -> rows.put(new TopicPartition(row.topic(), row.partition()), row));
        boolean allFinished = true;
        boolean allDrained = true;
        for (Map.Entry<TopicPartition, Long> end : endOffsets.entrySet()) {
            ShareGroupDetails.Row row = rows.get(end.getKey());
            if (row != null && isFinishedBelow(end.getValue(), row)) continue;
            allFinished = false;
            allDrained &= row != null && isDrained(row);
            if (row != null) report(end.getKey(), row);
        }
        wasDrained = allDrained;
        return allFinished && !pollWasEmpty;
    }

    /// Redriven records lie below the start offset. They show as more waiting records than have arrived since.
    private static boolean isFinishedBelow(long endOffset, ShareGroupDetails.Row row) {
        if (row.startOffset() == null || row.startOffset() < endOffset) return false;
        QueueCounts records = row.records();
        return records == null || row.logEndOffset() == null || records.waiting() <= row.logEndOffset() - endOffset;
    }

    private static boolean isDrained(ShareGroupDetails.Row row) {
        QueueCounts records = row.records();
        return records == null ? Long.valueOf(0).equals(row.lag()) : records.waiting() == 0;
    }

    private void report(TopicPartition partition, ShareGroupDetails.Row row) {
        if (row.stall() != null && reported.add(partition)) warnings.accept(partition + " is stalled: " + row.stall());
        if (row.error() != null && askedMs - startMs >= QUIET_MS && reported.add(partition))
            warnings.accept("waiting for " + partition + ": " + row.error());
    }
}
