package io.chronik.registry.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.chronik.registry.state.SchemaContent;
import io.chronik.registry.state.Subject;
import io.chronik.registry.state.SubjectName;
import io.chronik.registry.state.SubjectVersion;
import io.chronik.registry.state.Version;
import io.chronik.schemas.SchemaLimits;
import io.chronik.schemas.SchemaReference;
import io.chronik.schemas.SchemaType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The schema in the body of a registration, a lookup or a compatibility check.
///
/// @param content as it was sent, except that references to the latest version have its number
/// @param hasMetadata false if the body leaves the metadata to be inherited; the same for `hasRuleSet`
record SchemaRequest(JsonBody body, SchemaContent content, boolean hasMetadata, boolean hasRuleSet) {
    static SchemaRequest read(Exchange exchange) {
        JsonBody body = JsonBody.parse(exchange.request().body(), ErrorCode.INVALID_SCHEMA);
        if (!body.json().path("schemaTagsToAdd").isEmpty()
                || !body.json().path("schemaTagsToRemove").isEmpty()) {
            throw ErrorCode.INVALID_SCHEMA.because("This schema registry does not support schemaTagsToAdd and"
                    + " schemaTagsToRemove. Write the tags into the schema or its metadata.");
        }
        Optional<String> metadata = body.metadata("metadata");
        Optional<String> ruleSet = body.ruleSet("ruleSet");
        SchemaContent schema = text(body).isBlank()
                ? latestSchema(exchange, metadata.isPresent() || ruleSet.isPresent())
                : new SchemaContent(type(body), text(body), references(exchange, body), "", "");
        SchemaContent content = schema.withContract(metadata.orElse(""), ruleSet.orElse(""));
        RegistryLimits.checkContent(content);
        return new SchemaRequest(body, content, metadata.isPresent(), ruleSet.isPresent());
    }

    private static String text(JsonBody body) {
        if (body.json().path("schema").isContainerNode()) {
            throw ErrorCode.INVALID_SCHEMA.because(
                    "The field 'schema' must be a string. Send the schema's text, with its quotes escaped.");
        }
        return body.string("schema");
    }

    private static SchemaType type(JsonBody body) {
        return body.string("schemaType").isEmpty()
                ? SchemaType.AVRO
                : body.constant("schemaType", SchemaType.class, ErrorCode.INVALID_SCHEMA);
    }

    /// A request that changes only the metadata or the rules may leave out the schema.
    private static SchemaContent latestSchema(Exchange exchange, boolean hasContract) {
        SubjectName subject = exchange.subject();
        Optional<Version> latest = exchange.state().subject(subject).latest(false);
        if (!hasContract || latest.isEmpty()) {
            throw ErrorCode.INVALID_SCHEMA.because("Empty schema. Send its text in the field 'schema'.");
        }
        exchange.authorize(Access.READ, subject);
        return exchange.schemaOf(subject, latest.get()).content();
    }

    private static List<SchemaReference> references(Exchange exchange, JsonBody body) {
        JsonNode array = body.field("references").orElseGet(JsonNodeFactory.instance::arrayNode);
        if (!array.isArray() || array.size() > SchemaLimits.MAX_DEPENDENCIES) {
            throw ErrorCode.INVALID_SCHEMA.because("The field 'references' must be an array of at most "
                    + SchemaLimits.MAX_DEPENDENCIES + " references.");
        }
        List<SchemaReference> references = new ArrayList<>();
        Map<String, SchemaReference> byName = new HashMap<>();
        for (JsonNode element : array) {
            SchemaReference reference =
                    reference(exchange, new JsonBody(element, ErrorCode.INVALID_SCHEMA), references.size());
            SchemaReference sameName = byName.put(reference.name(), reference);
            if (sameName != null && !sameName.equals(reference)) {
                throw ErrorCode.INVALID_SCHEMA.because("Two references are named '" + reference.name()
                        + "' but point to different versions. Remove one.");
            }
            references.add(reference);
        }
        return references;
    }

    private static SchemaReference reference(Exchange exchange, JsonBody json, int index) {
        String name = json.string("name");
        String subject = json.string("subject");
        int number = json.integer("version");
        if (name.isEmpty() || subject.isEmpty() || (number < 1 && number != Exchange.LATEST)) {
            throw ErrorCode.INVALID_SCHEMA.because("references[" + index
                    + "] needs a name, a subject, and a version that is positive or -1 for the latest.");
        }
        RegistryLimits.checkName(name, "The name of references[" + index + "]", ErrorCode.INVALID_SCHEMA);
        RegistryLimits.checkName(subject, "The subject of references[" + index + "]", ErrorCode.INVALID_SCHEMA);

        SubjectName target = SubjectName.parse(subject, exchange.subject().context());
        // A stored reference must not change its meaning when an alias does, so it names the alias's target.
        boolean isAlias = exchange.state().subject(target).versions().isEmpty()
                && !exchange.state().resolveAlias(target).equals(target);
        if (isAlias) {
            target = exchange.state().resolveAlias(target);
            boolean sameContext = target.context().equals(exchange.subject().context());
            subject = sameContext ? target.name() : ":" + target.context() + ":" + target.name();
        }
        // The parsed schema shows what it refers to, in error messages and in the format `resolved`.
        exchange.authorize(Access.READ, target);
        Subject versions = exchange.state().subject(target);
        Optional<Version> version = number == Exchange.LATEST ? versions.latest(false) : versions.version(number);
        if (version.isEmpty()) throw missing(exchange, name, new SubjectVersion(target, number));
        return new SchemaReference(name, subject, version.get().number());
    }

    /// A reference must exist before the schema that has it, so references can never form a cycle.
    private static Rejection missing(Exchange exchange, String name, SubjectVersion target) {
        String what = target.version() == Exchange.LATEST ? "subject '" + target.subject() + "'" : target.toString();
        String fix = target.subject().equals(exchange.subject())
                ? "A schema cannot refer to itself: references cannot be circular."
                : "Register the referenced schema first; references cannot be circular.";
        return ErrorCode.INVALID_SCHEMA.because(
                "Invalid schema: reference '" + name + "' points to " + what + ", which does not exist. " + fix);
    }
}
