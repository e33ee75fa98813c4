package io.chronik.log.segment;

/// The offsets [fromOffset, toOffset) can no longer be read, because the bytes [fromPosition, toPosition) of one
/// segment are corrupt or missing. The log is not truncated there: the records after the range are still served.
public record DamagedRange(long segmentBaseOffset, int fromPosition, int toPosition, long fromOffset, long toOffset) {
    public DamagedRange {
        if (toOffset < fromOffset) throw new IllegalArgumentException("ends before it begins: " + fromOffset);
    }

    boolean contains(long offset) {
        return offset >= fromOffset && offset < toOffset;
    }
}
