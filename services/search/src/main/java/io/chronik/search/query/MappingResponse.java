package io.chronik.search.query;

import io.chronik.search.mapping.FieldKind;
import io.chronik.search.mapping.IndexView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Describes the fields of an index as Elasticsearch's `_mapping` does.
final class MappingResponse {
    private MappingResponse() {}

    static Map<String, Object> of(IndexView index, Set<String> shown) {
        Property root = new Property();
        for (String path : index.mapping().fields().keySet()) {
            if (!shown.contains(path)) continue;
            Property property = root;
            for (String name : path.split("\\.", -1))
                property = property.children.computeIfAbsent(name, _ -> new Property());
            describe(index, path, property.attributes);
        }
        return Map.of("mappings", root.children.isEmpty() ? Map.of() : root.json());
    }

    private static void describe(IndexView index, String path, Map<String, Object> attributes) {
        Set<FieldKind> kinds = index.mapping().kinds(path);
        List<String> types = new ArrayList<>();
        if (kinds.contains(FieldKind.VECTOR)) types.add("dense_vector");
        if (kinds.contains(FieldKind.TEXT)) types.add("text");
        if (kinds.contains(FieldKind.DOUBLE)) types.add("double");
        else if (kinds.contains(FieldKind.LONG)) types.add("long");
        if (kinds.contains(FieldKind.DATE)) types.add("date");
        if (kinds.contains(FieldKind.BOOLEAN)) types.add("boolean");
        if (types.isEmpty()) return;
        attributes.put("type", types.getFirst());
        if (kinds.contains(FieldKind.KEYWORD)) attributes.put("fields", Map.of("keyword", Map.of("type", "keyword")));
        if (types.size() > 1) attributes.put("meta", Map.of("types", String.join(",", types)));
        index.vectors().filter(vectors -> vectors.path().equals(path)).ifPresent(vectors -> {
            if (vectors.dimensions() > 0) attributes.put("dims", vectors.dimensions());
            attributes.put("similarity", vectors.similarity());
        });
    }

    private static final class Property {
        final Map<String, Object> attributes = new LinkedHashMap<>();
        final Map<String, Property> children = new TreeMap<>();

        Map<String, Object> json() {
            Map<String, Object> json = new LinkedHashMap<>(attributes);
            Map<String, Object> properties = new LinkedHashMap<>();
            children.forEach((name, child) -> properties.put(name, child.json()));
            if (!properties.isEmpty()) json.put("properties", properties);
            return json;
        }
    }
}
