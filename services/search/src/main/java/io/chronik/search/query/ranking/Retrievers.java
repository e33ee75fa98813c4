package io.chronik.search.query.ranking;

import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.query.clause.Queries;
import io.chronik.search.query.clause.QueryCompiler;
import io.chronik.search.query.clause.ScoredDocsQuery;
import io.chronik.search.query.request.Element;
import io.chronik.search.query.scope.SearchScope;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.lucene.search.MatchAllDocsQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreDoc;

/// Compiles the keys `query`, `knn`, `rank` and `retriever` of a request. Vector searches and the rankings that are
/// fused run at once.
public final class Retrievers {
    /// The limit of `from + size`.
    public static final int MAX_WINDOW = 10_000;

    private static final int DEFAULT_RANK_CONSTANT = 60;
    private static final int DEFAULT_RANK_WINDOW = 100;
    private static final int MAX_RETRIEVERS = 16;

    private final SearchScope scope;
    private final int window;
    private final List<QueryCompiler> compilers;
    private int retrievers;

    /// @param window `from + size`
    public Retrievers(SearchScope scope, int window) {
        this.scope = scope;
        this.window = window;
        compilers = scope.topics().stream()
                .map(topic -> new QueryCompiler(scope, topic, window == 0 ? 10 : window))
                .toList();
    }

    public Retrieval compile(Element request) throws IOException {
        if (request.has("retriever")) {
            for (String key : List.of("query", "knn", "rank")) {
                if (request.has(key)) throw request.invalid("cannot have both [retriever] and [" + key + "]");
            }
            return retriever(request.get("retriever"), List.of());
        }
        List<Retrieval> parts = new ArrayList<>();
        if (request.has("query") || request.items("knn").isEmpty()) parts.add(standard(request, List.of()));
        for (Element knn : request.items("knn")) parts.add(nearest(knn, List.of()));
        if (!request.has("rank")) return new Retrieval(sum(parts));
        return fuse(
                request.get("rank").allow("rrf").get("rrf").allow("rank_constant", "rank_window_size", "window_size"),
                parts);
    }

    /// @param inherited the filters of the enclosing retrievers
    private Retrieval retriever(Element holder, List<Element> inherited) throws IOException {
        if (++retrievers > MAX_RETRIEVERS)
            throw SearchRefused.invalid("A request may have at most " + MAX_RETRIEVERS + " retrievers.");
        Element retriever = holder.allow("standard", "knn", "rrf").onlyMember("retriever");
        if (retriever.name().equals("knn")) return nearest(retriever, inherited);
        List<Element> filters = Stream.concat(inherited.stream(), retriever.items("filter").stream())
                .toList();
        if (retriever.name().equals("standard")) return standard(retriever.allow("query", "filter"), filters);
        retriever.allow("retrievers", "filter", "rank_constant", "rank_window_size", "window_size");
        List<Retrieval> parts = new ArrayList<>();
        for (Element child : retriever.get("retrievers").items()) parts.add(retriever(child, filters));
        return fuse(retriever, parts);
    }

    private Retrieval standard(Element holder, List<Element> filters) {
        List<Query> queries = new ArrayList<>();
        for (QueryCompiler compiler : compilers) {
            Query query = holder.find("query").map(compiler::compile).orElse(MatchAllDocsQuery.INSTANCE);
            queries.add(filters.isEmpty() ? query : compiler.filtered(query, filters));
        }
        return new Retrieval(queries);
    }

    /// The nearest `k` of all topics together.
    private Retrieval nearest(Element clause, List<Element> filters) throws IOException {
        List<Query> queries = compilers.stream()
                .map(compiler -> compiler.nearest(clause, filters))
                .toList();
        if (queries.size() == 1) return new Retrieval(queries);
        return new Retrieval(queriesFor(
                ScoreRanking.best(scope, queries, compilers.getFirst().neighbours(clause), 0)
                        .docs()));
    }

    /// Reciprocal rank fusion: each ranking gives a document `1 / (constant + rank)`.
    private Retrieval fuse(Element options, List<Retrieval> parts) throws IOException {
        if (parts.size() < 2) throw options.invalid("needs at least two rankings, such as a [query] and a [knn]");
        int constant = options.integer("rank_constant", DEFAULT_RANK_CONSTANT, 1, 1_000_000);
        int size = options.find("rank_window_size", "window_size")
                .map(option -> option.integer(Math.max(1, window), MAX_WINDOW))
                .orElse(Math.max(window, DEFAULT_RANK_WINDOW));
        Map<Integer, Float> scores = new HashMap<>();
        for (Retrieval part : parts) {
            int rank = 0;
            for (ScoreDoc hit : ScoreRanking.best(scope, part.ranked(), size, 0).docs())
                scores.merge(hit.doc, 1f / (constant + ++rank), Float::sum);
        }
        List<ScoreDoc> fused = scores.entrySet().stream()
                .map(entry -> new ScoreDoc(entry.getKey(), entry.getValue()))
                .sorted(ScoreRanking.BEST_FIRST)
                .limit(size)
                .toList();
        return new Retrieval(queriesFor(fused), sum(parts));
    }

    private List<Query> sum(List<Retrieval> parts) {
        return IntStream.range(0, compilers.size())
                .mapToObj(topic -> Queries.anyOf(
                        parts.stream().map(part -> part.matching().get(topic)).toList()))
                .toList();
    }

    private List<Query> queriesFor(List<ScoreDoc> hits) {
        return scope.topics().stream()
                .<Query>map(topic -> new ScoredDocsQuery(hits, topic.docBase()))
                .toList();
    }
}
