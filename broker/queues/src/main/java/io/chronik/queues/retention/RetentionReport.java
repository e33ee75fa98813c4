package io.chronik.queues.retention;

import io.chronik.api.records.HoldSource.Cause;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Counts, logs and reports the delayed records that were removed before they were due. Thread-safe.
public final class RetentionReport {
    private static final Logger LOG = LoggerFactory.getLogger(RetentionReport.class);
    private static final long FINDING_MS = 24 * 3_600_000L;

    private record Removed(long count, TopicPartition latest, long atMs) {}

    private final LongSupplier nowMs;
    private final Map<Cause, Removed> removed = new EnumMap<>(Cause.class);

    RetentionReport(LongSupplier nowMs) {
        this.nowMs = nowMs;
    }

    /// @param isComplete false if only a part of the removed records was examined
    synchronized void onRemoved(TopicPartition partition, long count, boolean isComplete, Cause cause) {
        if (count <= 0) return;
        removed.put(cause, new Removed(removedCount(cause) + count, partition, nowMs.getAsLong()));
        LOG.atWarn()
                .addKeyValue("partition", partition)
                .addKeyValue(isComplete ? "records" : "recordsAtLeast", count)
                .addKeyValue("cause", nameOf(cause))
                .log("delayed records were removed before they were due");
    }

    public synchronized long removedCount(Cause cause) {
        Removed total = removed.get(cause);
        return total == null ? 0 : total.count();
    }

    /// A removal is reported for a day.
    public synchronized List<String> findings() {
        List<String> findings = new ArrayList<>();
        removed.forEach((cause, total) -> {
            if (nowMs.getAsLong() - total.atMs() > FINDING_MS) return;
            findings.add(nameOf(cause) + " removed delayed records before they were due (" + total.count()
                    + " since this node started, most recently in " + total.latest() + "): produce them again"
                    + (cause == Cause.COMPACTION ? ", and set the topic's cleanup.policy to delete" : " if needed"));
        });
        return findings;
    }

    private static String nameOf(Cause cause) {
        return switch (cause) {
            case DELETE_RECORDS -> "DeleteRecords";
            case COMPACTION -> "compaction";
        };
    }
}
