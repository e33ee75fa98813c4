package io.chronik.simulator.links;

import static io.chronik.simulator.oracle.Oracle.check;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.log.producer.CommittedReader;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.LogDamaged;
import io.chronik.replication.PartitionView;
import io.chronik.simulator.Replica;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.links.SourceBatch.Entry;
import io.chronik.simulator.links.SourceBatch.Transaction;
import io.chronik.simulator.oracle.Oracle;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;

/// Compares what consumers would read from a replica with the model of the source.
///
/// - L1: below its high watermark, a replica has the records of one history of the source, at their offsets and with
///   their timestamps. None that the source still has is missing. Local records come only after all of them.
/// - L2: `read_committed` consumers see no record that the source has not committed, and miss none that it has.
/// - L3: until the promotion, a replica's log does not start above the source's.
final class MirrorOracle {
    private final Oracle model;
    private final SimulatedSource source;
    private final SeededRandom chance;

    /// What was committed here when the promotion was.
    private long cutoverOffset = Long.MAX_VALUE;

    private record Seen(long timestampMs, String value) {
        static Seen of(Record record) {
            return new Seen(record.timestamp(), UTF_8.decode(record.value()).toString());
        }

        static Seen of(Entry entry) {
            return new Seen(entry.timestampMs(), entry.value());
        }

        boolean isLocal() {
            return !value.startsWith("source");
        }
    }

    MirrorOracle(Oracle model, SimulatedSource source, SeededRandom chance) {
        this.model = model;
        this.source = source;
        this.chance = chance;
    }

    void onPromoted(long committedEndOffset) {
        cutoverOffset = committedEndOffset;
    }

    void checkReplica(Replica replica) {
        PartitionView view = replica.partition().view();
        long startOffset = view.log().startOffset();
        boolean promoted = cutoverOffset != Long.MAX_VALUE;
        check(promoted || startOffset <= source.log().startOffset(), "L3: %s starts at %d", replica, startOffset);
        try {
            NavigableMap<Long, Seen> all = readUncommitted(view.log(), view.highWatermark());
            checkLocalRecords(replica, all);
            all.values().removeIf(Seen::isLocal);
            long fromOffset = all.isEmpty() || chance.percent(50)
                    ? startOffset
                    : chance.pick(all.keySet().stream().toList());
            Set<Long> visible = new HashSet<>();
            int maxBytes = (int) chance.between(200, 4_000);
            for (Record record : CommittedReader.read(view.log(), fromOffset, view.lastStableOffset(), maxBytes)) {
                if (!Seen.of(record).isLocal()) visible.add(record.offset());
            }
            // By invariant, so that the last is that of a history whose records the replica has, if there is one.
            TreeSet<String> problems = new TreeSet<>();
            for (SourceLog history : source.histories()) {
                Optional<String> problem = findUncommittedProblem(history, all, view)
                        .or(() -> findCommittedProblem(history, visible, fromOffset, view));
                if (problem.isEmpty()) return;
                problems.add(problem.get());
            }
            check(false, "%s, in %s", problems.last(), replica);
        } catch (LogDamaged consumersWait) {
            // O9 allows damage only on the bad machine, and P2 demands its repair.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void checkLocalRecords(Replica replica, NavigableMap<Long, Seen> all) {
        Set<String> local = new HashSet<>();
        all.forEach((offset, seen) -> {
            boolean inPlace = seen.isLocal() ? offset >= cutoverOffset && local.add(seen.value) : local.isEmpty();
            check(
                    inPlace,
                    "L1: %s has %s at offset %d, and the cutover is at %d",
                    replica,
                    seen,
                    offset,
                    cutoverOffset);
        });
    }

    private Optional<String> findUncommittedProblem(SourceLog history, Map<Long, Seen> all, PartitionView view) {
        for (Map.Entry<Long, Seen> seen : all.entrySet()) {
            Map.Entry<Long, SourceBatch> batch = history.written().ceilingEntry(seen.getKey());
            boolean same = batch != null
                    && batch.getValue().records().stream()
                            .anyMatch(entry -> entry.offset() == seen.getKey()
                                    && Seen.of(entry).equals(seen.getValue()));
            if (!same) return Optional.of("L1: the source never had " + seen);
        }
        long startOffset = Math.max(history.startOffset(), view.log().startOffset());
        long endOffset = Math.min(view.highWatermark(), cutoverOffset);
        return history.present().values().stream()
                .filter(batch -> !batch.isMarker())
                .flatMap(batch -> batch.records().stream())
                .filter(entry -> entry.offset() >= startOffset && entry.offset() < endOffset)
                .filter(entry -> !all.containsKey(entry.offset()) && !mayBeCompacted(entry))
                .findFirst()
                .map(entry -> "L1: " + entry + " is missing");
    }

    private Optional<String> findCommittedProblem(
            SourceLog history, Set<Long> visible, long fromOffset, PartitionView view) {
        for (long offset : visible) {
            Transaction transaction = Objects.requireNonNull(history.written().ceilingEntry(offset))
                    .getValue()
                    .transaction();
            if (transaction != null && !transaction.committed) {
                return Optional.of("L2: offset " + offset + " is visible, and the source has not committed it");
            }
        }
        long endOffset = Math.min(view.lastStableOffset(), cutoverOffset);
        return history.present().values().stream()
                .filter(batch -> !batch.isMarker() && isCommittedBeforeCutover(batch))
                .flatMap(batch -> batch.records().stream())
                .filter(entry -> entry.offset() >= Math.max(fromOffset, history.startOffset()))
                .filter(entry ->
                        entry.offset() < endOffset && !visible.contains(entry.offset()) && !mayBeCompacted(entry))
                .findFirst()
                .map(entry -> "L2: the committed " + entry + " is hidden");
    }

    private boolean mayBeCompacted(Entry entry) {
        return model.mayBeCompacted(SimulatedLink.PARTITION, entry.offset());
    }

    private boolean isCommittedBeforeCutover(SourceBatch batch) {
        Transaction transaction = batch.transaction();
        return transaction == null || (transaction.committed && transaction.markerOffset < cutoverOffset);
    }

    private static NavigableMap<Long, Seen> readUncommitted(LogView log, long highWatermark) throws IOException {
        NavigableMap<Long, Seen> all = new TreeMap<>();
        for (long next = log.startOffset(); next < highWatermark; ) {
            try (LogSlice slice = log.read(next, highWatermark, 1 << 20, true)) {
                if (slice.sizeBytes() == 0) break;
                for (RecordBatch batch :
                        MemoryRecords.readableRecords(slice.copy()).batches()) {
                    next = batch.nextOffset();
                    if (batch.isControlBatch()) continue;
                    for (Record record : batch) {
                        if (record.offset() >= log.startOffset()) all.put(record.offset(), Seen.of(record));
                    }
                }
            }
        }
        return all;
    }
}
