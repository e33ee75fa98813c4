package io.chronik.search.query.hit;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import io.chronik.base.JsonFactories;
import io.chronik.search.mapping.Mapping;
import io.chronik.search.mapping.RecordText;
import io.chronik.search.query.request.JsonTree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A record as the document that was indexed. A value that is not a JSON object is in the field `_value`.
record HitDocument(RecordText record, Map<?, ?> source) {
    private static final JsonFactory JSON = JsonFactories.create()
            .rebuild()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
            .build();

    static HitDocument of(RecordText record) {
        String text = record.value();
        if (text == null) return new HitDocument(record, Map.of());
        Object value;
        try {
            value = JsonTree.parse(JSON, text);
        } catch (IOException _) {
            value = text;
        }
        return new HitDocument(
                record,
                value instanceof Map<?, ?> object ? object : Map.of(Mapping.VALUE, value == null ? text : value));
    }

    /// The strings of the value, the key and the headers, by path.
    Map<String, List<String>> strings() {
        Map<String, List<String>> strings = new LinkedHashMap<>();
        source.forEach((name, value) -> collect((String) name, value, strings));
        collect(Mapping.KEY, record.key(), strings);
        for (var header : record.headers())
            collect(Mapping.HEADERS + "." + header.getKey(), header.getValue(), strings);
        return strings;
    }

    private static void collect(String path, @Nullable Object value, Map<String, List<String>> strings) {
        switch (value) {
            case String text ->
                strings.computeIfAbsent(path, _ -> new ArrayList<>()).add(text);
            case List<?> items -> items.forEach(item -> collect(path, item, strings));
            case Map<?, ?> object -> object.forEach((name, member) -> collect(path + "." + name, member, strings));
            case null, default -> {}
        }
    }
}
