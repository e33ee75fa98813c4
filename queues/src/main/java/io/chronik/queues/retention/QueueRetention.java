package io.chronik.queues.retention;

import io.chronik.base.Lazy;
import io.chronik.log.cleaner.RetentionReach;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.LogDamaged;
import io.chronik.queues.deadletter.GroupPositions;
import io.chronik.replication.Partition;
import io.chronik.server.partitions.PartitionMaintenance;
import io.chronik.server.partitions.RemovalGuard.Cause;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Applies retention on a node while queues may need records for longer. Before a segment is deleted, it is searched
/// for such a record, and retention stops there. Every replica does this for itself, from its log and the groups'
/// stored start offsets, so nothing has to be stored or handed over at a failover. Thread-safe.
public final class QueueRetention {
    private static final Logger LOG = LoggerFactory.getLogger(QueueRetention.class);

    /// How long a delayed record that its group has not finished is kept after it is due.
    static final long GRACE_MS = 24 * 3_600_000L;

    /// How long beyond `retention.ms` a redriven dead letter waits for its group, which may never return.
    private static final long REDRIVEN_GRACE_MS = 7 * 24 * 3_600_000L;

    /// DeleteRecords waits for the count, and may be needed urgently.
    private static final long MAX_COUNTED_BYTES = 512L << 20;

    /// Tasks wait for disks and other nodes.
    private static final Executor THREADS = Thread::startVirtualThread;

    /// What may have to be kept.
    ///
    /// @param dueHeaders the name of the due time's header, by share group with delays
    /// @param deadLetterGroups the share groups that have a dead-letter topic
    /// @param deadLetterTopics the topics that accept dead letters
    /// @param uncopied for each partition, the first failed record that waits for its dead letter
    /// @param redriven finds the first unfinished redriven dead letter of each partition, and may block
    public record Needs(
            Map<String, String> dueHeaders,
            Collection<String> deadLetterGroups,
            Collection<String> deadLetterTopics,
            Map<TopicIdPartition, Long> uncopied,
            Supplier<ToLongFunction<TopicIdPartition>> redriven) {}

    private final DelayGroups groups;
    private final RetentionReport report = new RetentionReport(System::currentTimeMillis);
    private final AtomicBoolean isChecking = new AtomicBoolean();

    /// One request can remove records from thousands of partitions.
    private final Semaphore counting = new Semaphore(2);

    /// The partitions that no queue used at the last check.
    private volatile Set<TopicIdPartition> unused = Set.of();

    public QueueRetention(GroupPositions positions) {
        this.groups = new DelayGroups(positions);
    }

    public RetentionReport report() {
        return report;
    }

    public boolean mayKeep(TopicIdPartition id) {
        return !unused.contains(id);
    }

    /// Starts a retention check, unless the previous one is still running.
    public void check(List<Partition> partitions, Needs needs) {
        if (!isChecking.compareAndSet(false, true)) return;
        THREADS.execute(() -> {
            try {
                checkAll(partitions, needs);
            } finally {
                isChecking.set(false);
            }
        });
    }

    private void checkAll(List<Partition> partitions, Needs needs) {
        DelayReaders readers = groups.describe(needs.dueHeaders());
        Predicate<Uuid> hasDeadLetterGroup = groups.topicsOf(needs.deadLetterGroups());
        List<Partition> guarded = new ArrayList<>();
        Set<TopicIdPartition> nowUnused = new HashSet<>();
        for (Partition partition : partitions) {
            TopicIdPartition id = partition.id();
            boolean isGuarded = !readers.of(id).isEmpty()
                    || needs.deadLetterTopics().contains(id.topic())
                    || needs.uncopied().containsKey(id);
            if (!isGuarded && !hasDeadLetterGroup.test(id.topicId())) nowUnused.add(id);
            // Only the leader knows which records wait for their dead letter. Its log start offset reaches followers.
            if (!partition.view().leading() && hasDeadLetterGroup.test(id.topicId()))
                PartitionMaintenance.deleteOldSegments(
                        partition, partition.view().log().startOffset());
            else if (isGuarded) guarded.add(partition);
            else PartitionMaintenance.deleteOldSegments(partition, Long.MAX_VALUE);
        }
        unused = nowUnused;
        List<TopicPartition> oversized = new ArrayList<>();
        Lazy<ToLongFunction<TopicIdPartition>> redriven = new Lazy<>(needs.redriven());
        for (Partition partition : guarded) {
            CompletableFuture<RetentionReach> asked = new CompletableFuture<>();
            partition.lane().execute(() -> asked.complete(partition.retentionReach()));
            RetentionReach reach = asked.join();
            long keptOffset = keptOffset(partition, reach, readers, needs, redriven);
            PartitionMaintenance.deleteOldSegments(partition, keptOffset);
            if (keptOffset < reach.bySizeOffset() && partition.view().leading())
                oversized.add(partition.id().topicPartition());
        }
        report.onChecked(oversized);
    }

    /// The offset from which the log must stay. If the log cannot be read, all of it stays until the next check.
    private static long keptOffset(
            Partition partition,
            RetentionReach reach,
            DelayReaders readers,
            Needs needs,
            Lazy<ToLongFunction<TopicIdPartition>> redriven) {
        TopicIdPartition id = partition.id();
        LogView log = partition.view().log();
        long offset = Math.min(reach.endOffset(), needs.uncopied().getOrDefault(id, Long.MAX_VALUE));
        try {
            offset = LogScan.firstKept(log, new KeepRule.Delayed(readers.of(id), reach.nowMs() - GRACE_MS), offset);
            if (needs.deadLetterTopics().contains(id.topic())) {
                offset = LogScan.firstKept(log, letters(reach, 0, 0), offset);
                if (offset > reach.bySizeOffset()) {
                    long fromOffset = redriven.get().applyAsLong(id);
                    offset = LogScan.firstKept(log, letters(reach, fromOffset, REDRIVEN_GRACE_MS), offset);
                }
            }
        } catch (LogFailure | LogDamaged | KafkaException failure) {
            LOG.atWarn()
                    .setCause(failure)
                    .addKeyValue("partition", id)
                    .log("cannot search for records that queues need; retention is retried at the next check");
            offset = 0;
        }
        return Math.max(offset, log.startOffset());
    }

    /// Keeps the dead letters from `fromOffset` on for `retention.ms` and `extraMs`, within `retention.bytes`.
    private static KeepRule letters(RetentionReach reach, long fromOffset, long extraMs) {
        return new KeepRule.RecentLetters(
                Math.max(fromOffset, reach.bySizeOffset()),
                reach.nowMs() - extraMs - reach.retentionMs(),
                reach.nowMs() + GRACE_MS);
    }

    /// Counts the records before `endOffset` that are not due. The result counts them again, and reports the
    /// missing.
    public CompletableFuture<Runnable> watch(
            Partition partition, long endOffset, Cause cause, Map<String, String> dueHeaders) {
        long maxBytes = cause == Cause.COMPACTION ? Long.MAX_VALUE : MAX_COUNTED_BYTES;
        return CompletableFuture.<Runnable>supplyAsync(
                        () -> {
                            KeepRule notDue = new KeepRule.Delayed(
                                    groups.describe(dueHeaders).of(partition.id()), System.currentTimeMillis());
                            LogScan.Count before = count(partition, notDue, endOffset, maxBytes);
                            boolean isComplete = before.endOffset() >= endOffset;
                            return () -> {
                                if (before.records() > 0)
                                    THREADS.execute(() -> recount(partition, notDue, before, isComplete, cause));
                            };
                        },
                        THREADS)
                .exceptionally(failure -> {
                    onCountFailed(partition, failure);
                    return () -> {};
                });
    }

    private void recount(Partition partition, KeepRule notDue, LogScan.Count before, boolean isComplete, Cause cause) {
        try {
            LogScan.Count after = count(partition, notDue, before.endOffset(), Long.MAX_VALUE);
            report.onRemoved(partition.id().topicPartition(), before.records() - after.records(), isComplete, cause);
        } catch (LogFailure | LogDamaged | KafkaException failure) {
            onCountFailed(partition, failure);
        }
    }

    private LogScan.Count count(Partition partition, KeepRule rule, long endOffset, long maxBytes) {
        if (rule.fromOffset() >= endOffset) return new LogScan.Count(0, endOffset);
        counting.acquireUninterruptibly();
        try {
            return LogScan.count(partition.view().log(), rule, endOffset, maxBytes);
        } finally {
            counting.release();
        }
    }

    private static void onCountFailed(Partition partition, Throwable failure) {
        LOG.atWarn()
                .setCause(failure)
                .addKeyValue("partition", partition.id())
                .log("cannot count the delayed records among those that are removed");
    }
}
