package io.chronik.schemas.json.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Schema;
import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.Strictness;
import io.chronik.schemas.json.graph.Draft;
import io.chronik.schemas.json.graph.JsonTreeReader;
import io.chronik.schemas.json.graph.JsonTreeReader.DuplicateNames;
import io.chronik.schemas.json.graph.JsonTreeReader.MalformedJsonException;
import io.chronik.schemas.json.graph.SchemaGraph;
import io.chronik.schemas.json.graph.SchemaLinker;
import io.chronik.schemas.json.graph.Subschema;
import io.chronik.schemas.json.graph.WorkBudget;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Checks a schema against the meta-schema of its draft. The meta-schemas come from networknt's jar, and are linked
/// and bounded like any other schema.
public final class MetaSchemas {
    private record MetaSchema(Subschema root, GraphValidator validator) {}

    private static final Map<Draft, MetaSchema> LOADED = new ConcurrentHashMap<>();

    private MetaSchemas() {}

    public static void check(JsonNode schema, int textChars) throws InvalidSchemaException {
        Draft draft = Draft.of(schema, Draft.DRAFT_7);
        MetaSchema meta = LOADED.computeIfAbsent(draft, MetaSchemas::load);
        Optional<JsonViolation> violation =
                meta.validator().firstViolation(meta.root(), schema, WorkBudget.forValidating(textChars));
        if (violation.isPresent()) {
            throw new InvalidSchemaException("not a valid JSON Schema of " + draft.directory() + ": "
                    + violation.get().message());
        }
    }

    private static MetaSchema load(Draft draft) {
        try {
            Map<String, JsonNode> vocabularies = new LinkedHashMap<>();
            for (String name : draft.vocabularies()) vocabularies.put("meta/" + name, read(draft, "meta/" + name));
            SchemaGraph graph = SchemaLinker.link(read(draft, "schema"), vocabularies, Strictness.STRICT);
            return new MetaSchema(graph.root(), GraphValidator.forRoot(graph));
        } catch (IOException | MalformedJsonException | InvalidSchemaException broken) {
            throw new IllegalStateException("cannot load the meta-schema of " + draft.directory(), broken);
        }
    }

    private static JsonNode read(Draft draft, String name) throws IOException, MalformedJsonException {
        String path = "/" + draft.directory() + "/" + name;
        try (InputStream in = Objects.requireNonNull(Schema.class.getResourceAsStream(path), path)) {
            return JsonTreeReader.read(new String(in.readAllBytes(), StandardCharsets.UTF_8), DuplicateNames.REJECT);
        }
    }
}
