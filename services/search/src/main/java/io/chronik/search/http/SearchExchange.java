package io.chronik.search.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.api.authorization.Caller;
import io.chronik.http.Call;
import io.chronik.http.Parameter;
import io.chronik.http.protocol.Response;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.message.SearchResponse;
import io.chronik.search.node.JsonTrees;
import io.chronik.search.node.NodeSearch;
import io.chronik.search.node.TopicSelector;
import java.util.List;
import java.util.Map;

/// One HTTP request about search. Used by one thread.
record SearchExchange(Call call, UrlParameters parameters, NodeSearch node) {
    static final Parameter TOPICS = Parameter.text("topics", "Topic names or patterns with *, separated by commas.");
    static final Parameter TOPIC = Parameter.text("topic", "The name of the topic.");

    Caller caller() {
        return Caller.ofHttp(call.principal(), call.request().client().address());
    }

    /// The router has checked that it is UTF-8.
    String body() {
        String text = UTF_8.decode(call.request().body().duplicate()).toString();
        return text.startsWith("\uFEFF") ? text.substring(1) : text;
    }

    /// The topics of the path, or all.
    TopicSelector topics() {
        return new TopicSelector(
                call.parameters().find(TOPICS.name()).map(UrlParameters::list).orElse(List.of("*")),
                parameters.isSet(UrlParameters.IGNORE_UNAVAILABLE));
    }

    /// Use it for a route that takes exactly one topic.
    String topic() {
        String topic = call.parameters().text(TOPIC.name());
        if (topic.contains("*") || topic.contains(",") || topic.equals("_all"))
            throw SearchRefused.invalid("This route takes the name of one topic, not a list or a pattern.");
        return topic;
    }

    /// Use it for a route that reshapes the result.
    ///
    /// @throws SearchRefused if the search fails
    ObjectNode search(TopicSelector topics, ObjectNode body) {
        SearchResponse.Reply reply = node.search(caller(), topics, body.toString());
        ObjectNode result = JsonTrees.response(reply.json());
        if (reply.status() == 200) return result;
        throw new SearchRefused(
                reply.status(),
                result.at("/error/type").asText(),
                result.at("/error/reason").asText());
    }

    Response respond(SearchResponse.Reply reply) {
        return respond(reply.status(), reply.json());
    }

    /// Clients show the header `Warning` even where they hide the response, as in `helpers.scan`.
    ///
    /// @param json ends with the member `chronik`, unless it is an error
    Response respondWithResult(int status, String json) {
        int start = json.lastIndexOf("\"chronik\":{");
        Response response = respond(status, json);
        return start >= 0 && json.indexOf("\"incomplete\":true", start) >= 0
                ? response.withHeader(
                        "Warning",
                        "299 Chronik \"The result may be incomplete. The response says why, in its field named chronik.\"")
                : response;
    }

    /// The response is not compressed: whoever can write some records could otherwise guess others from the length of
    /// the response.
    Response respond(int status, String json) {
        boolean isPretty = parameters.isSet(UrlParameters.PRETTY);
        return new Response(status, Response.JSON, false, Map.of(), out -> {
            if (isPretty) PrettyJson.write(json, out);
            else out.write(json.getBytes(UTF_8));
            out.write('\n');
        });
    }
}
