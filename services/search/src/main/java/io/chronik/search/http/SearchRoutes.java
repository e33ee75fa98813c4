package io.chronik.search.http;

import io.chronik.api.authorization.Caller;
import io.chronik.http.AccessLevel;
import io.chronik.http.ErrorFormat;
import io.chronik.http.Fallback;
import io.chronik.http.Parameter;
import io.chronik.http.ResponseBuffers;
import io.chronik.http.Route;
import io.chronik.http.protocol.Response;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.message.IndexStatus;
import io.chronik.search.node.NodeSearch;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The table of all search routes. Elasticsearch's are served at the root and again below [#PREFIX], where no topic
/// name clashes with another route.
public record SearchRoutes(Supplier<NodeSearch> node, ResponseBuffers buffers) {
    static final String PREFIX = "/v1/search";

    private static final List<Route.BodyType> JSON = List.of(Route.BodyType.json(Route.Empty.class));

    private static final List<Parameter> SEARCH_BODY = List.of(
            Parameter.of("query", Parameter.Type.JSON, "A query clause; all records by default."),
            Parameter.integer("size", "The number of hits; 10 by default."),
            Parameter.integer("from", "The number of hits to skip."),
            Parameter.of("sort", Parameter.Type.JSON, "The order of the hits; by score by default."),
            Parameter.of("search_after", Parameter.Type.JSON, "The sort values of the previous page's last hit."),
            Parameter.of("_source", Parameter.Type.JSON, "The fields to return."),
            Parameter.of("highlight", Parameter.Type.JSON, "The fields in which to mark the matching words."),
            Parameter.of("aggs", Parameter.Type.JSON, "Aggregations by name."),
            Parameter.of("knn", Parameter.Type.JSON, "A search for the nearest vectors."),
            Parameter.of("rank", Parameter.Type.JSON, "How the rankings of query and knn are combined."));

    record SearchIndexes(List<IndexStatus> indexes) {}

    /// The routes whose paths start with a fixed segment.
    public List<Route> reserved() {
        List<Route> routes = new ArrayList<>();
        for (String prefix : List.of("", PREFIX)) {
            routes.addAll(searches(prefix, List.of(), "all indexed topics"));
            routes.addAll(scrolls(prefix + "/_search/scroll"));
            routes.addAll(catalog(prefix));
            routes.addAll(vectors(prefix));
        }
        routes.addAll(ofTopics(PREFIX));
        routes.add(Route.get(
                        PREFIX + "/indexes", AccessLevel.READ, "Lists the copies of the search indexes on all nodes.")
                .json(
                        SearchIndexes.class,
                        call -> new SearchIndexes(node.get()
                                .indexes(
                                        Caller.ofHttp(
                                                call.principal(),
                                                call.request().client().address()),
                                        List.of("*")))));
        return routes;
    }

    public Fallback fallback() {
        return new Fallback(
                ofTopics(""), request -> ProductInfo.of(request).or(() -> UnsupportedRoutes.rejection(request)));
    }

    private List<Route> ofTopics(String prefix) {
        List<Route> routes = new ArrayList<>(searches(prefix + "/{topics}", List.of(SearchExchange.TOPICS), "topics"));
        routes.add(get(
                prefix + "/{topic}/_doc/{id}",
                "Returns one indexed record.",
                List.of(SearchExchange.TOPIC, DocumentApi.ID),
                DocumentApi.PARAMETERS,
                DocumentApi::document));
        return routes;
    }

    private List<Route> searches(String base, List<Parameter> inPath, String subject) {
        String search = "Searches " + subject + ", like Elasticsearch.";
        String count = "Counts the matching records of " + subject + ".";
        return List.of(
                get(base + "/_search", search, inPath, UrlParameters.OF_SEARCH, DocumentApi::search),
                post(base + "/_search", search, inPath, SEARCH_BODY, UrlParameters.OF_SEARCH, DocumentApi::search),
                get(base + "/_count", count, inPath, UrlParameters.OF_QUERY, DocumentApi::count),
                post(
                        base + "/_count",
                        count,
                        inPath,
                        SEARCH_BODY.subList(0, 1),
                        UrlParameters.OF_QUERY,
                        DocumentApi::count),
                get(
                        base + "/_mapping",
                        "Lists the fields of " + subject + ".",
                        inPath,
                        List.of(UrlParameters.IGNORE_UNAVAILABLE, UrlParameters.PRETTY),
                        exchange -> exchange.respond(exchange.node().mapping(exchange.caller(), exchange.topics()))));
    }

    private List<Route> scrolls(String path) {
        String next = "Returns the next page of a scroll.";
        List<Parameter> inUrl = List.of(ScrollApi.ID, ScrollApi.SCROLL, UrlParameters.PRETTY);
        return List.of(
                get(path, next, List.of(), inUrl, ScrollApi::next),
                post(path, next, List.of(), List.of(ScrollApi.ID), inUrl, ScrollApi::next),
                route(
                        Route.delete(path, AccessLevel.READ, "Ends a scroll, which is not necessary."),
                        ElasticErrors::format,
                        inUrl,
                        ScrollApi::clear));
    }

    private List<Route> catalog(String prefix) {
        return List.of(
                get(
                        prefix + "/_cat/indices",
                        "Lists the search indexes as a table.",
                        List.of(),
                        CatIndices.PARAMETERS,
                        CatIndices::list),
                get(
                        prefix + "/_cat/indices/{topics}",
                        "Lists some search indexes as a table.",
                        List.of(SearchExchange.TOPICS),
                        CatIndices.PARAMETERS,
                        CatIndices::list));
    }

    private List<Route> vectors(String prefix) {
        return Stream.of(VectorApi.values())
                .map(api -> route(
                        Route.post(prefix + "/_vector/{topic}/" + api.path(), AccessLevel.READ, api.description())
                                .with(SearchExchange.TOPIC)
                                .with(api.fields()),
                        VectorApi::error,
                        List.of(UrlParameters.PRETTY),
                        api::search))
                .toList();
    }

    private Route get(
            String path,
            String description,
            List<Parameter> inPath,
            List<Parameter> inUrl,
            Function<SearchExchange, Response> handler) {
        return route(
                Route.get(path, AccessLevel.READ, description).with(inPath).with(inUrl),
                ElasticErrors::format,
                inUrl,
                handler);
    }

    private Route post(
            String path,
            String description,
            List<Parameter> inPath,
            List<Parameter> inBody,
            List<Parameter> inUrl,
            Function<SearchExchange, Response> handler) {
        return route(
                Route.post(path, AccessLevel.READ, description).with(inPath).with(inBody),
                ElasticErrors::format,
                inUrl,
                handler);
    }

    private Route route(
            Route.Builder route,
            ErrorFormat errors,
            List<Parameter> inUrl,
            Function<SearchExchange, Response> handler) {
        return route.errors(errors).raw(JSON, call -> {
            try {
                UrlParameters parameters = UrlParameters.parse(call.request().query(), inUrl);
                Response response = handler.apply(new SearchExchange(call, parameters, node.get()));
                return ProductInfo.marked(new Response(
                        response.status(), response.type(), false, response.headers(), buffers.store(response.body())));
            } catch (SearchRefused e) {
                return ProductInfo.marked(errors.format(ElasticErrors.of(e)));
            }
        });
    }
}
