package io.chronik.search.query.clause;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.Explanation;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.QueryVisitor;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.Scorer;
import org.apache.lucene.search.ScorerSupplier;
import org.apache.lucene.search.Weight;
import org.jspecify.annotations.Nullable;

/// Matches the results of an earlier search, with their scores. Valid only for the reader that produced them.
public final class ScoredDocsQuery extends Query {
    private final int[] docs;
    private final float[] scores;

    /// @param docBase is subtracted from the numbers of the hits; those of other readers never match
    public ScoredDocsQuery(List<ScoreDoc> hits, int docBase) {
        List<ScoreDoc> sorted =
                hits.stream().sorted(Comparator.comparingInt(hit -> hit.doc)).toList();
        docs = new int[sorted.size()];
        scores = new float[sorted.size()];
        for (int i = 0; i < docs.length; i++) {
            docs[i] = sorted.get(i).doc - docBase;
            scores[i] = sorted.get(i).score;
        }
    }

    @Override
    public Weight createWeight(IndexSearcher searcher, ScoreMode mode, float boost) {
        return new Weight(this) {
            @Override
            public @Nullable ScorerSupplier scorerSupplier(LeafReaderContext segment) {
                int start = ceiling(segment.docBase);
                int end = ceiling(segment.docBase + segment.reader().maxDoc());
                return start == end ? null : new DefaultScorerSupplier(new Slice(start, end, segment.docBase, boost));
            }

            @Override
            public Explanation explain(LeafReaderContext segment, int doc) {
                int index = Arrays.binarySearch(docs, segment.docBase + doc);
                return index < 0
                        ? Explanation.noMatch("no result")
                        : Explanation.match(scores[index] * boost, "result");
            }

            @Override
            public boolean isCacheable(LeafReaderContext segment) {
                return false;
            }
        };
    }

    private int ceiling(int doc) {
        int index = Arrays.binarySearch(docs, doc);
        return index < 0 ? -index - 1 : index;
    }

    @Override
    public void visit(QueryVisitor visitor) {
        visitor.visitLeaf(this);
    }

    @Override
    public String toString(String field) {
        return docs.length + " scored documents";
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ScoredDocsQuery that
                && Arrays.equals(docs, that.docs)
                && Arrays.equals(scores, that.scores);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(docs);
    }

    /// The results in one segment.
    private final class Slice extends Scorer {
        private final int start;
        private final int end;
        private final int docBase;
        private final float boost;
        private float maxScore;
        private int index;
        private int doc = -1;

        Slice(int start, int end, int docBase, float boost) {
            this.start = start;
            this.end = end;
            this.docBase = docBase;
            this.boost = boost;
            for (int i = start; i < end; i++) maxScore = Math.max(maxScore, scores[i] * boost);
        }

        @Override
        public int docID() {
            return doc;
        }

        @Override
        public float score() {
            return scores[index] * boost;
        }

        @Override
        public float getMaxScore(int upTo) {
            return maxScore;
        }

        @Override
        public DocIdSetIterator iterator() {
            return new DocIdSetIterator() {
                @Override
                public int docID() {
                    return doc;
                }

                @Override
                public int nextDoc() {
                    return advance(doc + 1);
                }

                @Override
                public int advance(int target) {
                    index = ceiling((int) Math.min(NO_MORE_DOCS, (long) docBase + target));
                    doc = index < end ? docs[index] - docBase : NO_MORE_DOCS;
                    return doc;
                }

                @Override
                public long cost() {
                    return (long) end - start;
                }
            };
        }
    }
}
