package io.chronik.log.cleaner;

import io.chronik.base.Invariant;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.batch.RecordCursor;
import io.chronik.log.batch.RecordCursor.Caps;
import io.chronik.log.checkpoint.CompactionLevel;
import io.chronik.log.segment.Segment;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Set;

/// The invariants of a compaction. It compares each batch with the bytes that are about to replace it, and needs a
/// reason for all that is missing. It shares the [KeyScan] and the policy with the [CompactionFilter], but none of its
/// decisions. The records of an unchanged batch are not read. Not thread-safe.
final class CompactionCheck {
    private final KeyOffsets newest;
    private final ReplacedOffsets replaced;
    private final TransactionSweep transactions;
    private final KeptHeaders keptHeaders;
    private final CompactionPolicy policy;

    /// The keys from here on were not scanned.
    private final long mappedEndOffset;

    /// The producers of which the output has transactional records after their last marker.
    private final Set<Long> unended = new HashSet<>();

    private long outputEndOffset;
    private long purgedEndOffset;

    CompactionCheck(
            KeyScan keys,
            TransactionSweep transactions,
            KeptHeaders keptHeaders,
            CompactionPolicy policy,
            long mappedEndOffset) {
        this.newest = keys.newest;
        this.replaced = keys.replaced;
        this.transactions = transactions;
        this.keptHeaders = keptHeaders;
        this.policy = policy;
        this.mappedEndOffset = mappedEndOffset;
    }

    /// Call before the batches of `source`, which go to a segment that ends at `endOffset`.
    void enter(Segment source, long endOffset) {
        Invariant.check(
                source.nextOffset() <= policy.highWatermark(),
                "compaction would reach offset %d, above its limit %d",
                source.nextOffset(),
                policy.highWatermark());
        transactions.enter(source);
        outputEndOffset = endOffset;
    }

    /// `output` is one batch, or empty. The batches of a segment are read in ascending order, so with the same
    /// offsets the output ascends too.
    void check(ByteBuffer batch, ByteBuffer output) {
        boolean isAborted = transactions.isAborted(batch);
        boolean isMarker = BatchHeader.isControl(batch, 0) && recordCount(batch) > 0;
        if (!output.equals(batch)) {
            require(BatchHeader.baseOffset(batch, 0) < mappedEndOffset, "change a batch with unmapped keys", batch);
            if (output.hasRemaining()) checkHeader(batch, output);
            else checkMayVanish(batch);
            if (!isMarker) checkRecords(batch, output, isAborted);
            else if (recordCount(output) != recordCount(batch)) checkPurgedMarker(batch);
        }
        if (isMarker) {
            transactions.endsNothing(batch);
            unended.remove(BatchHeader.producerId(batch, 0));
        } else if (BatchHeader.isTransactional(batch, 0) && recordCount(output) > 0)
            unended.add(BatchHeader.producerId(batch, 0));
    }

    /// Other replicas learn from `level` what they cannot get from this log any more.
    void checkLevel(CompactionLevel level) {
        long statedOffset = Math.min(level.purgedEndOffset(), level.dedupedEndOffset());
        Invariant.check(
                purgedEndOffset <= statedOffset,
                "compaction would purge up to offset %d, and record only %d",
                purgedEndOffset,
                statedOffset);
    }

    private void checkHeader(ByteBuffer batch, ByteBuffer output) {
        require(
                BatchHeader.isWhole(output, 0)
                        && BatchHeader.sizeBytes(output, 0) == output.limit()
                        && BatchHeader.hasValidCrc(output, 0),
                "write an invalid batch",
                batch);
        require(
                BatchHeader.baseOffset(output, 0) == BatchHeader.baseOffset(batch, 0)
                        && endOffset(output) == endOffset(batch)
                        && BatchHeader.leaderEpoch(output, 0) == BatchHeader.leaderEpoch(batch, 0),
                "change the offsets or the leader epoch of a batch",
                batch);
        if (recordCount(output) == 0 && !BatchHeader.hasProducerId(output, 0) && !keptHeaders.hasProducerState(batch))
            return;
        require(
                BatchHeader.producerId(output, 0) == BatchHeader.producerId(batch, 0)
                        && BatchHeader.producerEpoch(output, 0) == BatchHeader.producerEpoch(batch, 0)
                        && BatchHeader.baseSequence(output, 0) == BatchHeader.baseSequence(batch, 0)
                        && BatchHeader.isTransactional(output, 0) == BatchHeader.isTransactional(batch, 0)
                        && BatchHeader.isControl(output, 0) == BatchHeader.isControl(batch, 0),
                "change the producer of a batch",
                batch);
    }

    /// Offsets, leader epochs and sequence numbers continue from these batches.
    private void checkMayVanish(ByteBuffer batch) {
        require(endOffset(batch) != outputEndOffset, "remove the last batch of a segment", batch);
        require(!keptHeaders.hasProducerState(batch), "remove a recent batch of a producer", batch);
        require(!keptHeaders.beginsEpoch(batch), "remove the first batch of a leader epoch", batch);
    }

    private void checkPurgedMarker(ByteBuffer marker) {
        require(!unended.contains(BatchHeader.producerId(marker, 0)), "remove the marker of kept records", marker);
        OptionalLong noted = EndMarker.compactedEndOffset(marker);
        require(noted.isPresent() && mayPurge(marker, noted.getAsLong()), "purge a marker too early", marker);
        purgedEndOffset = Math.max(purgedEndOffset, noted.getAsLong());
    }

    private void checkRecords(ByteBuffer batch, ByteBuffer output, boolean isAborted) {
        boolean hasExpired = mayPurge(batch, endOffset(batch));
        Tally before = tally(batch, isAborted, hasExpired);
        Tally after = tally(output, isAborted, hasExpired);
        require(after.neededTombstones == before.neededTombstones, "purge a tombstone too early", batch);
        require(after.neededSum == before.neededSum, "lose the latest value of a key", batch);
        require(after.needless == 0, "keep a replaced or aborted record", batch);
        if (after.expired < before.expired) purgedEndOffset = Math.max(purgedEndOffset, endOffset(batch));
    }

    /// The records of a batch by their fate. A thread can read only one compressed batch at a time, so two batches are
    /// compared through this.
    private static final class Tally {
        /// The sum of the fingerprints of the records that must stay.
        long neededSum;

        int neededTombstones;

        /// The tombstones that may go.
        int expired;

        /// The records that must go.
        int needless;
    }

    private Tally tally(ByteBuffer batch, boolean isAborted, boolean hasExpired) {
        Tally tally = new Tally();
        if (recordCount(batch) == 0) return tally;
        try (RecordCursor record = RecordCursor.over(batch, 0, Caps.NONE)) {
            for (int left = recordCount(batch); left > 0; left--) {
                record.next(newest::add);
                if (!record.hasKey()) {
                    tally.needless++;
                    continue;
                }
                int slot = newest.find();
                long offset = BatchHeader.baseOffset(batch, 0) + record.offsetDelta();
                boolean isNewest = newest.offsetIn(slot) == offset;
                require(!isAborted || !isNewest, "let an aborted record replace others", batch);
                if (isAborted || newest.offsetIn(slot) > offset || replaced.contains(offset)) tally.needless++;
                else if (!record.hasValue() && hasExpired && isNewest) tally.expired++;
                else {
                    tally.neededSum += mix(mix(mix(offset) + record.timestamp()) + slot);
                    if (!record.hasValue()) tally.neededTombstones++;
                }
            }
        }
        return tally;
    }

    /// Spreads the bits, so that two changes do not cancel each other in a sum.
    private static long mix(long value) {
        long product = (value + 1) * 0x9e37_79b9_7f4a_7c15L;
        return product ^ (product >>> 32);
    }

    private boolean mayPurge(ByteBuffer batch, long endOffset) {
        return BatchHeader.hasDeleteHorizon(batch, 0)
                && policy.mayPurge(endOffset, BatchHeader.baseTimestamp(batch, 0));
    }

    private static int recordCount(ByteBuffer batch) {
        return batch.hasRemaining() ? BatchHeader.recordCount(batch, 0) : 0;
    }

    private static long endOffset(ByteBuffer batch) {
        return BatchHeader.lastOffset(batch, 0) + 1;
    }

    private static void require(boolean holds, String wrongStep, ByteBuffer batch) {
        if (!holds)
            throw Invariant.violated(
                    "compaction would " + wrongStep + " at offset " + BatchHeader.baseOffset(batch, 0));
    }
}
