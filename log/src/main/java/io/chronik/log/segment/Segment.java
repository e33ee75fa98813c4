package io.chronik.log.segment;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.EndMarker;
import io.chronik.log.file.SegmentFile;
import java.nio.ByteBuffer;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/// One file of a log, `<base offset>.log`, and what is known about its content. Only the last segment of a log
/// grows, and only by the log's owner; a sealed one never changes. Other threads see it through a published
/// [LogState], which carries the end of the last segment itself.
public final class Segment implements SegmentInfo {
    private final long baseOffset;
    private final SegmentFile file;
    private final long createdMs;

    private int sizeBytes;
    private long nextOffset;
    private long firstTimestamp = RecordBatch.NO_TIMESTAMP;
    private long maxTimestamp = RecordBatch.NO_TIMESTAMP;

    /// Last offset of the first batch that reached maxTimestamp.
    private long maxTimestampOffset;

    /// When its newest batch without a timestamp was appended, or a later time; -1 when it has none.
    private long untimedMs = -1;

    private int bytesSinceIndexed;

    /// In memory while the segment grows; afterwards [IndexCache] finds it.
    private volatile @Nullable SegmentIndex index;

    private volatile SegmentIndex.@Nullable Seal indexSeal;

    /// Whether the directory entry survives a crash.
    private volatile boolean nameDurable;

    private volatile boolean deleted;

    /// So many bytes were synced in the file itself.
    private volatile int fileSyncedTo;

    /// So many bytes were taken from a checkpoint unseen: reads verify them once.
    private int believedBytes;

    private @Nullable VerifiedParts verified;

    /// What a checkpoint tells about a segment up to some batch boundary.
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

    /// An empty one.
    public Segment(long baseOffset, SegmentFile file, long createdMs) {
        this.baseOffset = baseOffset;
        this.file = file;
        this.createdMs = createdMs;
        this.nextOffset = baseOffset;
        this.maxTimestampOffset = baseOffset;
    }

    /// One that was there before, as far as `facts` go.
    public static Segment of(Metadata facts, SegmentFile file) {
        Segment segment = new Segment(facts.baseOffset, file, facts.createdMs);
        segment.sizeBytes = facts.sizeBytes;
        segment.nextOffset = facts.nextOffset;
        segment.firstTimestamp = facts.firstTimestamp;
        segment.maxTimestamp = facts.maxTimestamp;
        segment.maxTimestampOffset = facts.maxTimestampOffset;
        segment.untimedMs = facts.untimedMs;
        segment.indexSeal = facts.index;
        segment.nameDurable = true;
        segment.fileSyncedTo = facts.sizeBytes;
        segment.believedBytes = facts.sizeBytes;
        segment.verified = new VerifiedParts();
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

    public long untimedMs() {
        return untimedMs;
    }

    /// Batches without a timestamp were appended at `timeMs` or before.
    public void onUntimed(long timeMs) {
        untimedMs = Math.max(untimedMs, timeMs);
    }

    /// When its age began: the timestamp of its first batch, or its creation when that has none.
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

    /// Whether a transaction was aborted in it. Any thread.
    public boolean hasAborted() {
        SegmentIndex.Seal seal = indexSeal;
        return seal == null || seal.abortedEntries() > 0;
    }

    /// Makes it grow: `known` are the entries of what it holds already.
    public void open(SegmentIndex known) {
        index = known;
        indexSeal = null;
    }

    public boolean isOpen() {
        return index != null;
    }

    /// Counts the batch at `at` of `buffer`, which is at `position` of the file now.
    public void onAppended(ByteBuffer buffer, int at, int position, int indexIntervalBytes) {
        long lastOffset = BatchHeader.lastOffset(buffer, at);
        long timestamp = BatchHeader.maxTimestamp(buffer, at);
        if (position == 0) firstTimestamp = timestamp;
        if (timestamp > maxTimestamp) {
            maxTimestamp = timestamp;
            maxTimestampOffset = lastOffset;
        }
        SegmentIndex growing = index;
        if (growing != null && bytesSinceIndexed > indexIntervalBytes) {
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

    /// The same for one that was written behind the last.
    public void onWritten(ByteBuffer buffer, int at, int indexIntervalBytes, long nowMs) {
        file.addRecent((int) (BatchHeader.baseOffset(buffer, at) - baseOffset), sizeBytes);
        onAppended(buffer, at, sizeBytes, indexIntervalBytes);
        if (BatchHeader.maxTimestamp(buffer, at) < 0) onUntimed(nowMs);
    }

    /// No more appends. Returns the complete index, for its files and the cache.
    public SegmentIndex seal() {
        SegmentIndex complete = index;
        if (complete == null) throw new IllegalStateException("sealed twice: " + baseOffset);
        if (maxTimestamp >= 0) complete.times().append(maxTimestamp, maxTimestampOffset);
        indexSeal = complete.seal();
        index = null;
        return complete;
    }

    /// The files of a sealed segment's index hold this now. Any thread.
    void onIndexRebuilt(SegmentIndex.Seal seal) {
        if (!isOpen()) indexSeal = seal;
    }

    /// Bytes that are not batches, up to `position`: damage at the end of a segment that is sealed next.
    public void skipTo(int position, long offset) {
        sizeBytes = position;
        nextOffset = offset;
    }

    public Metadata facts() {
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

    /// Whether [from, to) has bytes that nobody in this process has looked at.
    public boolean isUnverified(int from, int to) {
        VerifiedParts parts = verified;
        return parts != null && from < believedBytes && !parts.covers(from, Math.min(to, believedBytes));
    }

    public void onVerified(int from, int to) {
        VerifiedParts parts = verified;
        if (parts != null) parts.add(from, to, believedBytes);
    }

    public boolean isNameDurable() {
        return nameDurable;
    }

    public void onNameDurable() {
        nameDurable = true;
    }

    /// Any thread that has synced the file.
    public void onFileSynced(int to) {
        fileSyncedTo = to;
    }

    public int fileSyncedTo() {
        return fileSyncedTo;
    }

    public boolean isDeleted() {
        return deleted;
    }

    public void onDeleted() {
        deleted = true;
    }
}
