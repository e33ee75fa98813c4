package io.chronik.search.query.ranking;

import io.chronik.search.query.request.SearchDeadline;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.IntStream;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.Scorer;
import org.apache.lucene.util.FixedBitSet;
import org.jspecify.annotations.Nullable;

/// Finds the first documents of one segment in a sort order. It visits the most promising windows of documents first,
/// and skips those that the skip index of the first key rules out. So "newest first" reads one window, where a scan in
/// the order of the index would find every document better than the one before.
///
/// A row has the code of each key, then the document, then the bits of its score.
final class SegmentSort {
    static final int WINDOW_DOCS = 4_096;

    private final List<SortKey.InSegment> keys;
    private final int size;
    private final long @Nullable [] after;
    private final PriorityQueue<long[]> best = new PriorityQueue<>((left, right) -> Arrays.compare(right, left));
    private long[] limit;

    /// @param after only rows with greater codes are results
    /// @param limit only rows with smaller codes are results
    SegmentSort(List<SortKey.InSegment> keys, int size, long @Nullable [] after, long @Nullable [] limit) {
        this.keys = keys;
        this.size = size;
        this.after = after;
        this.limit = new long[keys.size() + 2];
        if (limit == null) Arrays.fill(this.limit, Long.MAX_VALUE);
        else System.arraycopy(limit, 0, this.limit, 0, limit.length);
    }

    /// The rows, in no particular order.
    Collection<long[]> rows() {
        return best;
    }

    void visitByWindow(LeafReaderContext segment, FixedBitSet matches, SearchDeadline deadline) throws IOException {
        int maxDoc = segment.reader().maxDoc();
        long[] lowest = new long[Math.ceilDiv(maxDoc, WINDOW_DOCS)];
        long[] highest = new long[lowest.length];
        Arrays.fill(lowest, Long.MIN_VALUE);
        Arrays.fill(highest, Long.MAX_VALUE);
        keys.getFirst().bound(lowest, highest);
        List<Integer> windows = IntStream.range(0, lowest.length)
                .filter(window -> after == null || highest[window] >= after[0])
                .boxed()
                .sorted(Comparator.comparingLong(window -> lowest[window]))
                .toList();
        long[] row = new long[limit.length];
        for (int window : windows) {
            Arrays.fill(row, Long.MIN_VALUE);
            row[0] = lowest[window];
            row[keys.size()] = (long) window * WINDOW_DOCS;
            if (Arrays.compare(row, limit) >= 0) return;
            int end = segment.docBase + (int) Math.min(maxDoc, (window + 1L) * WINDOW_DOCS);
            int doc = matches.nextSetBit(segment.docBase + window * WINDOW_DOCS, end);
            if (doc >= end) continue;
            deadline.check();
            SortKey.Codes[] codes = codes();
            for (; doc < end; doc++) {
                if (matches.get(doc)) offer(codes, doc - segment.docBase, 0, row);
            }
        }
    }

    /// Scores can be computed only in the order of the index.
    void visitWithScores(LeafReaderContext segment, FixedBitSet matches, Scorer scorer, SearchDeadline deadline)
            throws IOException {
        SortKey.Codes[] codes = codes();
        long[] row = new long[limit.length];
        DocIdSetIterator docs = scorer.iterator();
        int visited = 0;
        for (int doc = docs.nextDoc(); doc != DocIdSetIterator.NO_MORE_DOCS; doc = docs.nextDoc()) {
            if (visited++ % WINDOW_DOCS == 0) deadline.check();
            // The scorer also finds deleted documents.
            if (matches.get(segment.docBase + doc)) offer(codes, doc, scorer.score(), row);
        }
    }

    private SortKey.Codes[] codes() throws IOException {
        SortKey.Codes[] codes = new SortKey.Codes[keys.size()];
        for (int i = 0; i < codes.length; i++) codes[i] = keys.get(i).codes();
        return codes;
    }

    private void offer(SortKey.Codes[] codes, int doc, float score, long[] row) throws IOException {
        int count = codes.length;
        row[0] = codes[0].of(doc, score);
        if (row[0] > limit[0]) return;
        for (int i = 1; i < count; i++) row[i] = codes[i].of(doc, score);
        row[count] = doc;
        row[count + 1] = Float.floatToIntBits(score);
        if (Arrays.compare(row, limit) >= 0) return;
        if (after != null && Arrays.compare(row, 0, count, after, 0, count) <= 0) return;
        best.add(row.clone());
        if (best.size() > size) best.remove();
        if (best.size() == size) limit = best.element();
    }
}
