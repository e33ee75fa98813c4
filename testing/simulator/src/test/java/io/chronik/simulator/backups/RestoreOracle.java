package io.chronik.simulator.backups;

import static io.chronik.simulator.oracle.Oracle.check;
import static java.util.Objects.requireNonNull;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.tier.TopicOrigin;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Feature;
import io.chronik.simulator.client.SimulatedTransaction;
import io.chronik.simulator.oracle.History;
import io.chronik.simulator.tiers.SimulatedTiers;
import io.chronik.tiers.backup.point.BackupPoint;
import io.chronik.tiers.restore.plan.RestoreSource;
import io.chronik.tiers.store.Stores;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// Compares a restored cluster with the [History] of the old one.
///
/// - N1: a partition has all that was committed at its recovery point, with the transactions whose producers knew by
///   then that they had committed. It may lack what retention or the operator has released.
/// - N2: a `read_committed` consumer gets exactly what the old log had committed at the restored end. It may lack
///   what is released, and what compaction has replaced by a record that it does get.
/// - N3: a transaction is committed in all of its partitions, including that of its offsets, or in none.
/// - N4: each group has the offset that it had at the restored end, and none is beyond the restored records.
/// - N5: every partition can be loaded and read.
///
/// A partition without a recovery point guarantees only that its records are right.
final class RestoreOracle {
    private final Cluster cluster;
    private final SimulatedTiers tiers;
    private final History history;

    RestoreOracle(Cluster cluster, SimulatedTiers tiers) {
        this.cluster = cluster;
        this.tiers = tiers;
        this.history = new History(cluster);
    }

    /// Restores `source`, and returns the restored offsets by partition.
    Map<Integer, TopicOrigin.Range> restore(RestoreSource source, Stores stores) {
        RestoredNode node = new RestoredNode(cluster, stores);
        ClusterImage image = node.restore(source);
        Map<Integer, TopicOrigin.Range> ranges = new TreeMap<>();
        for (int index = 0; index < cluster.topics().count(); index++) {
            if (cluster.topics().isState(index)
                    || !cluster.topics().exists(source.point().image(), index)) continue;
            TopicIdPartition id = cluster.topics().id(source.point().image(), index);
            TopicOrigin origin =
                    requireNonNull(image.tiers().restores().topics().get(id.topicId()));
            TopicOrigin.Range range = origin.partitions().get(id.partition());
            ranges.put(index, range);
            cluster.trace("restore: %s has %s", id, range);

            NavigableMap<Long, SimpleRecord> restored = node.consume(id);
            checkRecords(index, range, restored.headMap(range.endOffset(), false));
            // The offsets of a topic that was in the trash move between names.
            if (id.topic().equals(Topic.GROUP_METADATA_TOPIC_NAME) && !cluster.has(Feature.TRASH))
                checkOffsets(
                        index, range, restored, requireNonNull(ranges.get(0)).endOffset());
            if (!range.cut().isEmpty()) cluster.reached().add(BackupCase.OPEN_TRANSACTION_ABORTED);
            checkComplete(index, range.endOffset(), range.completeMs());
        }
        checkTransactions(ranges);
        return ranges;
    }

    void checkComplete(int index, long endOffset, long completeMs) {
        long committed = history.endOffsetAt(index, completeMs);
        check(
                committed <= Math.max(endOffset, releasedOffset(index)),
                "N1: partition %d ends at %d, and had %d at %d ms",
                index,
                endOffset,
                committed,
                completeMs);
        for (History.Part part : history.parts(index)) {
            part.transaction()
                    .ifPresent(transaction -> check(
                            transaction.committedMs() >= completeMs || part.commitOffset() < endOffset,
                            "N1: partition %d ends at %d, and lacks %s of %d ms at %d ms",
                            index,
                            endOffset,
                            transaction,
                            transaction.committedMs(),
                            completeMs));
        }
    }

    private void checkRecords(int index, TopicOrigin.Range range, NavigableMap<Long, SimpleRecord> restored) {
        NavigableMap<Long, SimpleRecord> expected = history.visibleBelow(index, range.endOffset());
        restored.forEach((offset, record) -> check(
                record.equals(expected.get(offset)),
                "N2: partition %d shows %d, which is not committed in %s",
                index,
                offset,
                range));
        if (range.completeMs() == BackupPoint.NEVER) return;

        long releasedOffset = releasedOffset(index);
        Map<ByteBuffer, Long> newest = new HashMap<>();
        Set<ByteBuffer> restoredKeys = new HashSet<>();
        expected.forEach((offset, record) -> newest.put(record.key(), offset));
        restored.values().forEach(record -> restoredKeys.add(record.key()));
        expected.tailMap(releasedOffset).forEach((offset, record) -> {
            if (restored.containsKey(offset)) return;
            boolean isObsolete = !offset.equals(newest.get(record.key()))
                    || (record.value() == null && !restoredKeys.contains(record.key()));
            check(
                    isObsolete && offset < cluster.oracle().compactedOffset(index),
                    "N2: partition %d lacks the %s at %d in %s",
                    index,
                    record.value() == null ? "tombstone" : "value",
                    offset,
                    range);
            cluster.reached().add(BackupCase.COMPACTED_COPY_RESTORED);
        });
    }

    private long releasedOffset(int index) {
        return cluster.topics().isData(index)
                ? tiers.releasedEndOffset(index)
                : cluster.oracle().startOffset(index);
    }

    private void checkOffsets(
            int index, TopicOrigin.Range range, NavigableMap<Long, SimpleRecord> restored, long inputEndOffset) {
        if (range.completeMs() == BackupPoint.NEVER) return;
        Map<String, Long> expected =
                History.offsetsIn(history.visibleBelow(index, range.endOffset()).values());
        expected.replaceAll((_, offset) -> Math.min(offset, inputEndOffset));
        Map<String, Long> found = History.offsetsIn(restored.values());
        check(found.equals(expected), "N4: the groups have %s instead of %s", found, expected);
        if (!found.isEmpty()) cluster.reached().add(BackupCase.OFFSET_RESTORED);
    }

    private void checkTransactions(Map<Integer, TopicOrigin.Range> ranges) {
        Map<SimulatedTransaction, Boolean> outcomes = new HashMap<>();
        ranges.forEach((index, range) -> {
            if (range.completeMs() == BackupPoint.NEVER) return;
            for (History.Part part : history.parts(index)) {
                part.transaction().ifPresent(transaction -> {
                    boolean isCommitted = part.commitOffset() < range.endOffset();
                    Boolean elsewhere = outcomes.put(transaction, isCommitted);
                    check(
                            elsewhere == null || elsewhere == isCommitted,
                            "N3: %s is torn at partition %d in %s",
                            transaction,
                            index,
                            ranges);
                    if (elsewhere != null && isCommitted) cluster.reached().add(BackupCase.TRANSACTION_RESTORED_WHOLE);
                });
            }
        });
    }
}
