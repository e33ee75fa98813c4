package io.chronik.schemas.json.graph;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/// A version of the JSON Schema specification, oldest first.
public enum Draft {
    DRAFT_4("draft-04"),
    DRAFT_6("draft-06"),
    DRAFT_7("draft-07"),
    DRAFT_2019("draft/2019-09", "core", "applicator", "validation", "meta-data", "format", "content"),
    DRAFT_2020(
            "draft/2020-12",
            "core",
            "applicator",
            "unevaluated",
            "validation",
            "meta-data",
            "format-annotation",
            "content");

    private final String directory;
    private final String vocabularies;

    Draft(String directory, String... vocabularies) {
        this.directory = directory;
        this.vocabularies = String.join(" ", vocabularies);
    }

    /// The draft that `$schema` names, or `fallback` if it is absent or names no known draft.
    public static Draft of(JsonNode schema, Draft fallback) {
        String declared = schema.path("$schema").asText("");
        for (Draft draft : values()) {
            if (declared.contains("json-schema.org/" + draft.directory + "/")) return draft;
        }
        return fallback;
    }

    /// The draft's path under json-schema.org, which is also that of its meta-schema in networknt's jar.
    public String directory() {
        return directory;
    }

    /// The documents under `meta/` that the meta-schema refers to.
    public List<String> vocabularies() {
        return vocabularies.isEmpty() ? List.of() : List.of(vocabularies.split(" "));
    }

    boolean isAtLeast(Draft other) {
        return compareTo(other) >= 0;
    }

    /// Up to draft 7, keywords beside `$ref` have no effect.
    boolean ignoresSiblingsIn(JsonNode schema) {
        return !isAtLeast(DRAFT_2019) && schema.path("$ref").isTextual();
    }

    String idKeyword() {
        return this == DRAFT_4 ? "id" : "$id";
    }
}
