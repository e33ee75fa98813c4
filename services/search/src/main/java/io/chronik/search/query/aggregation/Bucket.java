package io.chronik.search.query.aggregation;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A bucket of `terms` or `date_histogram`.
///
/// @param column the position of the value's column, for a field that has several types
/// @param results the nested aggregations; empty until they have run
record Bucket(int column, long value, int docCount, Map<String, @Nullable Object> results) {
    static final Comparator<Bucket> BY_KEY =
            Comparator.comparingInt(Bucket::column).thenComparingLong(Bucket::value);

    Bucket(int column, long value, int docCount) {
        this(column, value, docCount, Map.of());
    }

    Map<String, @Nullable Object> json(Object key, Optional<String> keyAsString) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        keyAsString.ifPresent(text -> json.put("key_as_string", text));
        json.put("key", key);
        json.put("doc_count", docCount);
        json.putAll(results);
        return json;
    }
}
