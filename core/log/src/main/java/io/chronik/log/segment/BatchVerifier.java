package io.chronik.log.segment;

import io.chronik.log.epoch.LeaderEpochHistory;
import java.io.IOException;

/// Decides whether the bytes at a position of a segment are the batch that belongs there. The CRC covers neither
/// the base offset nor the leader epoch, and says nothing about a block that was written to the wrong place. So a
/// batch must also agree with its neighbours, the offset index and the leader epochs. Not thread-safe.
final class BatchVerifier {
    /// A longer run of consistent headers is not a misplaced block.
    static final int RUN_BYTES = 64 << 10;

    private final BatchScanner scanner;
    private final OffsetIndex index;
    private final NestedBatches nested;

    /// False while the index is being rebuilt. It is then empty.
    private final boolean hasIndex;

    private boolean expectsGaps;

    private final LeaderEpochHistory epochs;
    private final long endOffset;

    /// The last position that was looked up in the index, and the first entry at or after it.
    private int entryPosition = Integer.MAX_VALUE;

    private int entry;

    /// The offsets [epochFrom, epochTo) belong to `epoch`, which is -1 if it is unknown.
    private long epochFrom;

    private long epochTo;
    private int epoch;

    /// The positions of the last run of headers that was found consistent.
    private int runFrom;

    private int runTo;

    BatchVerifier(
            BatchScanner scanner, OffsetIndex index, boolean hasIndex, LeaderEpochHistory epochs, long endOffset) {
        this.scanner = scanner;
        this.index = index;
        this.nested = new NestedBatches(scanner, this::isIndexed);
        this.hasIndex = hasIndex;
        this.epochs = epochs;
        this.endOffset = endOffset;
    }

    /// See [BatchCursor#expectGaps].
    void expectGaps() {
        expectsGaps = true;
    }

    /// Whether the batch at `position` can follow one that ends at `offset`. Known damage begins at `limit`. If so,
    /// the scanner has its header.
    boolean isIntact(int position, long offset, int limit) throws IOException {
        if (!scanner.batchAt(position) || !fits(position, offset, limit) || !hasItsEpoch()) return false;
        if (scanner.baseOffset() == offset || isIndexed(position)) return true;
        if (position >= runFrom && position < runTo) return true;
        return isConfirmedByRun(position, limit) && scanner.headerAt(position);
    }

    private boolean fits(int position, long offset, int limit) {
        return scanner.baseOffset() >= offset
                && scanner.nextOffset() <= endOffset
                && scanner.sizeBytes() <= limit - position
                && (!isIndexed(position) || index.lastOffsetOf(entry) + 1 == scanner.nextOffset());
    }

    private boolean isIndexed(int position) {
        if (position < entryPosition) entry = index.entryFrom(position);
        entryPosition = position;
        while (entry < index.count() && index.positionOf(entry) < position) entry++;
        return entry < index.count() && index.positionOf(entry) == position;
    }

    private boolean hasItsEpoch() {
        long offset = scanner.nextOffset() - 1;
        if (offset < epochFrom || offset >= epochTo) {
            epoch = epochs.epochAt(offset).orElse(-1);
            epochFrom = offset;
            epochTo = epochs.nextStartAbove(offset);
        }
        return epoch < 0 || epoch == scanner.leaderEpoch();
    }

    /// Offsets are missing before the batch. That is believed if the headers after it ascend up to a known point.
    private boolean isConfirmedByRun(int from, int limit) throws IOException {
        int position = from + scanner.sizeBytes();
        while (position < limit) {
            long offset = scanner.nextOffset();
            if (!scanner.headerAt(position) || !fits(position, offset, limit)) return false;
            if (isIndexed(position) || position - from > RUN_BYTES) break;
            position += scanner.sizeBytes();
        }
        runFrom = from;
        runTo = position;
        return true;
    }

    /// The position of the first intact batch after the invalid one at `position`, or `limit`.
    int nextIntact(int position, long offset, int limit) throws IOException {
        if (scanner.headerAt(position)) {
            int behind = position + scanner.sizeBytes();
            long next = offset + scanner.nextOffset() - scanner.baseOffset();
            if (behind < limit && isIntact(behind, next, limit) && scanner.baseOffset() == next) return behind;
        }
        scanner.readAheadTo(limit);
        // A record's value can hold valid batches.
        int from = Math.max(position + 1, scanner.endByChecksum(position, offset));
        for (int found; (found = scanner.findBatch(from, limit, offset + 1)) >= 0; ) {
            boolean fits = isIntact(found, offset, limit) && meetsWhatFollows(found, limit);
            int valueEnd = fits ? nested.endOfValue(found, limit, offset + 1) : -1;
            if (fits && valueEnd < 0 && scanner.headerAt(found)) return found;
            from = Math.max(found + 1, valueEnd);
        }
        return limit;
    }

    /// After damage, a base offset that is too low shows only as a gap behind the batch. The index has the batch before
    /// a real gap, and a segment ends with its last batch.
    private boolean meetsWhatFollows(int position, int limit) throws IOException {
        if (isIndexed(position)) return true;
        int behind = position + scanner.sizeBytes();
        long nextOffset = scanner.nextOffset();
        if (behind == scanner.end()) return nextOffset == endOffset;
        if (behind >= limit || (!hasIndex && expectsGaps)) return true;
        boolean meets = scanner.headerAt(behind) && scanner.baseOffset() == nextOffset;
        return (meets || (!hasIndex && isFollowedByGap(behind))) && scanner.headerAt(position);
    }

    /// A second gap is a sign of an earlier compaction.
    private boolean isFollowedByGap(int position) throws IOException {
        if (!scanner.headerAt(position)) return false;
        long nextOffset = scanner.nextOffset();
        return scanner.headerAt(position + scanner.sizeBytes()) && scanner.baseOffset() > nextOffset;
    }
}
