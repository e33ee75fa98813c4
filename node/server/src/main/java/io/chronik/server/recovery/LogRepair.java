package io.chronik.server.recovery;

import static java.util.Objects.requireNonNull;

import io.chronik.base.Cap;
import io.chronik.log.PartitionLog;
import io.chronik.log.batch.AppendResult;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.sync.SyncTask;
import io.chronik.metadata.controller.recovery.RecoveredPartition;
import io.chronik.metadata.controller.recovery.RecoveryPlan;
import io.chronik.metadata.controller.recovery.Survivor;
import io.chronik.metadata.controller.recovery.TransactionOutcomes;
import io.chronik.server.recovery.InternalFormats.Offsets;
import io.chronik.server.recovery.OffsetRewinds.RewoundOffset;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// Makes the surviving logs agree with each other, by appending to the replicas that the plan has chosen as leaders.
///
/// 1. Each open transaction gets a marker, so that none hangs.
/// 2. The coordinator forgets all transactional ids. Its producer epochs may be older than those in the partitions, and
///    no producer may commit a transaction that has lost records.
/// 3. Group offsets beyond a partition's end move back to it, or the group would skip the next records. The state
///    of a share group is cut off there in the same way.
///
/// It never removes a record: a log that gives way to its copy in the object store is quarantined. Each step is
/// durable before the next begins, and after a crash a new plan and a new repair complete the work.
public final class LogRepair {

    private static final Cap RECORDS_PER_BATCH = Cap.of("recovery.records-per-batch", 20, 1);

    /// `transactionalId` is empty if the surviving coordinator state does not know the producer.
    public record EndedTransaction(
            String topic,
            int partition,
            long firstOffset,
            long producerId,
            Optional<String> transactionalId,
            boolean committed) {}

    /// @param groupsAtRisk the groups whose offsets are in a partition that did not survive in sync
    public record Result(
            List<EndedTransaction> transactions,
            int transactionalIdCount,
            List<RewoundOffset> offsets,
            List<String> groupsAtRisk) {}

    private final RecoveryPlan plan;
    private final Map<Integer, SurvivorLogs> survivors = new HashMap<>();
    private final InternalFormats formats;
    private final Map<TopicPartition, RecoveredPartition> byName = new HashMap<>();
    private final TransactionOutcomes outcomes = new TransactionOutcomes();
    private final List<EndedTransaction> ended = new ArrayList<>();
    private final OffsetRewinds rewinds;
    private final Set<String> groupsAtRisk = new TreeSet<>();
    private int transactionalIdCount;

    private LogRepair(RecoveryPlan plan, List<SurvivorLogs> survivors, InternalFormats formats) {
        this.plan = plan;
        this.formats = formats;
        this.rewinds = new OffsetRewinds(
                plan.image(),
                (topicId, index) -> consumed(topicId, index)
                        .map(one -> one.log().endOffset())
                        .orElse(Long.MAX_VALUE));
        survivors.forEach(logs -> this.survivors.put(logs.nodeId(), logs));
        plan.partitions().forEach(partition -> byName.put(partition.id().topicPartition(), partition));
    }

    /// Blocks on the disk.
    public static Result run(RecoveryPlan plan, List<SurvivorLogs> survivors, InternalFormats formats)
            throws IOException {
        return new LogRepair(plan, survivors, formats).run();
    }

    private Result run() throws IOException {
        survivors.values().forEach(logs -> logs.adoptCurrentIds(plan.image()));
        for (RecoveredPartition partition : plan.partitions()) {
            // The node would take a log that ends below its checkpoint offline, although it is the best one left.
            if (partition.log().damaged()) leader(partition).store().forgetHighWatermark(partition.id());
            if (isFromStore(partition)) quarantine(partition.id());
        }
        forEach(isOf(Topic.TRANSACTION_STATE_TOPIC_NAME), this::readDecisions);
        forEach(partition -> !partition.log().open().isEmpty() && !isMirror(partition), this::endTransactions);
        forEach(isOf(Topic.TRANSACTION_STATE_TOPIC_NAME), this::forgetTransactionalIds);
        forEach(isOf(Topic.GROUP_METADATA_TOPIC_NAME), this::rewindOffsets);
        forEach(isOf(Topic.SHARE_GROUP_STATE_TOPIC_NAME), this::rewindShareStates);
        return new Result(ended, transactionalIdCount, rewinds.rewound(), List.copyOf(groupsAtRisk));
    }

    /// The leader then starts as after a restore, and repairs an internal topic when it has loaded it.
    private void quarantine(TopicIdPartition id) {
        for (SurvivorLogs logs : survivors.values())
            logs.store().quarantine().add(id.topicId(), id.partition(), false, logs.nowMs());
    }

    private static boolean isFromStore(RecoveredPartition partition) {
        return partition.status() == RecoveredPartition.Status.FROM_STORE;
    }

    private void readDecisions(RecoveredPartition partition, PartitionLog log) throws IOException {
        NewestValues.of(log.view())
                .forEach((key, value) -> parsed(
                                () -> Optional.of(formats.transactions().state(key.duplicate(), value)))
                        .ifPresent(state -> outcomes.add(state, partition)));
    }

    private void endTransactions(RecoveredPartition partition, PartitionLog log) throws IOException {
        for (Survivor.OpenTransaction open : partition.log().open()) {
            boolean commits = outcomes.commits(open, partition);
            // The next epoch fences the producer in this partition.
            short epoch = (short) Math.min(open.producerEpoch() + 1, Short.MAX_VALUE);
            EndMarker marker = new EndMarker(open.producerId(), epoch, Math.max(0, open.coordinatorEpoch()), !commits);
            check(
                    partition,
                    log.appendMarker(
                            marker,
                            0,
                            partition.after().leaderEpoch(),
                            leader(partition).nowMs()));
            ended.add(new EndedTransaction(
                    partition.id().topic(),
                    partition.id().partition(),
                    open.firstOffset(),
                    open.producerId(),
                    outcomes.transactionalId(open.producerId()),
                    commits));
        }
    }

    private void forgetTransactionalIds(RecoveredPartition partition, PartitionLog log) throws IOException {
        List<SimpleRecord> tombstones = NewestValues.of(log.view()).keySet().stream()
                .map(key -> new SimpleRecord(leader(partition).nowMs(), key, null))
                .toList();
        transactionalIdCount += tombstones.size();
        append(partition, log, tombstones);
    }

    private void rewindOffsets(RecoveredPartition partition, PartitionLog log) throws IOException {
        List<SimpleRecord> records = new ArrayList<>();
        NewestValues.of(log.view())
                .forEach((key, value) -> parsed(() -> formats.offsets().key(key.duplicate()))
                        .flatMap(of -> {
                            if (partition.status() != RecoveredPartition.Status.IN_SYNC) groupsAtRisk.add(of.group());
                            return parsed(() -> rewind(of, value));
                        })
                        .ifPresent(changed ->
                                records.add(new SimpleRecord(leader(partition).nowMs(), key, changed))));
        append(partition, log, records);
    }

    /// The new value, without a leader epoch, if the commit does not fit its partition.
    private Optional<ByteBuffer> rewind(Offsets.Key key, ByteBuffer value) {
        RecoveredPartition consumed = byName.get(key.partition());
        Offsets.Commit commit = formats.offsets().commit(value.duplicate());
        if (consumed == null || isMirror(consumed)) return Optional.empty();
        if (!commit.topicId().equals(Uuid.ZERO_UUID)
                && !commit.topicId().equals(consumed.id().topicId())) return Optional.empty();
        // A downloaded log has new leader epochs, so a consumer would take it for truncated at the commit's.
        if (commit.offset() <= consumed.log().endOffset() && !isFromStore(consumed)) return Optional.empty();
        return Optional.of(formats.offsets().withOffset(value, rewinds.ofCommit(key.group(), consumed.id(), commit)));
    }

    private void rewindShareStates(RecoveredPartition partition, PartitionLog log) throws IOException {
        for (SimpleRecord snapshot : rewinds.ofShareStates(
                log.view(), formats.shareStates(), leader(partition).nowMs()))
            append(partition, log, List.of(snapshot));
    }

    /// Empty for a mirror, and for a partition that no longer exists.
    private Optional<RecoveredPartition> consumed(Uuid topicId, int index) {
        return plan.image()
                .topic(topicId)
                .map(topic -> byName.get(new TopicPartition(topic.name(), index)))
                .filter(consumed -> !isMirror(consumed));
    }

    /// A record that cannot be parsed must not stop a recovery. Its coordinator reports it.
    static <T> Optional<T> parsed(Supplier<Optional<T>> parse) {
        try {
            return parse.get();
        } catch (RuntimeException unreadable) {
            return Optional.empty();
        }
    }

    private void append(RecoveredPartition partition, PartitionLog log, List<SimpleRecord> records) throws IOException {
        long nowMs = leader(partition).nowMs();
        for (var part : RECORDS_PER_BATCH.split(records)) {
            SimpleRecord[] some = part.stream()
                    .map(record -> new SimpleRecord(nowMs, record.key(), record.value()))
                    .toArray(SimpleRecord[]::new);
            MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, some);
            check(
                    partition,
                    log.appendAsLeader(batch, partition.after().leaderEpoch(), PartitionLog.Origin.COORDINATOR, nowMs));
        }
    }

    private static void check(RecoveredPartition partition, AppendResult result) throws IOException {
        if (result instanceof AppendResult.Rejected rejected)
            throw new IOException("cannot append to " + partition.id().topicPartition() + ": " + rejected.message());
    }

    private interface Step {
        void run(RecoveredPartition partition, PartitionLog log) throws IOException;
    }

    private void forEach(Predicate<RecoveredPartition> wanted, Step step) throws IOException {
        for (RecoveredPartition partition : plan.partitions()) {
            if (!wanted.test(partition) || isFromStore(partition)) continue;
            try (PartitionLog log = leader(partition).open(partition.id())) {
                step.run(partition, log);
                if (log.view().durableEndOffset() == log.view().endOffset()) continue;
                SyncTask task = log.syncTask();
                task.sync();
                log.onSynced(task);
            }
        }
    }

    /// A mirror's offsets are those of its source, from which its link copies the rest again.
    private boolean isMirror(RecoveredPartition partition) {
        return plan.image().links().readOnlyMirror(partition.id().topicId()).isPresent();
    }

    private static Predicate<RecoveredPartition> isOf(String topic) {
        return partition -> partition.id().topic().equals(topic);
    }

    private SurvivorLogs leader(RecoveredPartition partition) {
        return requireNonNull(survivors.get(partition.leader()));
    }
}
