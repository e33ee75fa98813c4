package io.chronik.queues.retention;

import io.chronik.admin.scan.ReadMemory;
import io.chronik.api.records.HoldSource.Cause;
import io.chronik.base.Lane;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.replication.WallClock;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.Record;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Counts the jobs that are not due before and after a removal, and reports the difference. Thread-safe.
public final class RemovedJobs {
    private static final Logger LOG = LoggerFactory.getLogger(RemovedJobs.class);

    /// DeleteRecords waits for the count, and may be needed urgently.
    private static final long MAX_COUNTED_BYTES = 512L << 20;

    private static final long STORE_PATIENCE_MS = 3_000;
    private static final long FINDING_MS = 24 * 3_600_000L;

    private record Removed(long count, TopicPartition latest, long atMs) {}

    /// @param endOffset where the scan ended
    private record Count(long records, long endOffset) {}

    private final WallClock clock;
    private final Lane lane;
    private final Executor readers;
    private final Map<Cause, Removed> removed = new EnumMap<>(Cause.class);

    RemovedJobs(WallClock clock, Lane lane, Executor readers) {
        this.lane = lane;
        this.clock = clock;
        this.readers = readers;
    }

    /// See [HoldSource#beforeRemoval].
    CompletableFuture<Runnable> watch(
            ReadOnlyReplica partition, long endOffset, Cause cause, List<KeepRule.Delayed> rules) {
        long nowMs = clock.nowMs();
        Predicate<Record> isNotDue =
                record -> rules.stream().anyMatch(rule -> rule.jobs().dueMs(record, rule.header()) > nowMs);
        long fromOffset = rules.stream().mapToLong(KeepRule::fromOffset).min().orElseThrow();
        long maxBytes = cause == Cause.COMPACTION ? Long.MAX_VALUE : MAX_COUNTED_BYTES;
        List<String> headers = rules.stream()
                .flatMap(rule -> rule.dueHeaders().stream())
                .distinct()
                .toList();
        CompletableFuture<Count> counted =
                scan(partition, new LogScan.Range(fromOffset, endOffset, maxBytes, headers), isNotDue);
        if (fromOffset < partition.view().log().startOffset()
                && partition.view().remote().isServed())
            lane.after(STORE_PATIENCE_MS, () -> counted.completeExceptionally(Errors.REQUEST_TIMED_OUT.exception()));
        return counted.handle((before, failure) -> () -> {
            if (failure != null) onFailed(partition, failure);
            if (failure != null || before.records == 0) return;
            var _ = scan(partition, new LogScan.Range(fromOffset, before.endOffset, Long.MAX_VALUE, headers), isNotDue)
                    .whenComplete((after, failedAgain) -> {
                        if (failedAgain != null) onFailed(partition, failedAgain);
                        else
                            onRemoved(
                                    partition.id().topicPartition(),
                                    before.records - after.records,
                                    before.endOffset >= endOffset,
                                    cause);
                    });
        });
    }

    private CompletableFuture<Count> scan(ReadOnlyReplica partition, LogScan.Range range, Predicate<Record> counts) {
        AtomicLong count = new AtomicLong();
        return LogScan.run(partition, range, readers, ReadMemory.OF_PROCESS, record -> {
                    if (counts.test(record)) count.incrementAndGet();
                    return true;
                })
                .thenApply(reached -> new Count(count.get(), reached));
    }

    private static void onFailed(ReadOnlyReplica partition, Throwable failure) {
        LOG.atWarn()
                .setCause(failure)
                .addKeyValue("partition", partition.id())
                .log("cannot count the delayed records among those that are removed");
    }

    /// @param isComplete false if only a part of the removed records was examined
    private synchronized void onRemoved(TopicPartition partition, long records, boolean isComplete, Cause cause) {
        if (records <= 0) return;
        removed.put(cause, new Removed(count(cause) + records, partition, clock.nowMs()));
        LOG.atWarn()
                .addKeyValue("partition", partition)
                .addKeyValue(isComplete ? "records" : "recordsAtLeast", records)
                .addKeyValue("cause", nameOf(cause))
                .log("delayed records were removed before they were due");
    }

    public synchronized long count(Cause cause) {
        Removed total = removed.get(cause);
        return total == null ? 0 : total.count();
    }

    /// A removal is reported for a day.
    public synchronized List<String> findings() {
        List<String> findings = new ArrayList<>();
        removed.forEach((cause, total) -> {
            if (clock.nowMs() - total.atMs() > FINDING_MS) return;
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
