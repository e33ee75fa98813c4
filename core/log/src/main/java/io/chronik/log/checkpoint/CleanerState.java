package io.chronik.log.checkpoint;

import java.util.List;
import java.util.stream.Stream;

/// What a log stores about its compactions.
///
/// @param cleanEndOffset batches may have been rewritten or removed below it
/// @param checkedEpoch the leader epoch of the last unclean election after which this log has begun empty, or a
///     leader has accepted it although one of the two was compacted with offsets beyond its end; or -1
public record CleanerState(long cleanEndOffset, CompactionLevel level, FirstExpiry firstExpiry, int checkedEpoch) {
    public static final CleanerState NONE = new CleanerState(0, CompactionLevel.NONE, FirstExpiry.NONE, -1);

    /// The tombstone in the compacted part that expires first, at `horizonMs`. Its batch ends at `endOffset`.
    public record FirstExpiry(long endOffset, long horizonMs) {
        public static final FirstExpiry NONE = new FirstExpiry(Long.MAX_VALUE, Long.MAX_VALUE);
        /// The next compaction looks for expired tombstones, but none is started for that.
        static final FirstExpiry UNKNOWN = new FirstExpiry(Long.MAX_VALUE, 0);

        public static FirstExpiry anywhereBelow(long endOffset) {
            return new FirstExpiry(endOffset, 0);
        }
    }

    /// The state for a log of which only the cleaner offset is known, because an older release wrote it or a file is
    /// lost.
    public static CleanerState assumed(long cleanEndOffset) {
        return cleanEndOffset == 0
                ? NONE
                : new CleanerState(
                        cleanEndOffset, new CompactionLevel(cleanEndOffset, cleanEndOffset), FirstExpiry.UNKNOWN, -1);
    }

    /// The state for a log whose files are both damaged: any tombstone may be missing, and any replaced record may be
    /// left.
    public static CleanerState unknownBelow(long endOffset) {
        return NONE.withCopied(new CompactionLevel(endOffset, 0));
    }

    /// The next compaction maps the keys from here on.
    public long firstDirtyOffset() {
        return Math.min(cleanEndOffset, level.dedupedEndOffset());
    }

    /// The state after the log has got batches of another one, and so has the level `next`.
    public CleanerState withCopied(CompactionLevel next) {
        long cleanEnd = Math.max(cleanEndOffset, next.purgedEndOffset());
        return new CleanerState(
                cleanEnd, next, cleanEnd == 0 ? firstExpiry : FirstExpiry.anywhereBelow(cleanEnd), checkedEpoch);
    }

    /// The state with a level that [CompactionLevel#usesFrom] every offset below `endOffset`.
    public CleanerState usingBelow(long endOffset) {
        return new CleanerState(
                cleanEndOffset,
                level.withUsedEnd(Math.max(level.usedEndOffset(), endOffset)),
                firstExpiry,
                checkedEpoch);
    }

    /// The state for a log that has empty batches. A backup, a link and a skip bring those without a level.
    public CleanerState withEmptyBatches() {
        return usingBelow(1);
    }

    /// Whether it says nothing but [#withEmptyBatches] or [#checkedAfter], so that the log's offsets have no gap.
    public boolean rulesOutGaps() {
        boolean isOnlyChecked = level.equals(CompactionLevel.NONE) && checkedEpoch >= 0;
        return cleanEndOffset == 0 && (isOnlyChecked || level.equals(NONE.withEmptyBatches().level));
    }

    public CleanerState checkedAfter(int uncleanEpoch) {
        return new CleanerState(cleanEndOffset, level, firstExpiry, uncleanEpoch);
    }

    /// The state for a log whose offsets from `endOffset` on get other records.
    public CleanerState below(long endOffset) {
        return new CleanerState(Math.min(cleanEndOffset, endOffset), level.below(endOffset), firstExpiry, checkedEpoch);
    }

    /// The cleaner offset comes first, where older releases expect it.
    public List<String> words() {
        return Stream.of(
                        cleanEndOffset,
                        level.purgedEndOffset(),
                        level.dedupedEndOffset(),
                        firstExpiry.endOffset,
                        firstExpiry.horizonMs,
                        level.usedEndOffset(),
                        (long) checkedEpoch)
                .map(String::valueOf)
                .toList();
    }

    /// An older release wrote only the first of the [#words], or the first five.
    public static CleanerState parse(List<String> words) {
        long[] numbers = words.stream().mapToLong(Long::parseLong).toArray();
        if (numbers.length == 1) return assumed(numbers[0]);
        CompactionLevel level = new CompactionLevel(numbers[1], numbers[2]);
        FirstExpiry expiry = new FirstExpiry(numbers[3], numbers[4]);
        return numbers.length < 7
                ? new CleanerState(numbers[0], level, expiry, -1)
                : new CleanerState(numbers[0], level.withUsedEnd(numbers[5]), expiry, (int) numbers[6]);
    }
}
