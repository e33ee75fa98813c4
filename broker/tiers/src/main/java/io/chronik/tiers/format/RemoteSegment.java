package io.chronik.tiers.format;

import io.chronik.log.segment.SegmentInfo;
import io.chronik.metadata.tier.ObjectAddress;

/// A segment object, as its manifest describes it. The object has `dataBytes` of batches and then `indexBytes` of
/// [BlockIndex].
///
/// @param baseOffset the segment covers the offsets from here. Its first batch starts later after compaction, and
///     earlier if the log started inside that batch.
/// @param maxTimestamp -1 if no record has a timestamp
/// @param newestMs for retention. Records without a timestamp have the time of the upload.
/// @param abortedFrom the lowest first offset of the transactions whose abort marker is in this segment, or [#NONE]
/// @param openFrom the first offset of the oldest transaction that is open at `endOffset`, or [#NONE]
public record RemoteSegment(
        Location location,
        long baseOffset,
        int leaderEpoch,
        long generation,
        long id,
        long endOffset,
        int dataBytes,
        int indexBytes,
        long maxTimestamp,
        long newestMs,
        long abortedFrom,
        long openFrom)
        implements SegmentInfo {

    /// An offset above every offset.
    public static final long NONE = Long.MAX_VALUE;

    /// A segment has no more data than this, unless it has only one batch.
    public static final int MAX_BYTES = 128 << 20;

    public RemoteSegment {
        if (baseOffset < 0 || endOffset <= baseOffset || leaderEpoch < 0 || generation < 0) {
            throw new IllegalArgumentException("a segment has impossible offsets or an impossible key");
        }
        if (dataBytes <= 0 || indexBytes <= 0) throw new IllegalArgumentException("a segment is empty");
    }

    public String key() {
        return new ObjectKey(location.directory(), baseOffset, leaderEpoch, generation, id, ObjectKey.Kind.SEGMENT)
                .toString();
    }

    public ObjectAddress address() {
        return new ObjectAddress(location.url(), key());
    }

    public long objectBytes() {
        return (long) dataBytes + indexBytes;
    }

    @Override
    public long nextOffset() {
        return endOffset;
    }

    @Override
    public int sizeBytes() {
        return dataBytes;
    }
}
