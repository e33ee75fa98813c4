package io.chronik.log.recovery;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.disk.Disk;
import io.chronik.log.segment.BatchScanner;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.segment.NestedBatches;
import io.chronik.log.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/// Checks the length, CRC, offsets and leader epoch of each batch in one segment, starting at a batch boundary.
/// Reports where the last valid batch ends and which ranges before it are damaged.
final class SegmentScan {
    /// Receives each valid batch, which is at `at` in `buffer` and at `position` in the segment.
    interface Sink {
        void onBatch(ByteBuffer buffer, int at, int position);
    }

    /// A shorter run of batches between two invalid regions may be a misplaced block.
    private static final int ISLAND_BYTES = Disk.PAGE_BYTES;

    /// How many invalid batches in a row are stepped over by their headers.
    private static final int MAX_FOLLOWED_HEADERS = 16;

    private static final int EPOCH_WITNESSES = 4;

    private final Segment segment;
    private final BatchScanner scanner;
    private final NestedBatches nested;
    private final Rules rules;
    private final List<DamagedRange> damage = new ArrayList<>();
    private int position;
    private long expectedOffset;
    private int lastEpoch;
    private boolean lostWrites;
    private @Nullable DamagedRange lastAfterGap;

    /// The last batch that was found behind destroyed headers, so that nothing before it confirms its base offset.
    private int searchedPosition = -1;

    SegmentScan(Segment segment, BatchScanner scanner, Start start, Rules rules) {
        this.segment = segment;
        this.scanner = scanner;
        this.nested = new NestedBatches(scanner, _ -> false);
        this.rules = rules;
        this.position = start.position;
        this.expectedOffset = start.offset;
        this.lastEpoch = start.epoch;
    }

    /// @param compacted whether the log is known to have gaps; in any other, what follows a gap must confirm it
    /// @param unsyncedOffset from here on the data may never have been durable, so a hole can be a lost write
    /// @param limitOffset where the next segment begins
    /// @param limitEpoch the leader epoch of its first batch
    record Rules(boolean compacted, long unsyncedOffset, long limitOffset, int limitEpoch) {}

    private record Boundary(int position, long offset) {}

    record Start(int position, long offset, int epoch) {}

    void run(Sink sink) throws IOException {
        while (position < scanner.end()) {
            if (goodAt(position)) {
                accept(sink);
            } else if (!stepOverHole()) {
                return;
            }
        }
    }

    /// The end of the last valid batch or damaged range that belongs to the log.
    int position() {
        return position;
    }

    long expectedOffset() {
        return expectedOffset;
    }

    int lastEpoch() {
        return lastEpoch;
    }

    List<DamagedRange> damage() {
        return damage;
    }

    /// The last batch and the gap before it, if there is one, or if the batch follows destroyed headers.
    Optional<DamagedRange> lastAfterGap() {
        return Optional.ofNullable(lastAfterGap);
    }

    /// Whether the scan stopped at a hole that a lost write left. The valid batches after it were never
    /// acknowledged.
    boolean lostWrites() {
        return lostWrites;
    }

    /// The CRC does not cover the base offset or the leader epoch. A jump in either is treated as corruption if the
    /// next batch fits the preceding log but does not fit after this batch.
    private boolean goodAt(int at) throws IOException {
        if (!continuesAt(at)) return false;
        boolean gap = scanner.baseOffset() != expectedOffset;
        int epoch = scanner.leaderEpoch();
        if (!gap && epoch <= lastEpoch) return true;
        long nextOffset = scanner.nextOffset();
        int behind = at + scanner.sizeBytes();
        if (gap && !rules.compacted && resumption(at) != null) return false;
        if (epoch > lastEpoch && isOutvoted(epoch, new Boundary(behind, nextOffset))) return false;
        if (!continuesAt(behind) || scanner.baseOffset() == expectedOffset) {
            if (epoch > rules.limitEpoch && rules.limitEpoch >= lastEpoch) return false;
            return !gap || rules.compacted || nextOffset == rules.limitOffset;
        }
        return (!gap || scanner.baseOffset() >= nextOffset) && scanner.leaderEpoch() >= epoch;
    }

    /// Whether the next few headers that continue the log at `from` have a lower leader epoch. If more follow, one may
    /// agree. A search for them could find the batches of a misplaced block, or those in a record's value.
    private boolean isOutvoted(int epoch, Boundary from) throws IOException {
        int lower = 0;
        int agreeing = 0;
        int at = from.position;
        long offset = from.offset;
        for (int i = 0; i < EPOCH_WITNESSES && agreeing < 2 && scanner.headerAt(at); i++) {
            if (scanner.baseOffset() == offset && scanner.leaderEpoch() >= lastEpoch) {
                if (scanner.leaderEpoch() < epoch) lower++;
                else agreeing++;
            }
            offset += scanner.nextOffset() - scanner.baseOffset();
            at += scanner.sizeBytes();
        }
        return agreeing < 2 && lower > agreeing;
    }

    private void accept(Sink sink) throws IOException {
        scanner.headerAt(position);
        sink.onBatch(scanner.header(), 0, position);
        lastAfterGap = scanner.baseOffset() == expectedOffset && position != searchedPosition
                ? null
                : new DamagedRange(
                        segment.baseOffset(),
                        position,
                        position + scanner.sizeBytes(),
                        expectedOffset,
                        scanner.nextOffset());
        expectedOffset = scanner.nextOffset();
        lastEpoch = Math.max(lastEpoch, scanner.leaderEpoch());
        position += scanner.sizeBytes();
    }

    /// Skips an invalid region if valid batches follow it. Returns false at a torn tail or a lost write.
    private boolean stepOverHole() throws IOException {
        int from = position;
        Boundary next = nextGood(from);
        if (next == null) return false;
        if (expectedOffset >= rules.unsyncedOffset
                && !scanner.isUnreadableFrom(from)
                && scanner.hasZeroSector(from, next.position)) {
            lostWrites = true;
            return false;
        }
        damage.add(new DamagedRange(segment.baseOffset(), from, next.position, expectedOffset, next.offset));
        position = next.position;
        expectedOffset = next.offset;
        return true;
    }

    /// Where the invalid region at `from` ends. Null if it is the segment's tail.
    private @Nullable Boundary nextGood(int from) throws IOException {
        Boundary resumed = resumption(from);
        if (resumed != null) return resumed;
        Boundary counted = afterCounted(from);
        long minOffset = counted == null ? expectedOffset + 1 : counted.offset;
        int behind = searchStart(from, minOffset);
        Boundary misplaced = counted != null && counted.position == behind ? afterMisplacedLast(counted) : null;
        if (misplaced != null) return misplaced;
        for (int next = findAfter(behind - 1, minOffset), later; next >= 0; next = later) {
            int valueEnd = nested.endOfValue(next, scanner.end(), minOffset);
            int end = valueEnd >= 0 ? valueEnd : runEnd(next);
            boolean isOwn = valueEnd < 0 && (end - next > ISLAND_BYTES || end == scanner.end());
            later = isOwn ? -1 : findAfter(end - 1, minOffset);
            if (later >= 0) continue;
            if (isUnconfirmed(next, end)) return null;
            searchedPosition = withoutMisplaced(next);
            scanner.headerAt(searchedPosition);
            return new Boundary(searchedPosition, scanner.baseOffset());
        }
        return null;
    }

    /// A record's value can hold valid batches, so a search leaves out the invalid batch at `from` if its end is known.
    private int searchStart(int from, long minOffset) throws IOException {
        int summed = scanner.endByChecksum(from, expectedOffset);
        if (summed >= 0) return summed;
        long claimed = scanner.claimedEnd(from, expectedOffset);
        if (claimed < 0) return from + 1;
        int inside = findAfter(from, minOffset);
        if (inside >= 0 && inside < claimed && refutesLength(from, claimed, inside, minOffset)) return inside;
        return (int) Math.min(claimed, scanner.end());
    }

    /// Whether the valid batch at `inside` belongs to the log, although the one at `from` claims to end at `claimed`.
    /// It must have a likely offset, and lead beyond that end or to the end of the data.
    private boolean refutesLength(int from, long claimed, int inside, long minOffset) throws IOException {
        long offset = scanner.baseOffset();
        boolean isNext = offset == minOffset;
        boolean isNear = offset - minOffset < inside - from;
        int end = inside;
        for (; scanner.headerAt(end) && scanner.baseOffset() >= offset; end += scanner.sizeBytes())
            offset = scanner.nextOffset();
        if (end >= claimed) return true;
        // A value is followed by at least the count of its record's headers.
        if (claimed - end < BatchHeader.SIZE) return false;
        boolean isLikely = isNext || (isNear && scanner.zerosEnd(end, scanner.end()) == scanner.end());
        return isLikely && !continuesLowerOffsets(from, inside, minOffset);
    }

    /// Whether valid batches behind `from` lead up to the one at `inside`, and to its offset. They have offsets that
    /// the log has passed, so all of them are a value.
    private boolean continuesLowerOffsets(int from, int inside, long minOffset) throws IOException {
        long lowestOffset = Math.max(0, minOffset - Integer.MAX_VALUE);
        for (int at = from; (at = scanner.findBatch(at + 1, inside, lowestOffset)) >= 0; ) {
            long nextOffset = scanner.nextOffset();
            if (at + scanner.sizeBytes() == inside)
                return scanner.headerAt(inside) && scanner.baseOffset() == nextOffset;
            at += scanner.sizeBytes() - 1;
        }
        return false;
    }

    /// Follows the headers from `from`, up to a valid batch that has the base offset which their lengths add up to.
    private @Nullable Boundary resumption(int from) throws IOException {
        int at = from;
        long offset = expectedOffset;
        for (int i = 0; i < MAX_FOLLOWED_HEADERS && scanner.headerAt(at); i++) {
            offset += scanner.nextOffset() - scanner.baseOffset();
            at += scanner.sizeBytes();
            if (continuesAt(at) && scanner.baseOffset() == offset) return new Boundary(at, offset);
        }
        return null;
    }

    /// The end of the invalid batch at `at`. Null unless its base offset and record count confirm its header.
    private @Nullable Boundary afterCounted(int at) throws IOException {
        if (!scanner.headerAt(at) || scanner.baseOffset() != expectedOffset) return null;
        long count = scanner.nextOffset() - scanner.baseOffset();
        return count == BatchHeader.recordCount(scanner.header(), 0)
                ? new Boundary(at + scanner.sizeBytes(), scanner.nextOffset())
                : null;
    }

    /// The true end of the log's last valid batch, if that is at `expected` and has an impossible base offset. It is
    /// damaged, but shows that the invalid batch before it is no torn tail.
    private @Nullable Boundary afterMisplacedLast(Boundary expected) throws IOException {
        if (rules.limitOffset != Long.MAX_VALUE || !scanner.batchAt(expected.position)) return null;
        boolean mayFollowGap = rules.compacted && scanner.nextOffset() <= rules.unsyncedOffset;
        if (mayFollowGap && scanner.baseOffset() > expected.offset) return null;
        Boundary end = new Boundary(
                expected.position + scanner.sizeBytes(), expected.offset + scanner.nextOffset() - scanner.baseOffset());
        return findAfter(end.position - 1, expected.offset) < 0 ? end : null;
    }

    /// Steps over the batch at `at` if the next one shows that its base offset is wrong, and is itself confirmed by
    /// what follows it.
    private int withoutMisplaced(int at) throws IOException {
        if (!scanner.headerAt(at)) return at;
        long nextOffset = scanner.nextOffset();
        int second = at + scanner.sizeBytes();
        if (!continuesAt(second) || scanner.baseOffset() == nextOffset) return at;
        if (rules.compacted && scanner.baseOffset() > nextOffset) return at;
        nextOffset = scanner.nextOffset();
        if (nextOffset == rules.limitOffset) return second;
        return continuesAt(second + scanner.sizeBytes()) && scanner.baseOffset() == nextOffset ? second : at;
    }

    /// Only the next segment can confirm the base offset of a single batch after an invalid region. Otherwise it counts
    /// as damaged, unless that would make it a part of a torn tail.
    private boolean isUnconfirmed(int from, int end) throws IOException {
        if (rules.limitOffset == Long.MAX_VALUE || expectedOffset >= rules.unsyncedOffset) return false;
        return scanner.headerAt(from)
                && from + scanner.sizeBytes() == end
                && (end < scanner.end() || scanner.nextOffset() != rules.limitOffset);
    }

    private int findAfter(int from, long minOffset) throws IOException {
        int next = from;
        do {
            next = scanner.findBatch(next + 1, scanner.end(), minOffset);
        } while (next >= 0 && !continuesAt(next));
        return next;
    }

    private int runEnd(int from) throws IOException {
        int end = from;
        long offset = expectedOffset;
        while (end - from <= ISLAND_BYTES && continuesAt(end) && scanner.baseOffset() >= offset) {
            offset = scanner.nextOffset();
            end += scanner.sizeBytes();
        }
        return end;
    }

    /// Whether there is a valid batch at `at` that can follow the log so far.
    private boolean continuesAt(int at) throws IOException {
        return scanner.batchAt(at)
                && scanner.baseOffset() >= expectedOffset
                && scanner.nextOffset() <= rules.limitOffset
                && (at == 0 || scanner.nextOffset() - 1 - segment.baseOffset() <= Integer.MAX_VALUE)
                && (scanner.leaderEpoch() >= lastEpoch
                        || scanner.leaderEpoch() == RecordBatch.NO_PARTITION_LEADER_EPOCH);
    }
}
