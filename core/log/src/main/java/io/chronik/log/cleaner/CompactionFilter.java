package io.chronik.log.cleaner;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.BatchRewrite;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.batch.RecordCursor;
import io.chronik.log.batch.RecordCursor.Caps;
import io.chronik.log.checkpoint.CleanerState.FirstExpiry;
import io.chronik.log.checkpoint.CompactionLevel;
import io.chronik.log.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.OptionalLong;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/// Decides which records of a batch survive compaction.
///
/// - The newest record of each key is kept, unless its transaction was aborted.
/// - A tombstone is kept until its delete horizon, which is set the first time it is compacted (KIP-534). It goes
///   only if its key is mapped and has no older value, which a repair may have brought back. Removing such a value
///   sets the horizon anew, because a consumer may just have read it.
/// - A transaction marker is kept while its transaction has records, and is then treated like a tombstone. It also
///   notes how far the log was compacted then, because later records may be what has replaced those.
/// - Neither goes before the [PurgeLimit] allows it.
/// - A producer's last marker stays whole: it has the coordinator epoch, and some clients fail on an empty marker.
/// - The last batch of each segment keeps its header even without records, so that offsets continue from it. So do
///   the [KeptHeaders].
final class CompactionFilter {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    /// Far enough from an overflow for the timestamps that are encoded relative to it.
    private static final long LATEST_HORIZON_MS = Long.MAX_VALUE / 2;

    private final KeyOffsets newest;
    private final ReplacedOffsets replaced;

    /// By slot of [#newest], the keys of which this compaction has removed a value.
    private final BitSet lostAValue = new BitSet();

    private final KeptHeaders keptHeaders;
    private final CompactionPolicy policy;
    private final CompactionLevel before;
    /// The log is compacted below this offset when this compaction has ended.
    private final long dedupedEndOffset;

    private final long horizonMs;
    private final TransactionSweep transactions;
    private long segmentLastOffset = -1;
    private FirstExpiry firstExpiry = FirstExpiry.NONE;
    private long purgedEndOffset;
    private KeyLists.@Nullable Draft keyList;

    CompactionFilter(
            KeyScan keys,
            TransactionSweep transactions,
            KeptHeaders keptHeaders,
            CompactionPolicy policy,
            CompactionLevel before) {
        this.before = before;
        this.newest = keys.newest;
        this.replaced = keys.replaced;
        this.transactions = transactions;
        this.keptHeaders = keptHeaders;
        this.policy = policy;
        this.dedupedEndOffset = Math.max(before.dedupedEndOffset(), keys.endOffset());
        long deleteRetentionMs = policy.settings().compaction().deleteRetentionMs();
        this.horizonMs = policy.nowMs() + Math.min(deleteRetentionMs, LATEST_HORIZON_MS - policy.nowMs());
    }

    /// Call before the batches of `source`.
    void enter(Segment source) {
        transactions.enter(source);
    }

    /// Call before the sources of an output segment, whose last batch ends at `lastOffset`.
    void beginOutput(long lastOffset, KeyLists.Draft keys) {
        segmentLastOffset = lastOffset;
        keyList = keys;
    }

    /// The records of a batch that survive, and what is needed to write them.
    private record Kept(BitSet records, boolean tombstones, boolean needsHorizon, long maxTimestamp) {}

    /// Filters one batch. Returns `batch` itself if all of it survives, and an empty buffer if nothing does.
    ByteBuffer apply(ByteBuffer batch) throws IOException {
        int count = BatchHeader.recordCount(batch, 0);
        if (BatchHeader.isControl(batch, 0) && count > 0) return marker(batch);
        if (transactions.isAborted(batch)) return withoutRecords(batch);
        Kept kept = kept(batch, count);
        if (kept.records.isEmpty()) return withoutRecords(batch);
        ByteBuffer left = kept.records.cardinality() == count && !kept.needsHorizon ? batch : rewritten(batch, kept);
        long keptUntilMs = BatchHeader.baseTimestamp(left, 0);
        if (kept.tombstones && Long.compareUnsigned(keptUntilMs, firstExpiry.horizonMs()) < 0)
            firstExpiry = new FirstExpiry(endOffset(left), keptUntilMs);
        return left;
    }

    /// The first expiry of the tombstones that were kept.
    FirstExpiry firstExpiry() {
        return firstExpiry;
    }

    /// See `CompactionLevel`. It is 0 if nothing was purged.
    long purgedEndOffset() {
        return purgedEndOffset;
    }

    private static long endOffset(ByteBuffer batch) {
        return BatchHeader.lastOffset(batch, 0) + 1;
    }

    private ByteBuffer rewritten(ByteBuffer batch, Kept kept) throws IOException {
        long baseTimestamp = kept.needsHorizon ? horizonMs : BatchHeader.baseTimestamp(batch, 0);
        ByteBuffer rewritten = BatchRewrite.keeping(kept.records, batch, baseTimestamp);
        if (kept.needsHorizon) BatchHeader.setDeleteHorizon(rewritten, 0, baseTimestamp);
        BatchHeader.stamp(rewritten, 0, BatchHeader.isLogAppendTime(batch, 0), kept.maxTimestamp);
        return rewritten;
    }

    private ByteBuffer marker(ByteBuffer batch) throws IOException {
        if (!transactions.endsNothing(batch)) return batch;
        OptionalLong noted = EndMarker.compactedEndOffset(batch);
        if (noted.isEmpty() || !BatchHeader.hasDeleteHorizon(batch, 0)) {
            BitSet all = new BitSet();
            all.set(0, BatchHeader.recordCount(batch, 0));
            return rewritten(
                    EndMarker.withCompactedEndOffset(batch, dedupedEndOffset),
                    new Kept(all, false, true, BatchHeader.maxTimestamp(batch, 0)));
        }
        if (keptHeaders.hasProducerState(batch)) return batch;
        // This compaction may end after any step.
        if (noted.getAsLong() > Math.max(before.dedupedEndOffset(), endOffset(batch))
                || !policy.mayPurge(noted.getAsLong(), BatchHeader.baseTimestamp(batch, 0))) return batch;
        purgedEndOffset = Math.max(purgedEndOffset, noted.getAsLong());
        return withoutRecords(batch);
    }

    /// Whether the tombstones in `batch` may be purged.
    static boolean hasExpired(ByteBuffer batch, CompactionPolicy policy) {
        return BatchHeader.hasDeleteHorizon(batch, 0)
                && policy.mayPurge(endOffset(batch), BatchHeader.baseTimestamp(batch, 0));
    }

    private ByteBuffer withoutRecords(ByteBuffer batch) {
        if (keptHeaders.hasProducerState(batch)) return BatchRewrite.emptied(batch);
        boolean isNeeded = keptHeaders.beginsEpoch(batch) || BatchHeader.lastOffset(batch, 0) == segmentLastOffset;
        return isNeeded ? BatchRewrite.withoutProducer(batch) : NOTHING;
    }

    private Kept kept(ByteBuffer batch, int count) {
        BitSet records = new BitSet(count);
        boolean tombstones = false;
        boolean needsHorizon = false;
        boolean logAppendTime = BatchHeader.isLogAppendTime(batch, 0);
        long maxTimestamp = logAppendTime ? BatchHeader.maxTimestamp(batch, 0) : RecordBatch.NO_TIMESTAMP;
        try (RecordCursor cursor = RecordCursor.over(batch, 0, Caps.NONE)) {
            for (int i = 0; i < count; i++) {
                cursor.next(newest::add);
                if (!cursor.hasKey()) continue;
                int slot = newest.find();
                if (!stays(cursor, batch, slot)) {
                    if (cursor.hasValue() && newest.offsetIn(slot) >= 0) lostAValue.set(slot);
                    continue;
                }
                records.set(i);
                if (keyList != null) keyList.onKept(newest.foundHash(), cursor.hasValue());
                if (!cursor.hasValue()) {
                    tombstones = true;
                    needsHorizon |= mayHaveLostAValue(batch, slot) || !BatchHeader.hasDeleteHorizon(batch, 0);
                }
                if (!logAppendTime) maxTimestamp = Math.max(maxTimestamp, cursor.timestamp());
            }
        }
        return new Kept(records, tombstones, needsHorizon, maxTimestamp);
    }

    /// Whether the key may have lost a value to this compaction, or to one that has ended before it reached the
    /// tombstone in `batch`.
    private boolean mayHaveLostAValue(ByteBuffer batch, int slot) {
        long offset = BatchHeader.baseOffset(batch, 0);
        return lostAValue.get(slot) || (offset >= before.dedupedEndOffset() && before.usesFrom(offset));
    }

    private boolean stays(RecordCursor record, ByteBuffer batch, int slot) {
        long offset = BatchHeader.baseOffset(batch, 0) + record.offsetDelta();
        long newestOffset = newest.offsetIn(slot);
        if (newestOffset > offset || replaced.contains(offset)) return false;
        if (record.hasValue() || newestOffset < offset || mayHaveLostAValue(batch, slot) || !hasExpired(batch, policy))
            return true;
        purgedEndOffset = Math.max(purgedEndOffset, endOffset(batch));
        return false;
    }
}
