package io.chronik.search.query.scope;

import java.io.IOException;
import java.util.Collection;
import java.util.List;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.search.CollectorManager;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.SimpleCollector;
import org.apache.lucene.util.FixedBitSet;

/// Finds all documents that match, without scores.
public final class MatchedDocs {
    private MatchedDocs() {}

    /// @param queries one for each topic of the scope
    /// @return a bit for each document of the scope
    public static FixedBitSet of(SearchScope scope, List<Query> queries) throws IOException {
        FixedBitSet matches = new FixedBitSet(scope.reader().maxDoc());
        for (int i = 0; i < queries.size(); i++) {
            SearchedTopic topic = scope.topics().get(i);
            // The searcher has no executor, so one thread sets the bits.
            topic.searcher().search(queries.get(i), new CollectorManager<Marker, FixedBitSet>() {
                @Override
                public Marker newCollector() {
                    return new Marker(matches, topic.docBase());
                }

                @Override
                public FixedBitSet reduce(Collection<Marker> collectors) {
                    return matches;
                }
            });
        }
        return matches;
    }

    private static final class Marker extends SimpleCollector {
        private final FixedBitSet matches;
        private final int topicBase;
        private int base;

        Marker(FixedBitSet matches, int topicBase) {
            this.matches = matches;
            this.topicBase = topicBase;
        }

        @Override
        protected void doSetNextReader(LeafReaderContext segment) {
            base = topicBase + segment.docBase;
        }

        @Override
        public void collect(int doc) {
            matches.set(base + doc);
        }

        @Override
        public void collectRange(int start, int end) {
            matches.set(base + start, base + end);
        }

        @Override
        public ScoreMode scoreMode() {
            return ScoreMode.COMPLETE_NO_SCORES;
        }
    }
}
