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
import io.chronik.schemas.SchemaType;
import java.util.Locale;
import java.util.stream.Stream;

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
        boolean qualify = !schema.context().equals(clientContext) || asksForQualifiedReferences(exchange);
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

    /// The Python client spells it `reference_format`.
    private static boolean asksForQualifiedReferences(Exchange exchange) {
        return Stream.of("referenceFormat", "reference_format")
                .flatMap(name -> exchange.request().parameter(name).stream())
                .anyMatch("qualified"::equalsIgnoreCase);
    }

    /// The stored text, unless the parameter `format` names another form that the schema's type has.
    static String text(Exchange exchange, Schema schema) {
        String format = exchange.request().parameter("format").orElse("");
        if (format.isEmpty()) return schema.content().text();
        try {
            // This form contains the schemas that it refers to.
            if (format.equalsIgnoreCase("resolved") && schema.content().type() == SchemaType.AVRO) {
                exchange.state()
                        .referencedSubjects(schema.context(), schema.content())
                        .forEach(subject -> exchange.authorize(Access.READ, subject));
            }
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
