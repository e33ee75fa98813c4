package io.chronik.search.query.clause;

import java.util.List;
import org.apache.lucene.search.BooleanClause;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.BoostQuery;
import org.apache.lucene.search.ConstantScoreQuery;
import org.apache.lucene.search.DisjunctionMaxQuery;
import org.apache.lucene.search.MatchNoDocsQuery;
import org.apache.lucene.search.Query;

/// Combines queries, and leaves out those that match nothing.
public final class Queries {
    static final Query NONE = MatchNoDocsQuery.INSTANCE;

    private Queries() {}

    /// Scores a document with the sum of the queries that match it.
    public static Query anyOf(List<Query> queries) {
        List<Query> useful = useful(queries);
        if (useful.size() < 2) return useful.isEmpty() ? NONE : useful.getFirst();
        var any = new BooleanQuery.Builder();
        useful.forEach(query -> any.add(query, BooleanClause.Occur.SHOULD));
        return any.build();
    }

    /// Scores a document with the best query that matches it, plus `tieBreaker` times the others.
    static Query bestOf(List<Query> queries, float tieBreaker) {
        List<Query> useful = useful(queries);
        return useful.size() < 2 || tieBreaker == 1 ? anyOf(useful) : new DisjunctionMaxQuery(useful, tieBreaker);
    }

    /// Every match has the score 1.
    static Query constant(List<Query> alternatives) {
        Query any = anyOf(alternatives);
        return any instanceof MatchNoDocsQuery ? any : new ConstantScoreQuery(any);
    }

    static Query allOf(Query... queries) {
        var all = new BooleanQuery.Builder();
        for (Query query : queries) all.add(query, BooleanClause.Occur.MUST);
        return all.build();
    }

    static Query boosted(Query query, float boost) {
        return boost == 1 || query instanceof MatchNoDocsQuery ? query : new BoostQuery(query, boost);
    }

    private static List<Query> useful(List<Query> queries) {
        return queries.stream()
                .filter(query -> !(query instanceof MatchNoDocsQuery))
                .toList();
    }
}
