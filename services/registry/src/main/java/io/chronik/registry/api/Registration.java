package io.chronik.registry.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.base.SchemaBinding;
import io.chronik.registry.contract.Guids;
import io.chronik.registry.contract.SchemaMetadata;
import io.chronik.registry.state.Change;
import io.chronik.registry.state.Mode;
import io.chronik.registry.state.RegistryState;
import io.chronik.registry.state.Schema;
import io.chronik.registry.state.SchemaContent;
import io.chronik.registry.state.SubjectName;
import io.chronik.registry.state.Version;
import io.chronik.schemas.SchemaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;

/// Decides `POST /subjects/{subject}/versions`.
final class Registration {
    private static final Pattern BASE64 = Pattern.compile("[A-Za-z0-9+/=]+");

    private Registration() {}

    static RegistryDecision register(Exchange exchange) {
        SubjectName subject = exchange.subject();
        RegistryLimits.checkSubject(subject);
        SchemaRequest request = SchemaRequest.read(exchange);
        boolean importing = exchange.state().effectiveMode(subject) == Mode.IMPORT;
        int requestedId = request.body().integer("id");
        if (importing && requestedId > 0) return SchemaImport.decide(exchange, request);

        // Serializers register their schema at every start. That succeeds in any mode, because it changes nothing.
        Candidate candidate = Candidate.of(exchange, request);
        int requestedNumber = request.body().integer("version");
        Optional<Version> existing = candidate
                .findVersion(false)
                .filter(version -> requestedId <= 0 || requestedId == version.id())
                .filter(version -> requestedNumber <= 0 || requestedNumber == version.number());
        if (existing.isPresent()) {
            Version version = existing.get();
            return RegistryDecision.reply(response(exchange, request, version, exchange.schemaOf(subject, version)));
        }

        exchange.requireWritable(subject);
        if (importing) {
            throw ErrorCode.NOT_PERMITTED.because("Subject '" + subject + "' is in import mode, so a new schema needs"
                    + " an id. Send one, or set the mode to READWRITE.");
        }
        if (requestedId > 0) {
            throw ErrorCode.NOT_PERMITTED.because("Subject '" + subject + "' is not in import mode, so the registry"
                    + " assigns the id. Leave out the id, or set the mode to IMPORT.");
        }
        return addVersion(exchange, candidate, requestedNumber > 0 ? requestedNumber : numberInMetadata(request));
    }

    /// Soft-deleted versions keep their numbers.
    static int nextNumber(Exchange exchange) {
        int last = exchange.state()
                .subject(exchange.subject())
                .latest(true)
                .map(Version::number)
                .orElse(0);
        if (last == Integer.MAX_VALUE) {
            throw ErrorCode.NOT_PERMITTED.because("Subject '" + exchange.subject()
                    + "' has the highest possible version number. Use another subject.");
        }
        return last + 1;
    }

    static void requireRoomForVersion(Exchange exchange) {
        if (exchange.state().subject(exchange.subject()).versions().size() >= RegistryLimits.MAX_VERSIONS) {
            throw ErrorCode.NOT_PERMITTED.because("Subject '" + exchange.subject() + "' has reached the limit of "
                    + RegistryLimits.MAX_VERSIONS + " versions. Delete some permanently.");
        }
    }

    private static int numberInMetadata(SchemaRequest request) {
        Map<String, String> properties =
                SchemaMetadata.properties(request.content().metadata());
        return Exchange.integer(properties.getOrDefault(SchemaMetadata.VERSION_PROPERTY, ""))
                .orElse(0);
    }

    private static RegistryDecision addVersion(Exchange exchange, Candidate candidate, int requestedNumber) {
        SubjectName subject = exchange.subject();
        candidate.requireRegistrable();
        requireRoomForVersion(exchange);
        int number = nextNumber(exchange);
        if (requestedNumber > 0 && requestedNumber != number) {
            throw ErrorCode.INVALID_SCHEMA.because("The request asks for version " + requestedNumber
                    + ", but the next version of subject '" + subject + "' is " + number + ".");
        }
        SchemaContent effective = candidate.effective();
        SchemaContent content =
                effective.withContract(SchemaMetadata.withVersion(effective.metadata(), number), effective.ruleSet());
        RegistryLimits.checkContent(content);
        Compatibility compatibility = Compatibility.withSubject(exchange, candidate);
        compatibility.require();

        List<Change> changes = new ArrayList<>();
        Schema schema = candidate.equalSchemas(content).findFirst().orElse(null);
        if (schema == null) {
            UUID guid = Guids.of(content);
            schema = new Schema(subject.context(), nextId(exchange), guid, guid, content);
            changes.addAll(exchange.losses().assign(exchange.state(), schema.context(), schema.id()));
            changes.add(new Change.SetSchema(schema.key(), schema));
        }
        requireNoRestoredMeaning(exchange, schema);
        Version version = new Version(number, schema.id(), schema.guid(), exchange.nowMs(), false);
        changes.add(new Change.SetVersion(subject, number, version));
        return RegistryDecision.write(
                changes, compatibility.addWarnings(response(exchange, candidate.request(), version, schema)));
    }

    /// Readers look for an id in the subject first, and then in its namesake that a topic's restore has put apart.
    private static void requireNoRestoredMeaning(Exchange exchange, Schema schema) {
        if (!schema.context().equals(SubjectName.DEFAULT_CONTEXT)) return;
        RegistryState state = exchange.state();
        for (String context : state.contexts().toList()) {
            if (!context.startsWith(SchemaBinding.RESTORED_CONTEXT)) continue;
            SubjectName restored = new SubjectName(context, exchange.subject().name());
            Schema other = state.schema(context, schema.id());
            if (other == null
                    || other.guid().equals(schema.guid())
                    || state.users(other.key(), true)
                            .noneMatch(user -> user.subject().equals(restored))) continue;
            throw ErrorCode.NOT_PERMITTED.because("This schema has the id " + schema.id()
                    + ", which means another schema"
                    + " in the restored records of subject '" + restored + "'. Change the schema, for example its"
                    + " documentation, or delete that subject permanently if its records are gone.");
        }
    }

    /// A Protobuf schema that arrived as a descriptor is returned as one. The Python client caches the response under
    /// the id, and a deserializer that shares the client cannot read `.proto` text.
    private static ObjectNode response(Exchange exchange, SchemaRequest request, Version version, Schema schema) {
        ObjectNode json = SchemaJson.version(exchange, exchange.subject(), version, schema);
        SchemaContent sent = request.content();
        boolean isDescriptor = sent.type() == SchemaType.PROTOBUF
                && BASE64.matcher(sent.text()).matches();
        return isDescriptor && exchange.request().parameter("format").isEmpty()
                ? json.put("schema", sent.text())
                : json;
    }

    private static int nextId(Exchange exchange) {
        String context = exchange.subject().context();
        int last = exchange.lastId(context);
        if (last == Integer.MAX_VALUE) {
            throw ErrorCode.NOT_PERMITTED.because("Context '" + context + "' has used the highest possible id."
                    + " Register the schema in another context, or import it with an unused id.");
        }
        return last + 1;
    }
}
