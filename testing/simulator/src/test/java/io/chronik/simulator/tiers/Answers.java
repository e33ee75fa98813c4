package io.chronik.simulator.tiers;

import static io.chronik.simulator.oracle.Oracle.check;

import io.chronik.log.epoch.EpochEnd;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.read.LogView.TimestampAndOffset;
import io.chronik.log.read.NotLoaded;
import io.chronik.log.read.ReadResult;
import io.chronik.log.segment.AbortedTransaction;
import io.chronik.partitions.RemoteParts;
import io.chronik.replication.PartitionView;
import io.chronik.simulator.Replica;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.LongPredicate;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/// Asks one view of a replica what a consumer would, and compares the answers with the [Twin]'s. Each method throws
/// `NotLoaded` if the answer is pending, and what the log throws if it fails.
final class Answers {
    private final Replica replica;
    private final PartitionView view;
    private final LogView log;
    private final PartitionModel model;
    private final Twin twin;
    private final StoredCopy copy;
    private final Set<Situation> situations;

    Answers(Replica replica, PartitionModel model, Set<Situation> situations) {
        this.replica = replica;
        this.view = replica.partition().view();
        this.log = view.whole();
        this.model = model;
        this.twin = model.twin();
        this.copy = model.copy(RemoteParts.logOf(view));
        this.situations = situations;
        check(log.startOffset() == view.startOffset(), "S2: %s has two log start offsets", replica);
    }

    PartitionView view() {
        return view;
    }

    long limitOffset(boolean readCommitted) {
        // After an unclean election, a follower can keep a high watermark that the new leader has not reached.
        return Math.min(twin.endOffset(), readCommitted ? view.lastStableOffset() : view.highWatermark());
    }

    /// Returns the offset to fetch next.
    long fetch(long offset, int maxBytes, boolean readCommitted) {
        long limitOffset = limitOffset(readCommitted);
        return switch (log.tryRead(offset, limitOffset, maxBytes, true)) {
            case ReadResult.Pending pending -> throw new NotLoaded(pending.ready());
            case ReadResult.OutOfRange(long startOffset, long _) -> {
                check(
                        offset < view.startOffset() && startOffset == view.startOffset(),
                        "S1: %s starts at %d, and says that %d is out of range and it starts at %d",
                        replica,
                        view.startOffset(),
                        offset,
                        startOffset);
                yield startOffset;
            }
            case LogSlice slice -> {
                try (slice) {
                    check(offset >= view.startOffset(), "S1: %s serves %d from below its start", replica, offset);
                    ByteBuffer bytes = slice.copy();
                    long nextOffset = limitOffset;
                    for (RecordBatch batch :
                            MemoryRecords.readableRecords(bytes.duplicate()).batches()) nextOffset = batch.nextOffset();
                    List<Twin.Entry> batches = offset < model.compactedOffset()
                            ? model.compareCompacted(bytes, offset, nextOffset, this::isPresent, replica)
                            : compare(bytes, offset, limitOffset, maxBytes);
                    if (batches.isEmpty()) yield nextOffset;
                    if (readCommitted) compare(log.aborted(slice, offset, nextOffset), batches, offset);
                    if (isRemote(offset)) {
                        situations.add(view.leading() ? Situation.REMOTE_FETCH : Situation.REMOTE_FETCH_FROM_FOLLOWER);
                    }
                    yield nextOffset;
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        };
    }

    private List<Twin.Entry> compare(ByteBuffer bytes, long offset, long limitOffset, int maxBytes) {
        int sizeBytes = bytes.remaining();
        List<Twin.Entry> batches = new ArrayList<>();
        for (Twin.Entry entry : twin.from(offset)) {
            if (!isPresent(entry.endOffset() - 1)) continue;
            if (!bytes.hasRemaining()) {
                check(
                        !batches.isEmpty() || entry.baseOffset() >= limitOffset,
                        "S1: %s has nothing at %d, below %d",
                        replica,
                        offset,
                        limitOffset);
                break;
            }
            int length = Math.min(bytes.remaining(), entry.bytes().remaining());
            check(
                    bytes.slice(bytes.position(), length).equals(entry.bytes()) && entry.baseOffset() < limitOffset,
                    "S1: a fetch of [%d, %d) from %s differs from the twin at %s",
                    offset,
                    limitOffset,
                    replica,
                    entry);
            bytes.position(bytes.position() + length);
            batches.add(entry);
        }
        check(!bytes.hasRemaining(), "S1: %s serves records that are not committed", replica);
        check(sizeBytes <= maxBytes || batches.size() == 1, "S1: %s exceeds %d bytes", replica, maxBytes);
        return batches;
    }

    /// Applies the list as a consumer does.
    private void compare(List<AbortedTransaction> told, List<Twin.Entry> batches, long offset) {
        Queue<AbortedTransaction> ahead =
                new PriorityQueue<>(Comparator.comparingLong(AbortedTransaction::firstOffset));
        ahead.addAll(told);
        Set<Long> skipped = new TreeSet<>();
        for (Twin.Entry batch : batches) {
            while (!ahead.isEmpty() && ahead.element().firstOffset() < batch.endOffset()) {
                skipped.add(ahead.remove().producerId());
            }
            if (batch.isAbortMarker()) skipped.remove(batch.producerId());
            Twin.Transaction transaction = batch.transaction();
            // A replica may know a marker before it is committed. T5 checks that.
            if (transaction == null || transaction.markerOffset == Twin.OPEN) continue;
            check(
                    transaction.aborted == skipped.contains(batch.producerId()),
                    "S1: %s of producer %d, with its marker at %d, is aborted: %s; %s tells a fetch at %d of %s",
                    batch,
                    batch.producerId(),
                    transaction.markerOffset,
                    transaction.aborted,
                    replica,
                    offset,
                    told);
            if (!transaction.aborted || !isRemote(offset)) continue;
            situations.add(Situation.REMOTE_ABORT_SKIPPED);
            if (copy.endOfSegmentWith(offset) <= transaction.markerOffset) {
                situations.add(Situation.ABORT_MARKER_ELSEWHERE);
            }
        }
    }

    void firstAtOrAfter(long timestampMs, boolean readCommitted) {
        long limitOffset = limitOffset(readCommitted);
        compare(
                "the first record at or after " + timestampMs + " ms",
                log.firstAtOrAfter(timestampMs, limitOffset),
                present -> twin.firstAtOrAfter(timestampMs, view.startOffset(), limitOffset, present));
    }

    void maxTimestamp(boolean readCommitted) {
        long limitOffset = limitOffset(readCommitted);
        compare(
                "the largest timestamp",
                log.maxTimestamp(limitOffset),
                present -> twin.maxTimestamp(view.startOffset(), limitOffset, present));
    }

    /// A gap can end inside a batch. A fetch returns that batch whole, so a lookup may find its first records too.
    private void compare(
            String question,
            Optional<TimestampAndOffset> found,
            Function<LongPredicate, Optional<TimestampAndOffset>> lookup) {
        LongPredicate isKept = offset -> !model.mayBeCompacted(offset)
                || (found.isPresent() && found.get().offset() == offset);
        Optional<TimestampAndOffset> expected = lookup.apply(isKept.and(this::isPresent));
        LongPredicate isFetched =
                offset -> isPresent(twin.from(offset).getFirst().endOffset() - 1);
        check(
                found.equals(expected) || found.equals(lookup.apply(isKept.and(isFetched))),
                "S2: %s is %s, and %s finds %s",
                question,
                expected,
                replica,
                found);
        if (found.isPresent() && isRemote(found.get().offset())) situations.add(Situation.REMOTE_TIMESTAMP_FOUND);
    }

    /// ListOffsets returns it with the earliest offset.
    void epochAtStart() {
        long offset = view.startOffset();
        if (offset >= view.highWatermark() || !hasEpoch(offset)) return;
        int found = view.epochAt(offset);
        check(
                found == twin.epochAt(offset) || (found == -1 && view.log().damaged()),
                "S2: offset %d is of epoch %d, and %s says %s",
                offset,
                twin.epochAt(offset),
                replica,
                found);
    }

    /// OffsetForLeaderEpoch, of a leader in `epoch` or a later one.
    void endOf(int epoch) {
        EpochEnd found = log.endOf(epoch);
        long endOffset = Math.max(view.startOffset(), twin.endOf(epoch, view.startOffset()));
        if (endOffset >= view.highWatermark()) {
            check(found.endOffset() >= view.highWatermark(), "S2: %s ends epoch %d at %s", replica, epoch, found);
            return;
        }
        boolean hasRecords = endOffset > view.startOffset();
        if (!hasEpoch(endOffset) || (hasRecords && !hasEpoch(endOffset - 1))) return;
        EpochEnd expected = new EpochEnd(hasRecords ? twin.epochAt(endOffset - 1) : epoch, endOffset);
        check(found.equals(expected), "S2: epoch %d ends as %s, and %s says %s", epoch, expected, replica, found);
        if (hasRecords && isRemote(endOffset)) situations.add(Situation.REMOTE_EPOCH_END);
    }

    private boolean isRemote(long offset) {
        return offset < view.log().startOffset();
    }

    /// False also between the copy and the local log. On a leader, S4 allows that only where the records may be gone.
    private boolean hasEpoch(long offset) {
        return !isRemote(offset) || copy.endOfSegmentWith(offset) >= 0;
    }

    /// False in a gap of the copy, which S4 allows only where the records may be gone.
    private boolean isPresent(long offset) {
        return !isRemote(offset) || !copy.hasGapAt(offset);
    }
}
