package io.chronik.search.mapping;

import java.io.IOException;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.ReaderUtil;
import org.apache.lucene.search.AcceptDocs;
import org.apache.lucene.search.KnnFloatVectorQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TopDocs;
import org.apache.lucene.search.knn.KnnCollectorManager;
import org.jspecify.annotations.Nullable;

/// Lucene's search of the HNSW graph, except in an index that is small enough to compare every vector. The graph
/// misses neighbours among vectors that have no structure or many duplicates.
final class NearestQuery extends KnnFloatVectorQuery {
    /// Comparing this many numbers takes about ten milliseconds.
    private static final long MAX_EXACT_NUMBERS = 1 << 24;

    /// Shorter vectors are no faster to compare.
    private static final int MIN_COST = 64;

    NearestQuery(String field, float[] target, int candidates, @Nullable Query filter) {
        super(field, target, candidates, filter);
    }

    @Override
    protected TopDocs approximateSearch(
            LeafReaderContext leaf, AcceptDocs accepted, int visitedLimit, KnnCollectorManager collectors)
            throws IOException {
        long documents = ReaderUtil.getTopLevelContext(leaf).reader().maxDoc();
        return documents * Math.max(MIN_COST, target.length) <= MAX_EXACT_NUMBERS
                ? exactSearch(leaf, accepted.iterator(), null)
                : super.approximateSearch(leaf, accepted, visitedLimit, collectors);
    }
}
