package io.chronik.search.query.ranking;

import java.util.List;
import org.apache.lucene.search.Query;

/// What a search matches, and how it scores the matches. Each list has one query for each topic of the scope.
///
/// @param ranked matches the documents that can be hits, and scores them
/// @param matching matches the documents that are counted and aggregated; more than `ranked` after a rank fusion
public record Retrieval(List<Query> ranked, List<Query> matching) {
    Retrieval(List<Query> queries) {
        this(queries, queries);
    }

    public boolean isFused() {
        return !ranked.equals(matching);
    }
}
