package io.chronik.log.segment;

/// The offsets [fromOffset, toOffset) cannot be read, because the bytes [fromPosition, toPosition) of one segment
/// are wrong or missing. The log is not truncated there: the records after the range are still served.
///
/// @param unseen producer state, leader epochs or the transaction index may have been built without these batches
public record DamagedRange(
        long segmentBaseOffset,
        int fromPosition,
        int toPosition,
        long fromOffset,
        long toOffset,
        boolean unseen,
        Cause cause) {
    /// Checkpoints store the position in this list.
    public enum Cause {
        /// The bytes failed verification.
        CORRUPT,
        /// The bytes are valid, but were compacted differently from those that a repair needs next to them.
        MISMATCHED,
        /// The bytes look valid, but the other replicas agree on different ones.
        OUTVOTED
    }

    public DamagedRange {
        if (toOffset < fromOffset) throw new IllegalArgumentException("ends before it begins: " + fromOffset);
    }

    /// Corrupt bytes that were never read.
    public DamagedRange(long segmentBaseOffset, int fromPosition, int toPosition, long fromOffset, long toOffset) {
        this(segmentBaseOffset, fromPosition, toPosition, fromOffset, toOffset, true, Cause.CORRUPT);
    }

    public boolean contains(long offset) {
        return offset >= fromOffset && offset < toOffset;
    }

    public DamagedRange withUnseen(boolean isUnseen) {
        return new DamagedRange(segmentBaseOffset, fromPosition, toPosition, fromOffset, toOffset, isUnseen, cause);
    }

    DamagedRange below(long endOffset) {
        return new DamagedRange(
                segmentBaseOffset, fromPosition, toPosition, fromOffset, Math.min(toOffset, endOffset), unseen, cause);
    }

    boolean overlaps(DamagedRange other) {
        return fromOffset < other.toOffset && other.fromOffset < toOffset;
    }

    boolean touches(DamagedRange other) {
        return segmentBaseOffset == other.segmentBaseOffset
                && fromPosition <= other.toPosition
                && other.fromPosition <= toPosition;
    }

    DamagedRange union(DamagedRange other) {
        return new DamagedRange(
                segmentBaseOffset,
                Math.min(fromPosition, other.fromPosition),
                Math.max(toPosition, other.toPosition),
                Math.min(fromOffset, other.fromOffset),
                Math.max(toOffset, other.toOffset),
                unseen || other.unseen,
                cause.compareTo(other.cause) > 0 ? cause : other.cause);
    }
}
