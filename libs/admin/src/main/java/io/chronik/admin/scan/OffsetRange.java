package io.chronik.admin.scan;

/// The offsets [start, end) of a partition.
public record OffsetRange(int partition, long start, long end) {
    public boolean isEmpty() {
        return start >= end;
    }

    /// The part at and after `offset`.
    public OffsetRange from(long offset) {
        return new OffsetRange(partition, Math.max(start, Math.min(offset, end)), end);
    }

    /// The part before `offset`.
    public OffsetRange before(long offset) {
        return new OffsetRange(partition, start, Math.min(end, Math.max(offset, start)));
    }
}
