package io.chronik.search.cli;

import io.chronik.protocol.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What the user searches for, and the body of `_search` that asks for it. Pure.
///
/// @param vector empty unless the user gives one
/// @param fields where the words are looked for; all fields if empty
/// @param filters query strings that a hit must match, and that do not change its score
record SearchTerms(
        String text,
        Mode mode,
        List<Double> vector,
        List<String> fields,
        List<String> filters,
        Optional<Long> sinceMs,
        boolean needsAllWords,
        boolean isNewestFirst,
        int skip,
        int limit) {
    enum Mode {
        /// The text is a query string, with operators.
        QUERY,
        /// The text is only words.
        WORDS,
        NEAREST,
        HYBRID
    }

    SearchTerms asWords() {
        return new SearchTerms(
                text, Mode.WORDS, vector, fields, filters, sinceMs, needsAllWords, isNewestFirst, skip, limit);
    }

    String body() {
        List<Object> conditions = conditions();
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("from", skip);
        body.put("size", limit);
        if (mode != Mode.NEAREST) {
            body.put(
                    "query",
                    conditions.isEmpty() ? words() : Map.of("bool", Map.of("must", words(), "filter", conditions)));
            if (!text.isBlank()) body.put("highlight", Map.of("fields", Map.of("*", Map.of())));
        }
        if (mode == Mode.NEAREST || mode == Mode.HYBRID) body.put("knn", nearest(conditions));
        if (mode == Mode.HYBRID) body.put("rank", Map.of("rrf", Map.of()));
        if (isNewestFirst || (mode == Mode.QUERY && text.isBlank()))
            body.put("sort", List.of(Map.of("_timestamp", "desc")));
        return Json.line(body);
    }

    private Map<String, Object> words() {
        if (text.isBlank()) return Map.of("match_all", Map.of());
        Map<String, Object> clause = new LinkedHashMap<>();
        clause.put("query", text);
        if (!fields.isEmpty()) clause.put("fields", fields);
        if (needsAllWords) clause.put(mode == Mode.QUERY ? "default_operator" : "operator", "and");
        return Map.of(mode == Mode.QUERY ? "query_string" : "multi_match", clause);
    }

    private List<Object> conditions() {
        List<Object> conditions = new ArrayList<>();
        for (String filter : filters)
            conditions.add(Map.of("query_string", Map.of("query", filter, "default_operator", "and")));
        sinceMs.ifPresent(first -> conditions.add(Map.of("range", Map.of("_timestamp", Map.of("gte", first)))));
        return conditions;
    }

    private Map<String, Object> nearest(List<Object> conditions) {
        Map<String, Object> knn = new LinkedHashMap<>();
        if (vector.isEmpty()) knn.put("query_text", text);
        else knn.put("query_vector", vector);
        knn.put("k", Math.max(1, skip + limit));
        if (!conditions.isEmpty()) knn.put("filter", Map.of("bool", Map.of("filter", conditions)));
        return knn;
    }
}
