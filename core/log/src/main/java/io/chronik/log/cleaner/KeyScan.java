package io.chronik.log.cleaner;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.RecordCursor;
import io.chronik.log.batch.RecordCursor.Caps;
import io.chronik.log.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Predicate;

/// The first half of a compaction, which finds the records that later ones replace, and writes nothing. A pass maps the
/// newest offsets of as many dirty keys as fit. If more follow, it marks the records that these keys replace, and the
/// next pass gets an empty map. Afterwards, each record that one below [#endOffset] replaces is either marked, or has
/// its key in the map. Not thread-safe.
final class KeyScan {
    /// No space is freed before the last one, and a restart loses them all.
    static final int MAX_PASSES = 8;

    final KeyOffsets newest;
    final ReplacedOffsets replaced;

    private final SourceReader reader;
    private final List<Segment> sources;
    private final KeyLists lists;
    private final CompactionPolicy policy;

    private long fromOffset;
    private long endOffset;
    private boolean hasMappedDirty;
    /// What becomes of a tombstone with a horizon depends on its key's older values, so that key must stay mapped.
    /// This is about the dirty ones, which the next pass would not map again.
    private boolean hasMappedHorizon;

    private boolean hasFoundExpired;
    private boolean hasLeftExpired;

    KeyScan(SourceReader reader, List<Segment> sources, KeyLists lists, CompactionPolicy policy, int maxKeys) {
        this.lists = lists;
        this.reader = reader;
        this.sources = sources;
        this.policy = policy;
        this.newest = new KeyOffsets(maxKeys);
        this.replaced = new ReplacedOffsets(maxKeys);
        this.fromOffset = policy.firstDirtyOffset();
    }

    long endOffset() {
        return endOffset;
    }

    boolean hasLeftExpired() {
        return hasLeftExpired;
    }

    /// Whether the compaction is known to change nothing in `source`.
    boolean leavesAlone(Segment source) {
        return lists.lacksAll(source, newest) && !replaced.hasAnyIn(source.baseOffset(), source.nextOffset());
    }

    /// If the compacted part `mayHaveExpired` tombstones, each pass maps their keys first. The last map thus has every
    /// such key of which an earlier pass has marked a value.
    void run(boolean mayHaveExpired) throws IOException {
        for (int pass = 1; !mapKeys(pass == 1 ? mayHaveExpired : hasFoundExpired); pass++) {
            if (pass == MAX_PASSES || hasMappedHorizon || !markReplaced()) return;
            newest.clear();
            hasMappedDirty = false;
            fromOffset = endOffset;
        }
    }

    /// Returns whether all keys have fitted.
    private boolean mapKeys(boolean readsCompacted) throws IOException {
        TransactionSweep transactions = new TransactionSweep(reader.log());
        for (Segment source : sources) {
            if (source.nextOffset() <= fromOffset && (!readsCompacted || lists.has(source))) continue;
            if (!reader.walk(source, transactions::enter, batch -> collect(batch, transactions))) return false;
        }
        endOffset = sources.getLast().nextOffset();
        return true;
    }

    private boolean collect(ByteBuffer batch, TransactionSweep transactions) {
        if (BatchHeader.isControl(batch, 0)) {
            transactions.endsNothing(batch);
            return true;
        }
        if (transactions.isAborted(batch)) return true;
        if (BatchHeader.lastOffset(batch, 0) < fromOffset) {
            if (!CompactionFilter.hasExpired(batch, policy)) return true;
            hasFoundExpired = true;
            // They may take half of the map, so that the dirty part advances too.
            if (newest.isAtMostHalfFull()) map(batch, record -> !record.hasValue());
            else hasLeftExpired = true;
            return true;
        }
        if (hasMappedDirty && !newest.hasRoomFor(BatchHeader.recordCount(batch, 0))) {
            endOffset = BatchHeader.baseOffset(batch, 0);
            return false;
        }
        hasMappedDirty = true;
        boolean hasTombstone = map(batch, _ -> true);
        hasMappedHorizon |= hasTombstone && BatchHeader.hasDeleteHorizon(batch, 0);
        return true;
    }

    /// Returns whether the batch has a tombstone.
    private boolean map(ByteBuffer batch, Predicate<RecordCursor> isWanted) {
        boolean hasTombstone = false;
        long baseOffset = BatchHeader.baseOffset(batch, 0);
        try (RecordCursor cursor = RecordCursor.over(batch, 0, Caps.NONE)) {
            for (int i = BatchHeader.recordCount(batch, 0); i > 0; i--) {
                cursor.next(newest::add);
                if (!cursor.hasKey()) continue;
                if (isWanted.test(cursor)) newest.put(baseOffset + cursor.offsetDelta());
                else newest.skip();
                hasTombstone |= !cursor.hasValue();
            }
        }
        return hasTombstone;
    }

    /// Returns false if there is no room for all marks, so that the map is still needed.
    private boolean markReplaced() throws IOException {
        long toOffset = Math.max(fromOffset, newest.replacedEndOffset());
        for (Segment source : sources) {
            if (source.baseOffset() >= toOffset) break;
            if (lists.lacksAll(source, newest)) continue;
            if (!reader.walk(source, _ -> {}, batch -> BatchHeader.baseOffset(batch, 0) >= toOffset || mark(batch)))
                return false;
        }
        return true;
    }

    private boolean mark(ByteBuffer batch) {
        if (BatchHeader.isControl(batch, 0)) return true;
        long baseOffset = BatchHeader.baseOffset(batch, 0);
        try (RecordCursor cursor = RecordCursor.over(batch, 0, Caps.NONE)) {
            for (int i = BatchHeader.recordCount(batch, 0); i > 0; i--) {
                cursor.next(newest::add);
                long offset = baseOffset + cursor.offsetDelta();
                if (cursor.hasKey() && newest.offsetIn(newest.find()) > offset && !replaced.add(offset)) return false;
            }
        }
        return true;
    }
}
