package io.chronik.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.Strictness;
import io.chronik.schemas.json.graph.JsonText;
import io.chronik.schemas.json.graph.JsonTreeReader;
import io.chronik.schemas.json.graph.JsonTreeReader.DuplicateNames;
import io.chronik.schemas.json.graph.JsonTreeReader.MalformedJsonException;
import io.chronik.schemas.json.graph.SchemaLinker;
import io.chronik.schemas.json.validation.MetaSchemas;
import java.util.LinkedHashMap;
import java.util.Map;

/// Parses JSON Schemas.
public final class JsonSchemas {
    private JsonSchemas() {}

    /// A schema without a known `$schema` is read as draft 7. [Strictness#LENIENT] skips the meta-schema, and
    /// accepts duplicate names, invalid patterns, and `$ref`s without a target; a payload that reaches one of the
    /// last two is rejected.
    public static ParsedSchema parse(SchemaSource source, Strictness strictness) throws InvalidSchemaException {
        boolean strict = strictness == Strictness.STRICT;
        JsonNode document = read("", source.text(), strict ? DuplicateNames.REJECT : DuplicateNames.KEEP_LAST);
        if (strict) MetaSchemas.check(document, source.text().length());
        Map<String, JsonNode> references = new LinkedHashMap<>();
        int values = JsonTreeReader.countValues(document);
        for (SchemaSource.Dependency dependency : source.dependencies()) {
            String prefix = "reference " + JsonText.quoted(dependency.name()) + ": ";
            JsonNode reference = read(prefix, dependency.text(), DuplicateNames.KEEP_LAST);
            values += JsonTreeReader.countValues(reference);
            if (values > JsonTreeReader.MAX_VALUES) {
                throw new InvalidSchemaException(prefix + "the schema and its references have more than "
                        + JsonTreeReader.MAX_VALUES + " JSON values in total. Split the schema");
            }
            references.put(dependency.name(), reference);
        }
        return new ParsedJsonSchema(
                JsonText.compact(source.text()),
                document.path("title").textValue(),
                SchemaLinker.link(document, references, strictness));
    }

    private static JsonNode read(String errorPrefix, String text, DuplicateNames duplicates)
            throws InvalidSchemaException {
        JsonNode document;
        try {
            document = JsonTreeReader.read(text, duplicates);
        } catch (MalformedJsonException malformed) {
            throw new InvalidSchemaException(errorPrefix + malformed.getMessage());
        }
        if (!document.isObject() && !document.isBoolean()) {
            throw new InvalidSchemaException(errorPrefix + "#: a JSON Schema must be an object, true or false");
        }
        return document;
    }
}
