package io.chronik.registry.api;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.chronik.registry.state.Schema;
import io.chronik.registry.state.SchemaContent;
import io.chronik.registry.state.SubjectName;
import io.chronik.registry.state.Version;
import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.SchemaReference;
import java.util.Locale;

/// Writes schemas and versions as the API returns them.
final class SchemaJson {
    private SchemaJson() {}

    static ObjectNode version(Exchange exchange, SubjectName subject, Version version, Schema schema) {
        return version(
                subject, version, schema(exchange, schema, exchange.scope().context()));
    }

    /// A version in a list that can span contexts. Its references are as they were registered.
    static ObjectNode listed(Exchange exchange, SubjectName subject, Version version, Schema schema) {
        return version(subject, version, schema(exchange, schema, subject.context()));
    }

    private static ObjectNode version(SubjectName subject, Version version, ObjectNode schema) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("subject", subject.qualified())
                .put("version", version.number())
                .put("id", version.id());
        json.setAll(schema);
        return json.put("ts", version.timestampMs()).put("deleted", version.deleted());
    }

    /// @param clientContext where the client will look for a reference whose subject names no context
    static ObjectNode schema(Exchange exchange, Schema schema, String clientContext) {
        SchemaContent content = schema.content();
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("guid", schema.guid().toString())
                .put("schemaType", content.type().name());
        boolean qualify = !schema.context().equals(clientContext)
                || exchange.request()
                        .parameter("referenceFormat")
                        .filter("qualified"::equalsIgnoreCase)
                        .isPresent();
        for (SchemaReference reference : content.references()) {
            String subject = qualify && !SubjectName.isQualified(reference.subject())
                    ? new SubjectName(schema.context(), reference.subject()).qualified()
                    : reference.subject();
            json.withArrayProperty("references")
                    .addObject()
                    .put("name", reference.name())
                    .put("subject", subject)
                    .put("version", reference.version());
        }
        putStored(json, "metadata", content.metadata());
        putStored(json, "ruleSet", content.ruleSet());
        return json.put("schema", text(exchange, schema));
    }

    /// The stored text, unless the parameter `format` names another form that the schema's type has.
    static String text(Exchange exchange, Schema schema) {
        String format = exchange.request().parameter("format").orElse("");
        if (format.isEmpty()) return schema.content().text();
        try {
            return exchange.schemas()
                    .get(exchange.state(), schema)
                    .formatted(format.toLowerCase(Locale.ROOT))
                    .orElse(schema.content().text());
        } catch (InvalidSchemaException e) {
            throw Rejection.invalidSchema(e);
        }
    }

    /// Adds stored JSON without parsing it, unless it is empty.
    static void putStored(ObjectNode json, String field, String stored) {
        if (!stored.isEmpty()) json.putRawValue(field, new RawValue(stored));
    }
}
