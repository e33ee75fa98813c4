package io.chronik.log.segment;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/// An LRU cache of the indexes of sealed segments, with one size limit for a whole data directory. Half of it is for
/// their [IndexOutline]s, which therefore stay far longer. Thread-safe.
public final class IndexCache {
    private final Lru<SegmentIndex> indexes;
    private final Lru<IndexOutline> outlines;

    public IndexCache(long limitBytes) {
        this.indexes = new Lru<>(limitBytes / 2, SegmentIndex::sizeBytes);
        this.outlines = new Lru<>(limitBytes / 2, IndexOutline::sizeBytes);
    }

    Lru<SegmentIndex> indexes() {
        return indexes;
    }

    Lru<IndexOutline> outlines() {
        return outlines;
    }

    static final class Lru<T> {
        /// The objects of an entry, without their arrays.
        private static final int ENTRY_BYTES = 400;

        /// The size when it was added: an index grows if its segment becomes active again.
        private record Sized<T>(T value, long bytes) {}

        private final long limitBytes;
        private final ToLongFunction<T> size;
        private final Map<Segment, Sized<T>> entries = new LinkedHashMap<>(16, 0.75f, true);
        private long sizeBytes;

        private Lru(long limitBytes, ToLongFunction<T> size) {
            this.limitBytes = limitBytes;
            this.size = size;
        }

        synchronized Optional<T> find(Segment segment) {
            return Optional.ofNullable(entries.get(segment)).map(Sized::value);
        }

        /// The newest entry stays even if it exceeds the limit.
        synchronized void put(Segment segment, T value) {
            remove(segment);
            Sized<T> added = new Sized<>(value, ENTRY_BYTES + size.applyAsLong(value));
            entries.put(segment, added);
            sizeBytes += added.bytes;
            while (sizeBytes > limitBytes && entries.size() > 1)
                remove(entries.keySet().iterator().next());
        }

        synchronized void remove(Segment segment) {
            Sized<T> removed = entries.remove(segment);
            if (removed != null) sizeBytes -= removed.bytes;
        }
    }
}
