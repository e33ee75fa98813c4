package io.chronik.it.released;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/// What a client can rely on in an OpenAPI document, as one line for each operation, parameter, field and type. The
/// names of schemas and all prose are left out.
final class OpenApiSurface {
    private static final Set<String> PROSE = Set.of("summary", "description");

    private final JsonNode document;
    private final Set<String> lines = new TreeSet<>();
    private final Set<String> enclosingSchemas = new HashSet<>();

    private OpenApiSurface(JsonNode document) {
        this.document = document;
    }

    static Set<String> of(JsonNode document) {
        OpenApiSurface surface = new OpenApiSurface(document);
        document.path("paths").forEachEntry(surface::add);
        return surface.lines;
    }

    private void add(String path, JsonNode node) {
        lines.add(node.isValueNode() ? path + " = " + node.asText() : path);
        if (node.isArray())
            node.forEach(each -> add(path + "[" + each.path("name").asText() + "]", each));
        node.forEachEntry((key, value) -> {
            if (key.equals("$ref")) addSchema(path, value.asText());
            else if (!value.isTextual() || !PROSE.contains(key)) add(path + " " + key, value);
        });
    }

    private void addSchema(String path, String reference) {
        if (!enclosingSchemas.add(reference)) return;
        add(path, document.at(reference.substring(1)));
        enclosingSchemas.remove(reference);
    }
}
