package io.chronik.admin.group;

import io.chronik.admin.record.CommittedBatches;
import io.chronik.admin.record.PartitionSource;
import io.chronik.base.Cap;
import io.chronik.protocol.Failure;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.jspecify.annotations.Nullable;

/// Finds the next committed record after a group's offset in one partition. Its age is the group's lag in seconds.
///
/// A broker does not know the isolation level of a group, so only records that every consumer receives are considered:
/// transaction markers, aborted records and the records of open transactions are skipped. A run of those can be
/// gigabytes long, so a search stops when its time is up, and the next one continues there. Not thread-safe.
public final class NextRecord {
    private static final int FIRST_FETCH_BYTES = 16 << 10;
    private static final Cap MAX_FETCH_BYTES = Cap.of("admin.next.record.bytes", 1 << 20, 1);

    private record Candidate(long offset, long timestampMs) {}

    private final long groupOffset;

    /// The first record of each transaction whose marker the search has not reached, by producer id.
    private final Map<Long, Candidate> undecided = new HashMap<>();

    /// Where the search continues.
    private long position;

    private @Nullable Candidate found;
    private boolean reachedEnd;

    public NextRecord(long groupOffset) {
        this.groupOffset = groupOffset;
        this.position = groupOffset;
    }

    /// Searches up to `endOffset` (exclusive) with one fetch, and with more while `hasTime`. A record that was found
    /// before is looked up again, because retention or compaction may have removed it.
    public void search(Function<IsolationLevel, PartitionSource> partition, long endOffset, BooleanSupplier hasTime) {
        if (position > endOffset) {
            position = groupOffset;
            undecided.clear();
        }
        reachedEnd = false;
        for (int bytes = FIRST_FETCH_BYTES; position < endOffset; bytes = MAX_FETCH_BYTES.limit(4L * bytes)) {
            // Below the last stable offset the broker says which transactions were aborted. Above it, only markers do.
            boolean stable = undecided.isEmpty();
            PartitionSource.Chunk piece =
                    stable ? partition.apply(IsolationLevel.READ_COMMITTED).read(position, bytes) : null;
            if (piece == null || isEmpty(piece)) {
                stable = false;
                piece = partition.apply(IsolationLevel.READ_UNCOMMITTED).read(position, bytes);
            }
            if (isEmpty(piece)) break;
            Candidate next = firstCommitted(piece, stable, endOffset);
            if (next != null) {
                onFound(next);
                return;
            }
            if (position < endOffset && !hasTime.getAsBoolean()) return;
        }
        found = null;
        reachedEnd = true;
    }

    /// Whether the group has nothing left to read.
    public boolean isAbsent() {
        return reachedEnd;
    }

    public boolean isFound() {
        return found != null;
    }

    /// 0 when there is no such record. Null while the search is unfinished, and for a record without a timestamp.
    public @Nullable Long ageSeconds(long nowMs) {
        if (reachedEnd) return 0L;
        if (found == null || found.timestampMs < 0) return null;
        return Math.max(0, nowMs - found.timestampMs) / 1_000;
    }

    /// An open transaction before the record may still commit, so the next search starts there.
    private void onFound(Candidate next) {
        found = next;
        position = undecided.values().stream().mapToLong(Candidate::offset).reduce(next.offset, Math::min);
        undecided.clear();
    }

    private @Nullable Candidate firstCommitted(PartitionSource.Chunk piece, boolean stable, long endOffset) {
        CommittedBatches committed = new CommittedBatches(piece.aborted());
        position = Math.max(position, piece.startOffset());
        for (MutableRecordBatch batch : piece.batches().batches()) {
            if (position >= endOffset) break;
            boolean isAborted = committed.isAborted(batch);
            Candidate next = null;
            if (batch.isControlBatch()) {
                Candidate first = undecided.remove(batch.producerId());
                if (first != null && isCommit(batch)) next = first;
            } else if (!batch.isTransactional() || (stable && !isAborted)) {
                next = firstRecord(batch);
            } else if (!stable) {
                undecided.computeIfAbsent(batch.producerId(), _ -> firstRecord(batch));
            }
            if (next != null) return next;
            position = Math.max(position, Math.min(endOffset, batch.nextOffset()));
        }
        return null;
    }

    /// Null when compaction has left no record at or after the position.
    private @Nullable Candidate firstRecord(MutableRecordBatch batch) {
        try (var records = batch.skipKeyValueIterator(BufferSupplier.NO_CACHING)) {
            while (records.hasNext()) {
                Record record = records.next();
                if (record.offset() >= position) return new Candidate(record.offset(), record.timestamp());
            }
            return null;
        } catch (KafkaException e) {
            throw new Failure("cannot read the batch at offset " + batch.baseOffset(), e);
        }
    }

    private static boolean isCommit(MutableRecordBatch marker) {
        var records = marker.iterator();
        return records.hasNext() && ControlRecordType.parse(records.next().key()) == ControlRecordType.COMMIT;
    }

    private static boolean isEmpty(PartitionSource.Chunk piece) {
        return !piece.batches().batches().iterator().hasNext();
    }
}
