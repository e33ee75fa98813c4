package io.chronik.search.query.ranking;

import io.chronik.search.query.scope.SearchScope;
import io.chronik.search.query.scope.SearchedTopic;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.search.TopDocs;
import org.apache.lucene.search.TopScoreDocCollectorManager;

/// The documents with the best scores. Lucene skips the others where it can.
///
/// @param docs numbered as in the scope
/// @param matches exact if it is at most the `countUpTo` of [#best], and a lower bound otherwise
public record ScoreRanking(List<ScoreDoc> docs, long matches) {
    static final Comparator<ScoreDoc> BEST_FIRST =
            Comparator.<ScoreDoc>comparingDouble(hit -> -hit.score).thenComparingInt(hit -> hit.doc);

    /// @param queries one for each topic of the scope
    public static ScoreRanking best(SearchScope scope, List<Query> queries, int size, int countUpTo)
            throws IOException {
        List<ScoreDoc> docs = new ArrayList<>();
        long matches = 0;
        for (int i = 0; i < queries.size(); i++) {
            SearchedTopic topic = scope.topics().get(i);
            TopDocs best = topic.searcher()
                    .search(queries.get(i), new TopScoreDocCollectorManager(Math.max(1, size), countUpTo));
            for (ScoreDoc hit : best.scoreDocs) docs.add(new ScoreDoc(topic.docBase() + hit.doc, hit.score));
            docs.sort(BEST_FIRST);
            docs.subList(Math.min(size, docs.size()), docs.size()).clear();
            matches += best.totalHits.value();
        }
        return new ScoreRanking(docs, matches);
    }
}
