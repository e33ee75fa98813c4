package io.chronik.simulator.oracle;

import io.chronik.log.read.LogView;
import io.chronik.log.segment.LogDamaged;
import io.chronik.replication.PartitionView;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Milestone;
import io.chronik.simulator.Replica;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;

/// The committed records of a compacted partition, with the outcome of each transaction.
///
/// - K1: every record of a replica is the one that was committed at its offset.
/// - K2: from any replica that serves reads, a `read_committed` consumer gets the latest value of each key, no key
///   that is deleted, and no record of an aborted transaction.
/// - W3: a replica's purge mark is above every tombstone that it lacks, unless a later record has replaced that.
final class CompactedRecords {
    private final Cluster cluster;
    private final List<RecordBatch> batches = new ArrayList<>();
    /// By key, the last offset that is outside a transaction or in a committed one.
    private final Map<ByteBuffer, Long> newest = new HashMap<>();

    private final NavigableMap<Long, SimpleRecord> byOffset = new TreeMap<>();
    private final Set<Long> aborted = new HashSet<>();
    /// Compaction may have removed these for later records, which were lost with the majority.
    private final Set<Long> obsoleteBeforeRecovery = new HashSet<>();
    /// These have a key whose latest record was lost too, so compaction may have left an older one.
    private final Set<Long> outlivingTheirKey = new HashSet<>();
    /// By producer id, the offsets in its open transaction.
    private final Map<Long, List<Long>> open = new HashMap<>();
    /// By replica, what it looked like at its last check.
    private final Map<String, String> checked = new HashMap<>();

    CompactedRecords(Cluster cluster) {
        this.cluster = cluster;
    }

    /// Takes over the history of `former` below `endOffset`.
    void inherit(CompactedRecords former, long endOffset) {
        former.byOffset.headMap(endOffset).keySet().stream()
                .filter(former::isObsolete)
                .forEach(obsoleteBeforeRecovery::add);
        former.byOffset.headMap(endOffset).forEach((offset, record) -> {
            if (former.newest.getOrDefault(record.key(), offset) >= endOffset) outlivingTheirKey.add(offset);
        });
        former.batches.stream().filter(batch -> batch.nextOffset() <= endOffset).forEach(this::onCommitted);
    }

    /// Compaction can leave nothing of a transaction whose marker was lost with the majority. It then gets no other.
    void abortUnknownTo(LogView log) {
        Set<Long> unknown = new HashSet<>(open.keySet());
        for (var producer : log.producers())
            if (producer.transactionStart() >= 0) unknown.remove(producer.producerId());
        unknown.forEach(producerId -> aborted.addAll(open.remove(producerId)));
    }

    void onCommitted(RecordBatch batch) {
        batches.add(batch);
        for (var record : batch) {
            if (batch.isControlBatch()) {
                List<Long> ended = open.remove(batch.producerId());
                if (ended != null && ControlRecordType.parse(record.key()) == ControlRecordType.ABORT)
                    aborted.addAll(ended);
                else if (ended != null) ended.forEach(this::onDecided);
                continue;
            }
            byOffset.put(record.offset(), new SimpleRecord(record));
            if (batch.isTransactional())
                open.computeIfAbsent(batch.producerId(), _ -> new ArrayList<>()).add(record.offset());
            else onDecided(record.offset());
        }
    }

    private void onDecided(long offset) {
        newest.merge(keyAt(offset), offset, Math::max);
    }

    /// Whether `offset` has a marker, a tombstone, or a record that is aborted or replaced.
    boolean isObsolete(long offset) {
        SimpleRecord record = byOffset.get(offset);
        return record == null
                || record.value() == null
                || aborted.contains(offset)
                || newest.getOrDefault(record.key(), offset) > offset;
    }

    private ByteBuffer keyAt(long offset) {
        return Objects.requireNonNull(byOffset.get(offset)).key();
    }

    void checkRecords(RecordBatch batch, Object where) {
        if (batch.isControlBatch()) return;
        for (var record : batch)
            Oracle.check(
                    new SimpleRecord(record).equals(byOffset.get(record.offset())),
                    "K1: %s has another record at %d",
                    where,
                    record.offset());
    }

    /// Checks a replica when it begins to serve, and after each compaction. Some replica has been compacted below
    /// `compactedOffset`, so the log cannot be judged without all of that part.
    void afterEvent(Replica replica, long compactedOffset, boolean mayLoseFiles) {
        PartitionView view = replica.partition().view();
        boolean serves = view.assignment().isr().contains(replica.node().id());
        if (!serves || compactedOffset == 0 || view.log().damaged() || stableEndOffset(view) < compactedOffset) return;
        String now = view.leaderEpoch() + " " + view.log().cleanEndOffset();
        if (now.equals(checked.put(replica.toString(), now))) return;
        try {
            check(replica);
        } catch (LogDamaged | UncheckedIOException consumersWait) {
            if (consumersWait instanceof UncheckedIOException && !mayLoseFiles) throw consumersWait;
            checked.remove(replica.toString());
        }
    }

    void check(Replica replica) {
        PartitionView view = replica.partition().view();
        long endOffset = Math.max(view.log().startOffset(), stableEndOffset(view));
        Set<Long> served = new TreeSet<>(read(replica, view.log(), endOffset));
        if (view.log().damaged()) return;
        Map<ByteBuffer, Long> latest = new HashMap<>();
        byOffset.subMap(view.log().startOffset(), endOffset).forEach((offset, record) -> {
            if (!aborted.contains(offset)) apply(offset, record, latest);
        });
        Set<Long> lacking = new TreeSet<>(latest.values());
        lacking.removeAll(served);
        lacking.removeAll(obsoleteBeforeRecovery);
        served.removeAll(latest.values());
        served.removeAll(outlivingTheirKey);
        Oracle.check(
                lacking.isEmpty() && served.isEmpty(),
                "K2: %s lacks the latest values at %s, and has deleted or replaced ones at %s",
                replica,
                lacking,
                served);
    }

    /// A log that was just opened also knows the markers that are not committed yet.
    private long stableEndOffset(PartitionView view) {
        return open.values().stream().mapToLong(List::getFirst).reduce(view.lastStableOffset(), Math::min);
    }

    static void checkErased(Replica replica, long horizonMs) {
        LogView log = replica.partition().view().log();
        for (Batch batch : Oracle.read(log, log.startOffset(), log.cleanEndOffset())) {
            RecordBatch stored = Oracle.records(log, batch).firstBatch();
            if (stored.isControlBatch() || stored.deleteHorizonMs().orElse(Long.MAX_VALUE) > horizonMs) continue;
            for (var record : stored)
                Oracle.check(record.hasValue(), "K3: %s still has the tombstone at %d", replica, record.offset());
        }
    }

    /// The offsets of the values that a consumer ends up with.
    private List<Long> read(Replica replica, LogView log, long endOffset) {
        CommittedReader reader = new CommittedReader(log, log.startOffset(), endOffset);
        Set<Long> missing = new TreeSet<>(newest.values()).subSet(log.startOffset(), endOffset);
        Map<ByteBuffer, Long> latest = new HashMap<>();
        for (Batch batch : Oracle.read(log, log.startOffset(), endOffset)) {
            boolean isHidden = !reader.accepts(batch);
            if (batch.endsTransaction()) continue;
            RecordBatch stored = Oracle.records(log, batch).firstBatch();
            checkRecords(stored, replica);
            for (var record : stored) {
                long offset = record.offset();
                missing.remove(offset);
                if (isHidden || offset < log.startOffset()) continue;
                Oracle.check(!aborted.contains(offset), "K2: %s serves the aborted record at %d", replica, offset);
                apply(offset, new SimpleRecord(record), latest);
            }
        }
        for (long offset : missing) {
            if (log.damaged() || !isObsolete(offset) || obsoleteBeforeRecovery.contains(offset)) continue;
            Oracle.check(
                    offset < log.compactionLevel().purgedEndOffset(),
                    "W3: %s lacks the tombstone at %d, and has %s",
                    replica,
                    offset,
                    log.compactionLevel());
            cluster.reached().add(Milestone.TOMBSTONE_PURGED);
        }
        return List.copyOf(latest.values());
    }

    private static void apply(long offset, SimpleRecord record, Map<ByteBuffer, Long> latest) {
        if (record.value() == null) latest.remove(record.key());
        else latest.put(record.key(), offset);
    }
}
