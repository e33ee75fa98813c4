package io.chronik.registry.api;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.chronik.registry.contract.SchemaMetadata;
import io.chronik.registry.state.RegistryState;
import io.chronik.registry.state.Schema;
import io.chronik.registry.state.SubjectName;
import io.chronik.registry.state.SubjectVersion;
import io.chronik.registry.state.Version;
import io.chronik.schemas.protocol.RegistryResponse;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Decides the calls under `/subjects` that change nothing.
final class SubjectReads {
    private SubjectReads() {}

    static RegistryDecision list(Exchange exchange) {
        boolean deletedOnly = deletedOnly(exchange);
        boolean deleted = exchange.flag("deleted");
        ArrayNode json = JsonNodeFactory.instance.arrayNode();
        exchange.page(exchange.listedSubjects(Exchange.ALL_CONTEXTS)
                        .filter(entry -> entry.getValue().isLive() ? !deletedOnly : deleted || deletedOnly))
                .forEachOrdered(entry -> json.add(entry.getKey().qualified()));
        return RegistryDecision.reply(json);
    }

    static RegistryDecision versions(Exchange exchange) {
        boolean deletedOnly = deletedOnly(exchange);
        ArrayNode json = JsonNodeFactory.instance.arrayNode();
        exchange.page(exchange.versions(deletedOnly || exchange.flag("deleted")).stream()
                        .filter(version -> version.deleted() || !deletedOnly))
                .forEachOrdered(version -> json.add(version.number()));
        return RegistryDecision.reply(json);
    }

    static RegistryDecision version(Exchange exchange) {
        return reply(exchange, exchange.version(exchange.flag("deleted")));
    }

    static RegistryDecision text(Exchange exchange) {
        Schema schema = exchange.schemaOf(exchange.subject(), exchange.version(exchange.flag("deleted")));
        return RegistryDecision.reply(RegistryResponse.ok(SchemaJson.text(exchange, schema)));
    }

    static RegistryDecision referencedBy(Exchange exchange) {
        RegistryState state = exchange.state();
        SubjectVersion target = new SubjectVersion(
                exchange.subject(),
                exchange.version(exchange.versionNumber() != Exchange.LATEST).number());
        ArrayNode json = JsonNodeFactory.instance.arrayNode();
        exchange.page(state.referrers(target)
                        .filter(id -> state.users(id, false).anyMatch(user -> exchange.allows(user.subject()))))
                .forEachOrdered(id -> json.add(id.id()));
        return RegistryDecision.reply(json);
    }

    static RegistryDecision lookUp(Exchange exchange) {
        boolean deleted = exchange.flag("deleted");
        SubjectName subject = exchange.subject();
        if (exchange.state().subject(subject).latest(deleted).isEmpty()) throw Rejection.subjectNotFound(subject);
        Candidate candidate = Candidate.of(exchange, SchemaRequest.read(exchange));
        return reply(exchange, candidate.findVersion(deleted).orElseThrow(() -> notFound(subject, "this schema")));
    }

    static RegistryDecision latestWithMetadata(Exchange exchange) {
        List<String> keys = exchange.request().parameters("key");
        List<String> values = exchange.request().parameters("value");
        if (keys.size() != values.size()) {
            throw ErrorCode.BAD_REQUEST.because("Each parameter 'key' needs one parameter 'value'.");
        }
        SubjectName subject = exchange.subject();
        for (Version version : exchange.versions(exchange.flag("deleted")).reversed()) {
            Map<String, String> properties = SchemaMetadata.properties(
                    exchange.schemaOf(subject, version).content().metadata());
            if (IntStream.range(0, keys.size()).allMatch(i -> values.get(i).equals(properties.get(keys.get(i))))) {
                return reply(exchange, version);
            }
        }
        throw notFound(subject, "these metadata properties");
    }

    /// The Python client spells it `deleted_only`.
    private static boolean deletedOnly(Exchange exchange) {
        return exchange.flag("deletedOnly") || exchange.flag("deleted_only");
    }

    private static RegistryDecision reply(Exchange exchange, Version version) {
        SubjectName subject = exchange.subject();
        return RegistryDecision.reply(
                SchemaJson.version(exchange, subject, version, exchange.schemaOf(subject, version)));
    }

    private static Rejection notFound(SubjectName subject, String what) {
        return ErrorCode.SCHEMA_NOT_FOUND.because(
                "Schema not found: no version of subject '" + subject + "' has " + what + ".");
    }
}
