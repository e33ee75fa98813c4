package io.chronik.registry.api;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.registry.contract.Guids;
import io.chronik.registry.contract.RuleSets;
import io.chronik.registry.state.RegistryState;
import io.chronik.registry.state.Schema;
import io.chronik.registry.state.Subject;
import io.chronik.registry.state.SubjectName;
import io.chronik.registry.state.SubjectVersion;
import io.chronik.registry.state.Version;
import io.chronik.schemas.protocol.RegistryResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Decides the calls under `/schemas`.
final class SchemaReads {
    private SchemaReads() {}

    static RegistryDecision types() {
        return RegistryDecision.reply(
                JsonNodeFactory.instance.arrayNode().add("AVRO").add("JSON").add("PROTOBUF"));
    }

    static RegistryDecision list(Exchange exchange) {
        String ruleType = exchange.request().parameter("ruleType").orElse("");
        Stream<Map.Entry<SubjectName, Version>> versions = exchange.listedSubjects("")
                .flatMap(entry ->
                        listedVersions(exchange, entry.getValue()).map(version -> Map.entry(entry.getKey(), version)))
                .filter(entry -> ruleType.isEmpty()
                        || RuleSets.hasRuleOfType(
                                exchange.schemaOf(entry.getKey(), entry.getValue())
                                        .content()
                                        .ruleSet(),
                                ruleType));
        // One text can belong to any number of versions, so the response is not bounded by the size of the state.
        StringBuilder json = new StringBuilder("[");
        exchange.page(versions).forEachOrdered(entry -> {
            SubjectName subject = entry.getKey();
            Schema schema = exchange.schemaOf(subject, entry.getValue());
            if (json.length() > 1) json.append(',');
            json.append(SchemaJson.listed(exchange, subject, entry.getValue(), schema));
            if (json.length() > RegistryLimits.MAX_LISTING_CHARS) {
                throw ErrorCode.UNPROCESSABLE.because("The list is longer than " + RegistryLimits.MAX_LISTING_CHARS
                        + " characters. Read it in pages with offset and limit, or set subjectPrefix.");
            }
        });
        return RegistryDecision.reply(RegistryResponse.ok(json.append(']').toString()));
    }

    static RegistryDecision byId(Exchange exchange) {
        Schema schema = find(exchange);
        SubjectName hint = hint(exchange);
        SubjectName subject = new SubjectName(schema.context(), hint.name());
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        exchange.state().subject(subject).versions().reversed().stream()
                .filter(version -> version.id() == schema.id() && exchange.allows(subject))
                .findFirst()
                .ifPresent(version -> json.put("subject", subject.qualified()).put("version", version.number()));
        json.put("id", schema.id()).setAll(SchemaJson.schema(exchange, schema, hint.context()));
        if (exchange.flag("fetchMaxId")) json.put("maxId", exchange.lastId(schema.context()));
        return RegistryDecision.reply(json);
    }

    /// It needs no permission, because a read by id also tells anybody whether the id exists.
    static RegistryDecision maxId(Exchange exchange) {
        int maxId = exchange.state()
                .contexts()
                .mapToInt(exchange::lastId)
                .reduce(exchange.lastId(SubjectName.DEFAULT_CONTEXT), Math::max);
        return RegistryDecision.reply(JsonNodeFactory.instance.objectNode().put("maxId", maxId));
    }

    static RegistryDecision textById(Exchange exchange) {
        return RegistryDecision.reply(RegistryResponse.ok(SchemaJson.text(exchange, find(exchange))));
    }

    static RegistryDecision subjectsById(Exchange exchange) {
        ArrayNode json = JsonNodeFactory.instance.arrayNode();
        exchange.page(users(exchange).map(user -> user.subject().qualified()).distinct())
                .forEachOrdered(json::add);
        return RegistryDecision.reply(json);
    }

    static RegistryDecision versionsById(Exchange exchange) {
        ArrayNode json = JsonNodeFactory.instance.arrayNode();
        exchange.page(users(exchange))
                .forEachOrdered(user -> json.addObject()
                        .put("subject", user.subject().qualified())
                        .put("version", user.version()));
        return RegistryDecision.reply(json);
    }

    static RegistryDecision byGuid(Exchange exchange) {
        String context = exchange.call().context();
        List<Schema> schemas = findByGuid(exchange);
        Optional<Schema> local = schemas.stream()
                .filter(schema -> schema.context().equals(context))
                .findFirst();
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        // Clients cache the schema under this id, which would be wrong for an id of another context.
        local.ifPresent(schema -> json.put("id", schema.id()));
        json.setAll(SchemaJson.schema(exchange, local.orElse(schemas.getFirst()), context));
        return RegistryDecision.reply(json);
    }

    static RegistryDecision idsByGuid(Exchange exchange) {
        ArrayNode json = JsonNodeFactory.instance.arrayNode();
        exchange.page(findByGuid(exchange).stream())
                .forEachOrdered(schema ->
                        json.addObject().put("context", schema.context()).put("id", schema.id()));
        return RegistryDecision.reply(json);
    }

    private static Stream<Version> listedVersions(Exchange exchange, Subject subject) {
        boolean deleted = exchange.flag("deleted");
        return exchange.flag("latestOnly") ? subject.latest(deleted).stream() : subject.versions(deleted).stream();
    }

    private static Stream<SubjectVersion> users(Exchange exchange) {
        return exchange.state()
                .users(find(exchange).key(), exchange.flag("deleted"))
                .filter(user -> exchange.allows(user.subject()));
    }

    private static Schema find(Exchange exchange) {
        String text = exchange.variable("id");
        int id = Exchange.integer(text).orElse(-1);
        Schema schema = exchange.state().schema(contextOf(exchange, id), id);
        if (schema == null) throw ErrorCode.SCHEMA_NOT_FOUND.because("Schema " + text + " not found.");
        if (!exchange.allows(schema.key())) throw forbidden(exchange, text);
        return schema;
    }

    /// A deserializer sends its topic's subject, and may not know that the subject is in a context. So where that
    /// subject lacks the id in the default context and has it in another, the other context is meant.
    private static String contextOf(Exchange exchange, int id) {
        SubjectName hint = hint(exchange);
        RegistryState state = exchange.state();
        boolean namesContext = !hint.context().equals(SubjectName.DEFAULT_CONTEXT)
                || exchange.request()
                        .parameter("subject")
                        .filter(SubjectName::isQualified)
                        .isPresent();
        if (namesContext || hint.isContext() || state.subject(hint).hasId(id)) return hint.context();
        return state.contexts()
                .filter(context -> {
                    SubjectName subject = new SubjectName(context, hint.name());
                    return state.subject(subject).hasId(id) && exchange.allows(subject);
                })
                .findFirst()
                .orElse(hint.context());
    }

    private static SubjectName hint(Exchange exchange) {
        String subject = exchange.request().parameter("subject").orElse("");
        return exchange.state()
                .resolveAlias(SubjectName.parse(subject, exchange.call().context()));
    }

    /// Returns at least one schema.
    private static List<Schema> findByGuid(Exchange exchange) {
        String text = exchange.variable("guid");
        List<Schema> all =
                Guids.parse(text).stream().flatMap(exchange.state()::schemas).toList();
        if (all.isEmpty()) throw ErrorCode.SCHEMA_NOT_FOUND.because("Schema " + text + " not found.");
        List<Schema> allowed =
                all.stream().filter(schema -> exchange.allows(schema.key())).toList();
        if (allowed.isEmpty()) throw forbidden(exchange, text);
        return allowed;
    }

    private static Rejection forbidden(Exchange exchange, String id) {
        return ErrorCode.FORBIDDEN.because("Not authorized: this request needs the permission "
                + exchange.call().route().access() + " on a subject that has schema " + id + ".");
    }
}
