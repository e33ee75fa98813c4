package io.chronik.search.mapping;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.FilterDirectoryReader;
import org.apache.lucene.index.FilterLeafReader;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.FixedBitSet;
import org.jspecify.annotations.Nullable;

/// Hides the markers of [LastRecordOfKey] as if they were deleted. `FilterDirectoryReader.unwrap` shows them again.
/// Lucene's soft deletes would do the same, but its writer would then drop the markers, or the erasure rewrite
/// their segments for ever.
public final class WithoutMarkers extends FilterDirectoryReader {
    public WithoutMarkers(DirectoryReader reader) throws IOException {
        this(reader, Map.of());
    }

    /// @param known the segments of the previous reader, which a refresh need not examine again
    private WithoutMarkers(DirectoryReader reader, Map<LeafReader, LeafReader> known) throws IOException {
        super(reader, new SubReaderWrapper() {
            @Override
            public LeafReader wrap(LeafReader segment) {
                if (segment.getFieldInfos().fieldInfo(LastRecordOfKey.MARKER) == null) return segment;
                return new Segment(
                        segment, known.get(segment) instanceof Segment same ? same.visible : visible(segment));
            }
        });
    }

    private static FixedBitSet visible(LeafReader segment) {
        var visible = new FixedBitSet(segment.maxDoc());
        visible.set(0, segment.maxDoc());
        Bits live = segment.getLiveDocs();
        if (live != null) live.applyMask(visible, 0);
        try {
            DocIdSetIterator markers = DocValues.getNumeric(segment, LastRecordOfKey.MARKER);
            while (markers.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) visible.clear(markers.docID());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return visible;
    }

    @Override
    protected DirectoryReader doWrapDirectoryReader(DirectoryReader refreshed) throws IOException {
        Map<LeafReader, LeafReader> known = new HashMap<>();
        for (LeafReaderContext leaf : leaves()) known.put(FilterLeafReader.unwrap(leaf.reader()), leaf.reader());
        var next = new WithoutMarkers(refreshed, known);
        // The new reader keeps the map, and must not keep old segments.
        known.clear();
        return next;
    }

    @Override
    public @Nullable CacheHelper getReaderCacheHelper() {
        return null;
    }

    private static final class Segment extends FilterLeafReader {
        private final FixedBitSet visible;
        private final int count;

        Segment(LeafReader segment, FixedBitSet visible) {
            super(segment);
            this.visible = visible;
            count = visible.cardinality();
        }

        @Override
        public Bits getLiveDocs() {
            return visible;
        }

        @Override
        public int numDocs() {
            return count;
        }

        @Override
        public CacheHelper getCoreCacheHelper() {
            return in.getCoreCacheHelper();
        }

        @Override
        public @Nullable CacheHelper getReaderCacheHelper() {
            return null;
        }
    }
}
