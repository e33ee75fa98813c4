package io.chronik.log.segment;

import io.chronik.base.BoundedCache;
import java.util.Optional;

/// An LRU cache of the indexes of sealed segments, with one size limit for a whole data directory. Half of it is for
/// their [IndexOutline]s, which therefore stay far longer. Thread-safe.
public final class IndexCache {
    /// The objects of an entry, without their arrays.
    private static final long ENTRY_BYTES = 400;

    private final BoundedCache<Segment, SegmentIndex> indexes;
    private final BoundedCache<Segment, IndexOutline> outlines;

    public IndexCache(long limitBytes) {
        this.indexes = new BoundedCache<>(limitBytes / 2);
        this.outlines = new BoundedCache<>(limitBytes / 2);
    }

    Optional<SegmentIndex> index(Segment segment) {
        return Optional.ofNullable(indexes.get(segment));
    }

    Optional<IndexOutline> outline(Segment segment) {
        return Optional.ofNullable(outlines.get(segment));
    }

    void put(Segment segment, SegmentIndex index) {
        indexes.put(segment, index, ENTRY_BYTES + index.sizeBytes());
    }

    void put(Segment segment, IndexOutline outline) {
        outlines.put(segment, outline, ENTRY_BYTES + outline.sizeBytes());
    }

    void remove(Segment segment) {
        indexes.remove(segment);
        outlines.remove(segment);
    }
}
