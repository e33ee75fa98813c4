package io.chronik.search.query;

import io.chronik.admin.scan.ScannedTopic;
import io.chronik.admin.scan.TopicSource;
import io.chronik.protocol.Json;
import io.chronik.search.mapping.IndexView;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.protocol.SearchContext;
import io.chronik.search.query.aggregation.Aggregations;
import io.chronik.search.query.hit.HitFormat;
import io.chronik.search.query.ranking.Retrieval;
import io.chronik.search.query.ranking.Retrievers;
import io.chronik.search.query.ranking.ScoreRanking;
import io.chronik.search.query.ranking.SortOrder;
import io.chronik.search.query.request.Element;
import io.chronik.search.query.request.ResponseBudget;
import io.chronik.search.query.request.SearchDeadline;
import io.chronik.search.query.scope.MatchedDocs;
import io.chronik.search.query.scope.SearchScope;
import io.chronik.search.query.scope.SearchedTopic;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.lucene.util.FixedBitSet;
import org.jspecify.annotations.Nullable;

/// One search: it validates the request, ranks, counts, aggregates and reads the hits.
final class SearchRun {
    private static final int DEFAULT_COUNT_LIMIT = 10_000;
    private static final int NO_COUNT = -1;

    private final SearchScope scope;
    private final Element request;
    private final int from;
    private final int size;
    private final int countLimit;
    private final SortOrder order;
    private final Aggregations aggregations;
    private final HitFormat format;
    private final SearchViews views;

    /// @param matches exact up to the count limit
    private record Found(List<SortOrder.Row> rows, long matches, Map<String, @Nullable Object> aggregations) {}

    /// Rejects unknown keys before an index is opened.
    static Element parse(String body) {
        Element request = Element.parse(body);
        request.without(SearchContext.MEMBER)
                .allow(
                        "query",
                        "knn",
                        "rank",
                        "retriever",
                        "size",
                        "from",
                        "sort",
                        "search_after",
                        "_source",
                        "highlight",
                        "track_total_hits",
                        "track_scores",
                        "timeout",
                        "aggs",
                        "aggregations");
        return request;
    }

    SearchRun(SearchScope scope, Element request, SearchViews views) throws IOException {
        this.scope = scope;
        this.request = request;
        from = request.integer("from", 0, 0, Integer.MAX_VALUE);
        size = request.integer("size", 10, 0, Integer.MAX_VALUE);
        if ((long) from + size > Retrievers.MAX_WINDOW) {
            throw SearchRefused.invalid(
                    "Result window is too large: [from] + [size] must be at most " + Retrievers.MAX_WINDOW + ", but is "
                            + ((long) from + size) + ". Use [search_after] to read further.");
        }
        if (from > 0 && request.has("search_after"))
            throw request.invalid("cannot have both [from] and [search_after]");
        countLimit = request.find("track_total_hits").map(SearchRun::countLimit).orElse(DEFAULT_COUNT_LIMIT);
        order = new SortOrder(scope, request);
        this.views = views;
        if (views.mayHaveHalfTransaction())
            scope.warnIncomplete(
                    "A transaction was committed during the search, so the result may have only a part of it.");
        aggregations = Aggregations.of(scope, request);
        format = new HitFormat(request, scope.deadline());
        if (scope.deadline().isShortened())
            scope.warn("[timeout] was lowered to the limit of " + SearchDeadline.MAX_TIMEOUT_MS / 1_000 + "s.");
    }

    private static int countLimit(Element option) {
        return switch (option.text()) {
            case "true" -> Integer.MAX_VALUE;
            case "false" -> NO_COUNT;
            default -> option.integer(NO_COUNT, Integer.MAX_VALUE);
        };
    }

    /// @param topics the topics of the scope, as the caller sees them
    String respond(TopicSource log, List<ScannedTopic> topics) throws IOException {
        Retrieval retrieval = new Retrievers(scope, from + size).compile(request);
        Map<String, String> scroll = views.scrollAfter(scope.topics(), order);
        Found found = find(retrieval);
        List<SortOrder.Row> page = found.rows()
                .subList(Math.min(from, found.rows().size()), found.rows().size());
        List<Json.Raw> hits = new HitPage(scope, log, order, format).read(page, topics, retrieval.matching());

        Map<String, @Nullable Object> section = new LinkedHashMap<>();
        if (countLimit != NO_COUNT)
            section.put(
                    "total",
                    new Total(Math.min(found.matches(), countLimit), found.matches() > countLimit ? "gte" : "eq"));
        section.put(
                "max_score",
                order.isByScore() && !found.rows().isEmpty()
                        ? HitPage.score(found.rows().getFirst().score())
                        : null);
        section.put("hits", hits);

        Map<String, Object> response = new LinkedHashMap<>();
        response.put("took", scope.deadline().elapsedMs());
        response.put("timed_out", false);
        response.put("_shards", new Shards(topics.size(), topics.size(), 0, 0));
        response.put("hits", section);
        if (!aggregations.isEmpty()) response.put("aggregations", found.aggregations());
        response.put("chronik", status(page.size() - hits.size(), scroll));
        String json = Json.line(response);
        new ResponseBudget().spend(json);
        return json;
    }

    private record Total(long value, String relation) {}

    private record Shards(int total, int successful, int skipped, int failed) {}

    private Found find(Retrieval retrieval) throws IOException {
        int window = size == 0 ? 0 : from + size;
        if (!order.isByScore() && retrieval.isFused()) throw request.invalid("cannot have both [sort] and [rrf]");
        // Counting without scores is several times faster than ranking every match.
        boolean needsAllMatches = !order.isByScore()
                || !aggregations.isEmpty()
                || retrieval.isFused()
                || countLimit > DEFAULT_COUNT_LIMIT;
        if (!needsAllMatches) {
            ScoreRanking best = ScoreRanking.best(scope, retrieval.ranked(), window, Math.max(0, countLimit));
            return new Found(best.docs().stream().map(order::row).toList(), best.matches(), Map.of());
        }
        FixedBitSet matches = MatchedDocs.of(scope, retrieval.matching());
        List<SortOrder.Row> rows;
        if (window == 0) rows = List.of();
        else if (!order.isByScore()) rows = order.first(window, retrieval.ranked(), matches);
        else
            rows = ScoreRanking.best(scope, retrieval.ranked(), window, 0).docs().stream()
                    .map(order::row)
                    .toList();
        return new Found(rows, matches.cardinality(), aggregations.run(matches));
    }

    private Map<String, Object> status(int removedHits, Map<String, String> scroll) {
        List<String> building = scope.topics().stream()
                .map(SearchedTopic::view)
                .filter(index -> !index.isReady())
                .map(IndexView::topic)
                .toList();
        Map<String, Object> status = new LinkedHashMap<>();
        status.put("building", !building.isEmpty());
        status.put("building_topics", building);
        status.put("removed_hits", removedHits);
        if (scope.isIncomplete() || !building.isEmpty()) status.put("incomplete", true);
        if (!scope.warnings().isEmpty()) status.put("warnings", scope.warnings());
        if (!scroll.isEmpty()) status.put(SearchContext.SCROLL, scroll);
        return status;
    }
}
