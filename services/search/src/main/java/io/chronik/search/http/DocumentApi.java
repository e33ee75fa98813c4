package io.chronik.search.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.http.Parameter;
import io.chronik.http.protocol.Response;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.message.SearchResponse;
import io.chronik.search.node.JsonTrees;
import io.chronik.search.node.TopicSelector;
import java.util.List;

/// Elasticsearch's `_search`, and the routes that are answered with one: `_count` and `_doc`.
final class DocumentApi {
    static final Parameter ID = Parameter.text("id", "The _id of a hit: PARTITION-OFFSET.");

    /// The parameters of `_doc`.
    static final List<Parameter> PARAMETERS = UrlParameters.OF_SEARCH.stream()
            .filter(parameter -> parameter.name().startsWith("_source") || parameter.equals(UrlParameters.PRETTY))
            .toList();

    private DocumentApi() {}

    static Response search(SearchExchange exchange) {
        if (exchange.parameters().find(ScrollApi.SCROLL.name()).isPresent()) return ScrollApi.start(exchange);
        String body = exchange.parameters().changeBody()
                ? exchange.parameters()
                        .applyTo(JsonTrees.request(exchange.body()))
                        .toString()
                : exchange.body();
        SearchResponse.Reply reply = exchange.node().search(exchange.caller(), exchange.topics(), body);
        return exchange.respondWithResult(reply.status(), reply.json());
    }

    static Response count(SearchExchange exchange) {
        ObjectNode body = JsonTrees.request(exchange.body());
        for (var field : body.properties()) {
            if (!field.getKey().equals("query"))
                throw new SearchRefused(
                        400, "parsing_exception", "[_count] does not support [" + field.getKey() + "].");
        }
        exchange.parameters().applyTo(body).put("size", 0).put("track_total_hits", true);
        ObjectNode result = exchange.search(exchange.topics(), body);
        ObjectNode count =
                JsonTrees.object().put("count", result.at("/hits/total/value").asLong());
        count.setAll(result.retain("_shards", "chronik"));
        return exchange.respondWithResult(200, count.toString());
    }

    static Response document(SearchExchange exchange) {
        String topic = exchange.topic();
        String id = exchange.call().parameters().text(ID.name());
        ObjectNode body = exchange.parameters().applyTo(JsonTrees.object()).put("size", 1);
        body.putObject("query").putObject("ids").putArray("values").add(id);
        ObjectNode result = exchange.search(TopicSelector.of(List.of(topic)), body);
        ObjectNode document = JsonTrees.object().put("_index", topic).put("_id", id);
        if (result.at("/hits/hits/0") instanceof ObjectNode hit) {
            hit.remove("_score");
            return exchange.respond(200, document.put("found", true).setAll(hit).toString());
        }
        return exchange.respond(
                404,
                document.put("found", false).setAll(result.retain("chronik")).toString());
    }
}
