package io.chronik.log.segment;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.file.SegmentFile;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/// One file of a log, `<base offset>.log`, and what is known about its content. Only the active segment grows, and
/// only on the log's lane. A sealed segment never changes. Other threads reach a segment through a published
/// `LogState`, which has its own copy of the active segment's end.
public final class Segment implements SegmentInfo {
    /// An index with this many entries gets no further ones for gaps.
    private static final int MAX_GAP_ENTRIES = 1 << 17;

    private final long baseOffset;
    private final SegmentFile file;
    private final long createdMs;

    private int sizeBytes;
    private long nextOffset;
    private long firstTimestamp = RecordBatch.NO_TIMESTAMP;
    private long maxTimestamp = RecordBatch.NO_TIMESTAMP;

    /// The last offset of the first batch that has `maxTimestamp`.
    private long maxTimestampOffset;

    /// An upper bound on when the newest batch without a timestamp was appended, or -1 if there is no such batch.
    private long untimedMs = -1;

    /// The last append since the log was opened.
    private long writtenMs;

    private int bytesSinceIndexed;

    /// The index of an active segment. Null once the segment is sealed; [SegmentIndexes] then finds it.
    private volatile @Nullable SegmentIndex index;

    private volatile SegmentIndex.@Nullable Seal indexSeal;

    /// Whether the directory entry survives a crash.
    private volatile boolean nameDurable;

    private volatile boolean deleted;

    private volatile boolean outdated;
    /// The segment that a swap has put in this one's place, if it has the same index.
    private volatile @Nullable Segment successor;

    /// The position of the last batch, or -1 if it is indexed or unknown.
    private int unindexedPosition = -1;

    /// What a checkpoint stores about a segment, up to some batch boundary.
    public record Metadata(
            long baseOffset,
            int sizeBytes,
            long nextOffset,
            long createdMs,
            long firstTimestamp,
            long maxTimestamp,
            long maxTimestampOffset,
            long untimedMs,
            SegmentIndex.Seal index) {}

    /// An empty segment.
    public Segment(long baseOffset, SegmentFile file, long createdMs) {
        this.baseOffset = baseOffset;
        this.file = file;
        this.createdMs = createdMs;
        this.nextOffset = baseOffset;
        this.maxTimestampOffset = baseOffset;
    }

    /// An existing segment, as far as `metadata` describes it.
    public static Segment of(Metadata metadata, SegmentFile file) {
        Segment segment = new Segment(metadata.baseOffset, file, metadata.createdMs);
        segment.sizeBytes = metadata.sizeBytes;
        segment.nextOffset = metadata.nextOffset;
        segment.firstTimestamp = metadata.firstTimestamp;
        segment.maxTimestamp = metadata.maxTimestamp;
        segment.maxTimestampOffset = metadata.maxTimestampOffset;
        segment.untimedMs = metadata.untimedMs;
        segment.indexSeal = metadata.index;
        segment.nameDurable = !segment.isEmpty();

        return segment;
    }

    public long baseOffset() {
        return baseOffset;
    }

    public SegmentFile file() {
        return file;
    }

    @Override
    public int sizeBytes() {
        return sizeBytes;
    }

    public boolean isEmpty() {
        return sizeBytes == 0;
    }

    @Override
    public long nextOffset() {
        return nextOffset;
    }

    public long maxTimestamp() {
        return maxTimestamp;
    }

    public long maxTimestampOffset() {
        return maxTimestampOffset;
    }

    @Override
    public long newestMs() {
        return Math.max(maxTimestamp, untimedMs);
    }

    @Override
    public long appendedMs() {
        return Math.max(createdMs, writtenMs);
    }

    public long untimedMs() {
        return untimedMs;
    }

    /// Batches without a timestamp were appended at `timeMs` or before.
    public void onUntimed(long timeMs) {
        untimedMs = Math.max(untimedMs, timeMs);
    }

    /// The time from which the segment's age is measured: its first batch's timestamp, or else its creation time.
    public long bornMs() {
        return firstTimestamp >= 0 ? firstTimestamp : createdMs;
    }

    public long createdMs() {
        return createdMs;
    }

    boolean bornByTimestamp() {
        return firstTimestamp >= 0;
    }

    public @Nullable SegmentIndex index() {
        return index;
    }

    public SegmentIndex.@Nullable Seal indexSeal() {
        return indexSeal;
    }

    /// False only if the segment is known to contain no abort marker. Any thread.
    public boolean hasAborted() {
        SegmentIndex.Seal seal = indexSeal;
        return seal == null || seal.abortedEntries() > 0;
    }

    /// Makes the segment active. `known` is the index of its current content.
    public void open(SegmentIndex known) {
        index = known;
        indexSeal = null;
    }

    public boolean isOpen() {
        return index != null;
    }

    /// Updates the size, timestamps and index for the batch at `at` of `buffer`, which is at `position` in the
    /// file.
    public void onAppended(ByteBuffer buffer, int at, int position, int indexIntervalBytes) {
        long lastOffset = BatchHeader.lastOffset(buffer, at);
        long timestamp = BatchHeader.maxTimestamp(buffer, at);
        if (position == 0) firstTimestamp = timestamp;

        SegmentIndex growing = index;
        // Next to a gap, a changed base offset could still ascend. The index pins the batches on both sides.
        boolean pins = growing != null
                && BatchHeader.baseOffset(buffer, at) > nextOffset
                && growing.offsets().count() < MAX_GAP_ENTRIES;
        if (pins) indexLastBatch();
        if (timestamp > maxTimestamp) {
            maxTimestamp = timestamp;
            maxTimestampOffset = lastOffset;
        }
        unindexedPosition = position;
        if (growing != null && (pins || bytesSinceIndexed > indexIntervalBytes)) {
            unindexedPosition = -1;
            growing.offsets().append(lastOffset, position);
            growing.times().append(maxTimestamp, maxTimestampOffset);
            bytesSinceIndexed = 0;
        }
        if (growing != null) {
            EndMarker.Written marker = EndMarker.read(buffer, at);
            if (marker != null) growing.aborted().append(marker);
        }
        int size = (int) BatchHeader.sizeBytes(buffer, at);
        bytesSinceIndexed += size;
        sizeBytes = position + size;
        nextOffset = lastOffset + 1;
    }

    private void indexLastBatch() {
        SegmentIndex growing = index;
        if (growing == null || unindexedPosition < 0) return;
        growing.offsets().append(nextOffset - 1, unindexedPosition);
        growing.times().append(maxTimestamp, maxTimestampOffset);
    }

    /// An active segment over the same file, which ends before the batch at `cursor` and expects that one next. The
    /// batch must be the first, or be in `known`, this segment's index.
    public Segment before(BatchCursor cursor, SegmentIndex known) {
        Segment prefix = new Segment(baseOffset, file, createdMs);
        prefix.untimedMs = untimedMs;
        prefix.nameDurable = true;
        prefix.open(new SegmentIndex(baseOffset));
        if (cursor.position() == 0) return prefix;
        TimeIndex times = known.times().below(cursor.nextOffset());
        prefix.open(new SegmentIndex(
                known.offsets().below(cursor.position()), times, known.aborted().below(cursor.baseOffset())));
        prefix.skipTo(cursor.position(), cursor.baseOffset());
        prefix.firstTimestamp = firstTimestamp;
        prefix.maxTimestamp = times.lastTimestamp();
        prefix.maxTimestampOffset = times.floorOffset(prefix.maxTimestamp);
        return prefix;
    }

    /// Like [#onAppended], for a batch that has just been written at the end of the file.
    public void onWritten(ByteBuffer buffer, int at, int indexIntervalBytes, long nowMs) {
        long offset = BatchHeader.baseOffset(buffer, at);
        file.addRecent((int) (offset - baseOffset), sizeBytes, offset > nextOffset);
        onAppended(buffer, at, sizeBytes, indexIntervalBytes);
        if (BatchHeader.maxTimestamp(buffer, at) < 0) onUntimed(nowMs);
        writtenMs = nowMs;
    }

    /// Ends appends, and returns the complete index for the caller to write and cache.
    public SegmentIndex seal() {
        SegmentIndex complete = index;
        if (complete == null) throw new IllegalStateException("sealed twice: " + baseOffset);
        if (maxTimestamp >= 0) complete.times().append(maxTimestamp, maxTimestampOffset);
        indexSeal = complete.seal();
        index = null;
        return complete;
    }

    /// The index files of this sealed segment were rebuilt and now match `seal`. Any thread.
    void onIndexRebuilt(SegmentIndex.Seal seal) {
        if (!isOpen()) indexSeal = seal;
    }

    /// Extends the segment over damaged bytes at its end, up to `position`. The index pins the batches on both sides,
    /// as at a gap.
    public void skipTo(int position, long offset) {
        indexLastBatch();
        bytesSinceIndexed = Integer.MAX_VALUE;
        sizeBytes = position;
        nextOffset = offset;
        unindexedPosition = -1;
    }

    public Metadata metadata() {
        SegmentIndex growing = index;
        SegmentIndex.Seal seal = growing == null ? indexSeal : growing.seal();
        if (seal == null) throw new IllegalStateException("no index: " + baseOffset);
        return new Metadata(
                baseOffset,
                sizeBytes,
                nextOffset,
                createdMs,
                firstTimestamp,
                maxTimestamp,
                maxTimestampOffset,
                untimedMs,
                seal);
    }

    /// Whether the log has changed or closed the file, so that this object no longer describes it.
    public boolean isOutdated() {
        return outdated || deleted;
    }

    public void onOutdated() {
        outdated = true;
    }

    public boolean isNameDurable() {
        return nameDurable;
    }

    public void onNameDurable() {
        nameDurable = true;
    }

    public boolean isDeleted() {
        return deleted;
    }

    public void onDeleted() {
        deleted = true;
    }

    /// Call it before [#onDeleted]. `next` has the same base offset.
    public void onReplacedBy(Segment next) {
        if (Objects.equals(indexSeal, next.indexSeal)) successor = next;
    }

    /// Whether the log still has a segment with this one's index. Any thread.
    public boolean isIndexNeeded() {
        if (!deleted) return true;
        Segment next = successor;
        return next != null && next.isIndexNeeded();
    }
}
