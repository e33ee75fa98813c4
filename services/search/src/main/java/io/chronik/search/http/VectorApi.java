package io.chronik.search.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.http.Parameter;
import io.chronik.http.protocol.HttpError;
import io.chronik.http.protocol.Response;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.node.JsonTrees;
import io.chronik.search.node.TopicSelector;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/// The vector routes of chronik-stream, as searches with a `knn` clause.
enum VectorApi {
    SEARCH("Finds the records that are nearest to a text, in the format of chronik-stream."),
    SEARCH_BY_VECTOR("Finds the records that are nearest to a vector, in the format of chronik-stream."),
    HYBRID("Ranks records by both their words and their vectors, in the format of chronik-stream.");

    private static final int MAX_K = 1_000;
    private static final int PREVIEW_CHARS = 200;

    private final String description;

    VectorApi(String description) {
        this.description = description;
    }

    String path() {
        return name().toLowerCase(Locale.ROOT);
    }

    String description() {
        return description;
    }

    List<Parameter> fields() {
        Parameter text = Parameter.of("query", Parameter.Type.LONG_TEXT, "The text to search for.")
                .required();
        List<Parameter> fields = new ArrayList<>(
                switch (this) {
                    case SEARCH -> List.of(text);
                    case SEARCH_BY_VECTOR ->
                        List.of(Parameter.of("vector", Parameter.Type.JSON, "An array of numbers.")
                                .required());
                    case HYBRID ->
                        List.of(
                                text,
                                Parameter.of(
                                        "vector",
                                        Parameter.Type.JSON,
                                        "An array of numbers; the embedding of the text by default."),
                                Parameter.of(
                                        "vector_weight",
                                        Parameter.Type.JSON,
                                        "The weight of the vector ranking; 0.5 by default."),
                                Parameter.of(
                                        "text_weight",
                                        Parameter.Type.JSON,
                                        "The weight of the text ranking; 0.5 by default."),
                                Parameter.integer("rrf_k", "The constant of reciprocal rank fusion; 60 by default."));
                });
        fields.add(Parameter.integer("k", "The number of results; 10 by default."));
        fields.add(Parameter.of("partitions", Parameter.Type.JSON, "An array of the partitions to search."));
        fields.add(Parameter.integer("min_offset", "The lowest offset of a result."));
        fields.add(Parameter.integer("max_offset", "The highest offset of a result."));
        fields.add(Parameter.of("filter", Parameter.Type.JSON, "A query clause that the results must match."));
        return fields;
    }

    static Response error(HttpError error) {
        return ElasticErrors.withBody(
                error,
                new TreeMap<>(
                        Map.of("error", String.valueOf(error.getMessage()), "error_type", ElasticErrors.type(error))));
    }

    Response search(SearchExchange exchange) {
        ObjectNode request = validated(JsonTrees.request(exchange.body()));
        TopicSelector topic = TopicSelector.of(List.of(exchange.topic()));
        int k = integer(request, "k", 10, MAX_K);
        ObjectNode result = this == HYBRID ? hybrid(exchange, topic, request, k) : nearest(exchange, topic, request, k);
        return exchange.respond(200, result.toString());
    }

    private ObjectNode validated(ObjectNode request) {
        // chronik-stream's clients send unset options as null, and rerank as false.
        request.removeNulls();
        if (request.path("rerank").equals(BooleanNode.FALSE)) request.remove("rerank");
        List<String> known = fields().stream().map(Parameter::name).toList();
        for (var field : request.properties()) {
            if (!known.contains(field.getKey()))
                throw SearchRefused.invalid(
                        "The field [" + field.getKey() + "] is not supported. The supported fields are " + known + ".");
        }
        for (Parameter field : fields()) {
            if (field.isRequired() && !request.has(field.name()))
                throw SearchRefused.invalid("The field [" + field.name() + "] is missing.");
        }
        return request;
    }

    private static ObjectNode nearest(SearchExchange exchange, TopicSelector topic, ObjectNode request, int k) {
        ObjectNode found = exchange.search(topic, knn(request, k));
        List<ObjectNode> results =
                found.at("/hits/hits").valueStream().map(VectorApi::result).toList();
        return response(results, List.of(found));
    }

    /// The two rankings are fused here, because the response has each record's rank in both.
    private static ObjectNode hybrid(SearchExchange exchange, TopicSelector topic, ObjectNode request, int k) {
        int constant = integer(request, "rrf_k", 60, 1_000_000);
        double vectorWeight = weight(request, "vector_weight");
        double textWeight = weight(request, "text_weight");
        ObjectNode text = JsonTrees.object().put("size", 3 * k).put("track_total_hits", false);
        ObjectNode bool = text.putObject("query").putObject("bool");
        bool.putObject("must").putObject("multi_match").set("query", request.get("query"));
        bool.set("filter", filters(request));
        ObjectNode byVector = exchange.search(topic, knn(request, 3 * k));
        ObjectNode byText = exchange.search(topic, text);
        Map<String, ObjectNode> fused = new LinkedHashMap<>();
        addRanking(fused, byVector, "vector_rank", vectorWeight, constant);
        addRanking(fused, byText, "text_rank", textWeight, constant);
        List<ObjectNode> results = fused.values().stream()
                .sorted(Comparator.comparingDouble(
                        result -> -result.path("score").asDouble()))
                .limit(k)
                .toList();
        return response(results, List.of(byVector, byText))
                .put("vector_results_count", byVector.at("/hits/hits").size())
                .put("text_results_count", byText.at("/hits/hits").size());
    }

    private static void addRanking(
            Map<String, ObjectNode> fused, ObjectNode found, String name, double weight, int constant) {
        int rank = 0;
        for (JsonNode hit : found.at("/hits/hits")) {
            rank++;
            ObjectNode result = fused.computeIfAbsent(
                    hit.path("_id").asText(), _ -> result(hit).put("score", 0.0));
            result.put(name, rank).put("score", result.path("score").asDouble() + weight / (constant + rank));
        }
    }

    private static ObjectNode knn(ObjectNode request, int k) {
        ObjectNode body = JsonTrees.object().put("size", k);
        ObjectNode knn = body.putObject("knn").put("k", k);
        if (request.has("vector")) knn.set("query_vector", request.get("vector"));
        else knn.set("query_text", request.get("query"));
        ArrayNode filters = filters(request);
        if (!filters.isEmpty()) knn.putObject("filter").putObject("bool").set("filter", filters);
        return body;
    }

    private static ArrayNode filters(ObjectNode request) {
        ArrayNode filters = request.arrayNode();
        if (request.has("partitions"))
            filters.addObject().putObject("terms").set("_partition", request.get("partitions"));
        if (request.has("min_offset"))
            filters.addObject().putObject("range").putObject("_offset").set("gte", request.get("min_offset"));
        if (request.has("max_offset"))
            filters.addObject().putObject("range").putObject("_offset").set("lte", request.get("max_offset"));
        if (request.has("filter")) filters.add(request.get("filter"));
        return filters;
    }

    private static ObjectNode result(JsonNode hit) {
        String source = hit.path("_source").toString();
        int previewEnd =
                source.offsetByCodePoints(0, Math.min(PREVIEW_CHARS, source.codePointCount(0, source.length())));
        ObjectNode result = JsonTrees.object();
        result.set("partition", hit.get("_partition"));
        result.set("offset", hit.get("_offset"));
        result.set("score", hit.get("_score"));
        result.put("text_preview", source.substring(0, previewEnd));
        result.set("key", hit.get("_key"));
        result.set("value", hit.get("_source"));
        return result;
    }

    private static ObjectNode response(List<ObjectNode> results, List<ObjectNode> searches) {
        ObjectNode response = JsonTrees.object();
        response.putArray("results").addAll(results);
        searches.stream()
                .flatMap(found -> found.at("/chronik/warnings").valueStream())
                .distinct()
                .forEach(warning -> response.withArrayProperty("warnings").add(warning));
        return response.put("count", results.size())
                .put(
                        "execution_time_ms",
                        searches.stream()
                                .mapToLong(found -> found.path("took").asLong())
                                .sum())
                .put(
                        "building",
                        searches.stream()
                                .anyMatch(found -> found.at("/chronik/building").asBoolean()));
    }

    private static int integer(ObjectNode request, String name, int byDefault, int most) {
        JsonNode value = request.path(name);
        if (value.isMissingNode()) return byDefault;
        if (value.isInt() && value.asInt() >= 1 && value.asInt() <= most) return value.asInt();
        throw SearchRefused.invalid("The field [" + name + "] must be an integer from 1 to " + most + ".");
    }

    private static double weight(ObjectNode request, String name) {
        JsonNode value = request.path(name);
        if (value.isMissingNode()) return 0.5;
        if (value.isNumber() && value.asDouble() >= 0 && Double.isFinite(value.asDouble())) return value.asDouble();
        throw SearchRefused.invalid("The field [" + name + "] must be a number of at least 0.");
    }
}
