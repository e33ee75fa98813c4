package io.chronik.search.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.LongNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.search.mapping.ExactNumbers;
import io.chronik.search.mapping.RecordAddress;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.protocol.SearchContext;
import io.chronik.search.query.scope.FieldRef;
import io.chronik.search.query.scope.HitIds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Combines the results of a search whose topics have their indexes on different nodes. Used by one thread.
final class ResultMerger {
    private static final int MAX_WINDOW = 10_000;

    /// Their results cannot be computed from those of the parts.
    private static final List<String> UNSUPPORTED = List.of("aggs", "aggregations", "knn", "rank", "retriever");

    /// Null for mappings.
    private final @Nullable ObjectNode request;

    private final List<JsonNode> hits = new ArrayList<>();
    private @Nullable ObjectNode merged;

    /// @param body empty for mappings
    /// @throws SearchRefused if the request cannot be split
    ResultMerger(Optional<String> body) {
        ObjectNode parsed = body.map(JsonTrees::request).orElse(null);
        request = parsed;
        for (String name : UNSUPPORTED) {
            if (parsed != null && parsed.has(name))
                throw SearchRefused.invalid("[" + name + "] needs the indexes of all topics on one node, but no node"
                        + " has them all. Search the topics separately, or raise " + SearchSettings.COPIES + ".");
        }
    }

    /// Any hit of the requested page may be among the first ones of any node.
    ///
    /// @param elapsedMs since the first part began; empty if a node would not understand it
    Optional<String> bodyOfPart(OptionalLong elapsedMs) {
        if (request == null) return Optional.empty();
        ObjectNode part = request.deepCopy().put("from", 0).put("size", end(request));
        if (elapsedMs.isPresent()) {
            if (!part.path(SearchContext.MEMBER).isObject()) part.putObject(SearchContext.MEMBER);
            part.withObjectProperty(SearchContext.MEMBER).put(SearchContext.ELAPSED_MS, elapsedMs.getAsLong());
        }
        return Optional.of(part.toString());
    }

    private static int end(ObjectNode body) {
        int end = number(body, "from", 0) + number(body, "size", 10);
        if (end > MAX_WINDOW) throw SearchRefused.invalid("[from] + [size] must be at most " + MAX_WINDOW + ".");
        return end;
    }

    private static int number(ObjectNode body, String name, int byDefault) {
        String text = body.has(name) ? body.path(name).asText() : Integer.toString(byDefault);
        if (!text.matches("[0-9]{1,9}"))
            throw SearchRefused.invalid("[" + name + "] must be an integer from 0 to " + MAX_WINDOW + ".");
        return Integer.parseInt(text);
    }

    void add(String json) {
        ObjectNode part = JsonTrees.response(json);
        if (request != null) {
            part.withObjectProperty("hits").withArrayProperty("hits").forEach(hits::add);
            part.withObjectProperty("hits").remove("hits");
            requireComparable();
            hits.sort(order(request));
            hits.subList(Math.min(hits.size(), end(request)), hits.size()).clear();
        }
        merged = merged == null ? part : (ObjectNode) combine("", merged, part);
    }

    /// Each node reads a value of `search_after` as the type that the field has there, so pages would overlap.
    private void requireComparable() {
        Map<Integer, Boolean> isNumeric = new HashMap<>();
        for (JsonNode hit : hits) {
            for (int i = 0; i < hit.path("sort").size(); i++) {
                JsonNode value = hit.path("sort").path(i);
                if (value.isNull() || ExactNumbers.nonFinite(value.asText()).isPresent()) continue;
                if (isNumeric.computeIfAbsent(i, _ -> value.isNumber()) != value.isNumber())
                    throw SearchRefused.invalid("A field of [sort] has strings in one topic and numbers or dates in"
                            + " another, and no node has both indexes. Search the topics separately.");
            }
        }
    }

    String result() {
        ObjectNode result = requireNonNull(merged);
        if (request != null)
            result.withObjectProperty("hits")
                    .putArray("hits")
                    .addAll(hits.subList(Math.min(hits.size(), number(request, "from", 0)), hits.size()));
        if (result.at("/chronik/removed_hits").asLong() > 0)
            result.withObjectProperty("chronik")
                    .put("incomplete", true)
                    .withArrayProperty("warnings")
                    .add("Some hits have just been deleted, so the page may lack the next hits of their topics.");
        return result.toString();
    }

    /// Everything but the hits: counts add up, and a flag holds if it holds for any part.
    private static JsonNode combine(String name, JsonNode one, JsonNode other) {
        if (one.isNull() || one.isMissingNode()) return other;
        if (other.isNull()) return one;
        if (one instanceof ObjectNode object) {
            other.properties()
                    .forEach(field -> object.set(
                            field.getKey(), combine(field.getKey(), object.path(field.getKey()), field.getValue())));
            return object;
        }
        if (one instanceof ArrayNode array && other instanceof ArrayNode more) return array.addAll(more);
        if (name.equals("max_score")) return one.asDouble() >= other.asDouble() ? one : other;
        if (one.isNumber()) return LongNode.valueOf(one.asLong() + other.asLong());
        return one.asBoolean() || one.asText().equals("gte") ? one : other;
    }

    private static Comparator<JsonNode> order(ObjectNode request) {
        JsonNode sort = request.path("sort");
        List<Map.Entry<String, JsonNode>> keys = new ArrayList<>();
        for (JsonNode key : sort.isArray() ? sort : List.of(sort)) {
            if (key.isTextual()) keys.add(Map.entry(key.asText(), MissingNode.getInstance()));
            else keys.addAll(key.properties());
        }
        Comparator<JsonNode> order = keys.isEmpty()
                ? Comparator.comparingDouble(hit -> -hit.path("_score").asDouble())
                : (_, _) -> 0;
        for (int i = 0; i < keys.size(); i++) {
            int position = i;
            order = order.thenComparing(
                    hit -> hit.path("sort").path(position),
                    values(keys.get(i).getKey(), keys.get(i).getValue()));
        }
        return order.thenComparing(hit -> hit.path("_index").asText());
    }

    private static Comparator<JsonNode> values(String field, JsonNode options) {
        String direction =
                (options.isObject() ? options.path("order") : options).asText(field.equals("_score") ? "desc" : "asc");
        Comparator<JsonNode> ascending = field.equals(FieldRef.ID)
                ? Comparator.comparing(
                        id -> HitIds.parse(id.asText()).orElseThrow(),
                        Comparator.comparingInt(RecordAddress::partition).thenComparingLong(RecordAddress::offset))
                : ResultMerger::compare;
        Comparator<JsonNode> byPresence = Comparator.comparing(JsonNode::isNull);
        return (options.path("missing").asText().equals("_first") ? byPresence.reversed() : byPresence)
                .thenComparing(direction.equalsIgnoreCase("desc") ? ascending.reversed() : ascending);
    }

    private static boolean isLowest(JsonNode value) {
        return value.asText().equals("-Infinity");
    }

    /// Text is compared as in Lucene, by its UTF-8.
    private static int compare(JsonNode one, JsonNode other) {
        if (isLowest(one) != isLowest(other) && (one.isNumber() || other.isNumber())) return isLowest(one) ? -1 : 1;
        if (one.isNumber() != other.isNumber()) return one.isNumber() ? -1 : 1;
        if (one.isNumber()) return one.decimalValue().compareTo(other.decimalValue());
        return Arrays.compareUnsigned(
                one.asText().getBytes(UTF_8), other.asText().getBytes(UTF_8));
    }
}
