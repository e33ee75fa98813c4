package io.chronik.log.recovery;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.segment.BatchScanner;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.record.internal.RecordBatch;

/// Checks the length, CRC, offsets and leader epoch of each batch in one segment, starting at a batch boundary.
/// Reports where the last valid batch ends and which ranges before it are damaged.
final class SegmentScan {
    /// Receives each valid batch, which is at `at` in `buffer` and at `position` in the segment.
    interface Sink {
        void onBatch(ByteBuffer buffer, int at, int position);
    }

    private final Segment segment;
    private final BatchScanner scanner;
    private final boolean gapsAllowed;
    private final boolean mayBeUnsynced;
    private final List<DamagedRange> damage = new ArrayList<>();
    private int position;
    private long expectedOffset;
    private int lastEpoch;
    private boolean lostWrites;

    /// `gapsAllowed` means that compaction may have removed offsets. `mayBeUnsynced` means that the data may never
    /// have been durable, so a hole can be a lost write.
    SegmentScan(Segment segment, BatchScanner scanner, Start start, boolean gapsAllowed, boolean mayBeUnsynced) {
        this.segment = segment;
        this.scanner = scanner;
        this.gapsAllowed = gapsAllowed;
        this.mayBeUnsynced = mayBeUnsynced;
        this.position = start.position;
        this.expectedOffset = start.offset;
        this.lastEpoch = start.epoch;
    }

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

    /// The end of the last valid batch that belongs to the log.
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

    /// Whether the scan stopped at a hole that a lost write left. The valid batches after it were never
    /// acknowledged.
    boolean lostWrites() {
        return lostWrites;
    }

    private boolean goodAt(int at) throws IOException {
        if (!scanner.batchAt(at) || !fits(at, expectedOffset, lastEpoch)) return false;
        ByteBuffer buffer = scanner.buffer();
        int header = scanner.at(at);
        int epoch = BatchHeader.leaderEpoch(buffer, header);
        boolean jumps = BatchHeader.baseOffset(buffer, header) != expectedOffset || epoch > lastEpoch;
        return !jumps || !contradictedByNext(at, BatchHeader.lastOffset(buffer, header) + 1, epoch);
    }

    /// Whether the batch at `at` continues a log that ended at `offset` in `epoch`.
    private boolean fits(int at, long offset, int epoch) throws IOException {
        scanner.headerAt(at);
        ByteBuffer buffer = scanner.buffer();
        int header = scanner.at(at);
        long baseOffset = BatchHeader.baseOffset(buffer, header);
        int batchEpoch = BatchHeader.leaderEpoch(buffer, header);
        boolean offsetFits = gapsAllowed ? baseOffset >= offset : baseOffset == offset;
        return offsetFits && (batchEpoch >= epoch || batchEpoch == RecordBatch.NO_PARTITION_LEADER_EPOCH);
    }

    /// The CRC does not cover the base offset or the leader epoch. A jump in either is treated as corruption if the
    /// next batch fits the preceding log but does not fit after this batch.
    private boolean contradictedByNext(int at, long nextOffset, int epoch) throws IOException {
        int next = at + scanner.sizeAt(at);
        if (!scanner.batchAt(next)) return false;
        boolean fitsBefore = BatchHeader.baseOffset(scanner.buffer(), scanner.at(next)) > expectedOffset
                && BatchHeader.leaderEpoch(scanner.buffer(), scanner.at(next)) >= lastEpoch;
        return fitsBefore && !fits(next, nextOffset, epoch);
    }

    private void accept(Sink sink) throws IOException {
        scanner.batchAt(position);
        ByteBuffer buffer = scanner.buffer();
        int at = scanner.at(position);
        sink.onBatch(buffer, at, position);
        expectedOffset = BatchHeader.lastOffset(buffer, at) + 1;
        lastEpoch = Math.max(lastEpoch, BatchHeader.leaderEpoch(buffer, at));
        position += scanner.sizeAt(position);
    }

    /// Skips an invalid region if valid batches follow it. Returns false at a torn tail or a lost write.
    private boolean stepOverHole() throws IOException {
        int from = position;
        int next = nextGood(from);
        if (next < 0) return false;
        if (mayBeUnsynced && scanner.hasZeroSector(from, next)) {
            lostWrites = true;
            return false;
        }
        scanner.headerAt(next);
        long nextOffset = BatchHeader.baseOffset(scanner.buffer(), scanner.at(next));
        damage.add(new DamagedRange(segment.baseOffset(), from, next, expectedOffset, nextOffset));
        position = next;
        expectedOffset = nextOffset;
        return true;
    }

    private int nextGood(int from) throws IOException {
        if (scanner.headerAt(from)) {
            int behind = from + scanner.sizeAt(from);
            if (scanner.batchAt(behind) && continuesAt(behind)) return behind;
        }
        int next = scanner.findBatch(from + 1, expectedOffset);
        while (next >= 0 && !continuesAt(next)) next = scanner.findBatch(next + 1, expectedOffset);
        return next;
    }

    private boolean continuesAt(int at) throws IOException {
        scanner.headerAt(at);
        ByteBuffer buffer = scanner.buffer();
        int header = scanner.at(at);
        return BatchHeader.baseOffset(buffer, header) >= expectedOffset
                && BatchHeader.leaderEpoch(buffer, header) >= lastEpoch;
    }
}
