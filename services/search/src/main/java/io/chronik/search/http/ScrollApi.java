package io.chronik.search.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.chronik.http.Parameter;
import io.chronik.http.protocol.Response;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.node.JsonTrees;
import io.chronik.search.node.TopicSelector;
import io.chronik.search.protocol.SearchContext;
import io.chronik.search.query.request.Durations;
import io.chronik.search.query.request.Element;
import java.util.Base64;
import java.util.List;

/// Elasticsearch's scroll, as a series of searches with `search_after`. The scroll id is the next request, so any node
/// can continue it, nothing expires, and each page is authorized like any search. It also has what the earlier pages
/// have relied on, which the search process checks.
final class ScrollApi {
    static final Parameter SCROLL =
            Parameter.text("scroll", "Starts a scroll. It takes a duration such as 1m, which has no effect.");
    static final Parameter ID = Parameter.text("scroll_id", "The _scroll_id of the previous response.");

    /// Together they are unique, and the same in every copy of an index.
    private static final List<String> TIE_BREAKERS = List.of("_index", "_doc");

    private static final int MAX_ATTEMPTS = 5;

    private ScrollApi() {}

    static Response start(SearchExchange exchange) {
        var _ = Durations.parseMs(new Element(
                SCROLL.name(), exchange.parameters().find(SCROLL.name()).orElseThrow()));
        ObjectNode body = exchange.parameters().applyTo(JsonTrees.request(exchange.body()));
        for (String name : List.of("from", "search_after")) {
            if (body.has(name) && !body.get(name).asText().equals("0"))
                throw SearchRefused.invalid("A scroll cannot have [" + name + "].");
        }
        if (body.path("size").asText().equals("0")) throw SearchRefused.invalid("[size] cannot be 0 in a scroll.");
        if (!body.has("sort")) body.put("track_scores", true);
        ArrayNode sort = sortKeys(body.path("sort"));
        TIE_BREAKERS.forEach(sort::add);
        body.set("sort", sort);
        if (!body.has("track_total_hits")) body.put("track_total_hits", true);
        return page(exchange, exchange.topics(), body, JsonTrees.object(), System.currentTimeMillis());
    }

    private static ArrayNode sortKeys(JsonNode given) {
        ArrayNode keys = JsonTrees.object().arrayNode();
        for (JsonNode entry : given.isArray() || given.isMissingNode() ? given : List.of(given)) {
            if (entry.asText().equals("_score") || entry.has("_score"))
                throw SearchRefused.invalid(
                        "A scroll cannot sort by [_score], because scores change as records arrive. Sort by a field, or page with [from] and [size].");
            if (entry.findValue("format") instanceof TextNode)
                throw SearchRefused.invalid("The [sort] of a scroll cannot have a [format].");
            keys.add(entry);
        }
        return keys;
    }

    static Response next(SearchExchange exchange) {
        String id = exchange.parameters()
                .find(ID.name())
                .orElseGet(
                        () -> JsonTrees.request(exchange.body()).path(ID.name()).asText());
        ObjectNode state;
        try {
            state = JsonTrees.request(new String(Base64.getUrlDecoder().decode(id), UTF_8));
        } catch (IllegalArgumentException | SearchRefused _) {
            throw invalidId();
        }
        if (!(state.get("body") instanceof ObjectNode body)
                || state.path("topics").isEmpty()) throw invalidId();
        List<String> topics =
                state.path("topics").valueStream().map(JsonNode::asText).toList();
        return page(
                exchange,
                new TopicSelector(topics, state.path("ignore_unavailable").asBoolean()),
                body,
                state.get(SearchContext.SCROLL) instanceof ObjectNode relied ? relied : JsonTrees.object(),
                state.path(SearchContext.NOW_MS).asLong(System.currentTimeMillis()));
    }

    /// There is nothing to free.
    static Response clear(SearchExchange exchange) {
        return exchange.respond(200, "{\"succeeded\":true,\"num_freed\":0}");
    }

    private static SearchRefused invalidId() {
        return SearchRefused.invalid("[scroll_id] must be the _scroll_id of the previous response.");
    }

    /// @param relied by topic, what the earlier pages have relied on
    private static Response page(
            SearchExchange exchange, TopicSelector topics, ObjectNode body, ObjectNode relied, long nowMs) {
        boolean isChecked = exchange.node().knowsContexts();
        ObjectNode request = body.deepCopy();
        if (isChecked)
            request.putObject(SearchContext.MEMBER)
                    .put(SearchContext.NOW_MS, nowMs)
                    .set(SearchContext.SCROLL, relied);
        ObjectNode result = search(exchange, topics, request);
        JsonNode reported = result.withObjectProperty("chronik").remove(SearchContext.SCROLL);
        for (var topic : relied.properties()) {
            if (isChecked && (reported == null || !reported.has(topic.getKey())))
                throw SearchRefused.scrollLost(topic.getKey(), "it can no longer be searched");
        }
        for (JsonNode hit : result.at("/hits/hits")) {
            if (!(hit instanceof ObjectNode object) || !(hit.get("sort") instanceof ArrayNode values))
                throw invalidId();
            body.set("search_after", values.deepCopy());
            TIE_BREAKERS.forEach(_ -> values.remove(values.size() - 1));
            if (values.isEmpty()) object.remove("sort");
        }
        body.remove(List.of("aggs", "aggregations"));
        ObjectNode state = JsonTrees.object().put("ignore_unavailable", topics.ignoresUnavailable());
        topics.expressions().forEach(state.putArray("topics")::add);
        state.put(SearchContext.NOW_MS, nowMs).set("body", body);
        state.set(SearchContext.SCROLL, reported == null ? relied : reported);
        ObjectNode response = JsonTrees.object()
                .put(
                        "_scroll_id",
                        Base64.getUrlEncoder()
                                .withoutPadding()
                                .encodeToString(state.toString().getBytes(UTF_8)));
        return exchange.respondWithResult(200, response.setAll(result).toString());
    }

    /// A client takes an empty page for the end, so it must not be empty because its records have just been deleted. If
    /// several nodes serve a page, the hits of one must not take the place of those that another has left out.
    private static ObjectNode search(SearchExchange exchange, TopicSelector topics, ObjectNode body) {
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            ObjectNode result = exchange.search(topics, body);
            boolean mayLackHits = result.at("/hits/hits").isEmpty()
                    || result.at("/_shards/total").asInt() > 1;
            if (!mayLackHits || result.at("/chronik/removed_hits").asLong() == 0) return result;
        }
        throw new SearchRefused(
                503,
                "unavailable_shards_exception",
                "The records of this page have just been deleted, and the index is behind. Try again.");
    }
}
