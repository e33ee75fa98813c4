package io.chronik.search.http;

import io.chronik.http.protocol.HttpError;
import io.chronik.http.protocol.Request;
import io.chronik.http.protocol.Response;
import io.chronik.search.node.SearchConfig;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Explains why a route of Elasticsearch is missing. The responses depend on the request only, not on the cluster.
final class UnsupportedRoutes {
    private static final Set<String> WRITING = Set.of(
            "_doc",
            "_create",
            "_update",
            "_bulk",
            "_delete_by_query",
            "_update_by_query",
            "_reindex",
            "_mapping",
            "_settings");

    private UnsupportedRoutes() {}

    static Optional<Response> rejection(Request request) {
        if (request.method().equals("OPTIONS")) return Optional.empty();
        boolean hasPrefix = request.path().startsWith(SearchRoutes.PREFIX + "/");
        List<String> segments = List.of(request.path()
                .substring(hasPrefix ? SearchRoutes.PREFIX.length() + 1 : 1)
                .split("/", -1));
        List<String> apis = segments.stream()
                .limit(2)
                .filter(segment -> segment.matches("_[a-z_]+"))
                .toList();
        boolean changesIndex = segments.size() == 1
                && apis.isEmpty()
                && Set.of("PUT", "DELETE").contains(request.method());
        if (changesIndex || (!request.isRead() && apis.stream().anyMatch(WRITING::contains))) {
            HttpError error = new HttpError(
                    405,
                    "The search API is read-only. To add documents, produce records to the topic. To create or delete"
                            + " an index, set the topic's config " + SearchConfig.ENABLE + " to true or false.");
            return Optional.of(ElasticErrors.format(error.withHeader("Allow", "GET, HEAD, OPTIONS")));
        }
        // Other features have paths with an underscore too, and a known route keeps its status 405.
        if (apis.isEmpty()
                || apis.contains("_sql")
                || (segments.size() == 2 && Set.of("_search", "_count").contains(segments.getLast())))
            return Optional.empty();
        return Optional.of(ElasticErrors.format(new HttpError(
                404,
                "[" + request.method() + " " + request.path() + "] is not supported. Of Elasticsearch's API, Chronik"
                        + " has _search, _search/scroll, _count, _mapping, TOPIC/_doc/ID and _cat/indices.")));
    }
}
