package io.chronik.registry.validation;

import io.chronik.base.SchemaBinding.Strategy;
import io.chronik.log.batch.RecordReader.Field;
import io.chronik.metadata.config.SchemaValidationConfig.Level;
import io.chronik.metadata.config.SchemaValidationConfig.Rule;
import io.chronik.registry.api.CachingSchemaParser;
import io.chronik.registry.state.RegistryState;
import io.chronik.registry.state.Schema;
import io.chronik.registry.state.Subject;
import io.chronik.registry.state.SubjectName;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.wire.Envelope;
import io.chronik.schemas.wire.SchemaId;
import io.chronik.schemas.wire.WireFormat;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Validates the keys, or the values, of one batch against one state of the registry. It remembers the last schema,
/// which nearly always is that of the next record too. Used by one thread.
final class FieldCheck {
    /// Each record whose schema differs from the previous one's costs a search of the subject's versions.
    static final int MAX_QUICK_VERSIONS = 100;

    /// What a topic requires of its keys or values.
    ///
    /// @param part `key` or `value`
    /// @param scope the subject or the context in which ids are looked up
    /// @param topicSubjects those that are named after the topic
    record Requirement(Rule rule, String part, SubjectName scope, List<SubjectName> topicSubjects) {
        static Requirement of(Rule rule) {
            return new Requirement(
                    rule,
                    rule.binding().part(),
                    SubjectName.parse(rule.binding().scopeOfIds()),
                    rule.binding().topicSubjects().stream()
                            .map(SubjectName::parse)
                            .toList());
        }

        boolean isByTopic() {
            return rule.binding().strategy() == Strategy.TOPIC;
        }

        /// Whether schemas must be parsed, and their codecs run. Neither belongs on an event loop.
        boolean needsParsedSchema() {
            return rule.level() == Level.PAYLOAD || (rule.level() == Level.ID && !isByTopic());
        }

        /// Whether an event loop can afford the check.
        boolean isQuick(RegistryState state) {
            if (rule.level() == Level.OFF) return true;
            if (needsParsedSchema()) return false;
            int versions = 0;
            for (SubjectName subject : topicSubjects)
                versions +=
                        state.subject(state.resolveAlias(subject)).versions().size();
            return versions <= MAX_QUICK_VERSIONS;
        }
    }

    private final Requirement required;
    private final RegistryState state;
    private final CachingSchemaParser parsedSchemas;
    private final Violation noSchemaId;

    /// An id in a prefix that is valid whatever follows it.
    private int acceptedId = WireFormat.NO_ID;

    private @Nullable KnownSchema last;

    FieldCheck(Requirement required, RegistryState state, CachingSchemaParser parsedSchemas) {
        this.required = required;
        this.state = state;
        this.parsedSchemas = parsedSchemas;
        this.noSchemaId = new Violation(
                FailureReason.NO_SCHEMA_ID,
                () -> "The " + required.part + " has no schema id, neither as a prefix nor in a header. Produce it"
                        + " with a schema registry serializer, or `chronik produce --schema`.");
    }

    /// Returns null if `field` is valid. `header` is the record's schema id header for it.
    @Nullable
    Violation check(Field field, Field header) {
        ByteBuffer data = field.bytes();
        if (data == null || required.rule.level() == Level.OFF) return null;
        ByteBuffer headerValue = header.bytes();
        if (headerValue == null) {
            int id = WireFormat.prefixId(data);
            if (id == WireFormat.NO_ID) return noSchemaId;
            if (id == acceptedId) return null;
        }
        Envelope envelope;
        try {
            envelope = WireFormat.read(headerValue, data).orElseThrow();
        } catch (InvalidPayloadException malformed) {
            return new Violation(
                    FailureReason.NO_SCHEMA_ID,
                    () -> "The " + required.part + " has no schema id: " + malformed.getMessage() + ".");
        }
        Violation violation = check(envelope, field.isTruncated());
        if (violation == null && !required.needsParsedSchema() && envelope.id() instanceof SchemaId.Id(int id)) {
            acceptedId = id;
        }
        return violation;
    }

    private @Nullable Violation check(Envelope envelope, boolean truncated) {
        SchemaId id = envelope.id();
        KnownSchema known = find(id);
        if (known == null) {
            return new Violation(
                    FailureReason.UNKNOWN_SCHEMA,
                    () -> about(id) + "is not in this cluster's schema registry. Register the schema, and check the"
                            + " producer's schema.registry.url.");
        }
        try {
            return known.check(envelope, truncated);
        } catch (InvalidPayloadException invalid) {
            return new Violation(
                    FailureReason.INVALID_PAYLOAD,
                    () -> "The " + required.part + " does not match its schema (" + id + "): " + invalid.getMessage()
                            + ".");
        } catch (InvalidSchemaException invalid) {
            return new Violation(
                    FailureReason.UNKNOWN_SCHEMA, () -> about(id) + "cannot be parsed: " + invalid.getMessage() + ".");
        }
    }

    private @Nullable KnownSchema find(SchemaId id) {
        if (last != null && last.id.equals(id)) return last;
        Schema schema = switch (id) {
            case SchemaId.Id(int number) -> state.schema(contextOfIds(), number);
            case SchemaId.Guid(var guid) -> findByGuid(guid);
        };
        last = schema == null ? null : new KnownSchema(id, schema);
        return last;
    }

    /// Schemas in several contexts can share a GUID, and still refer to different schemas, each in its own context.
    /// That matters only once they are parsed.
    private @Nullable Schema findByGuid(UUID guid) {
        if (!required.needsParsedSchema()) return state.schema(guid);
        String context = contextOfIds();
        Optional<Schema> local = state.schemas(guid)
                .filter(schema -> schema.context().equals(context))
                .findFirst();
        return local.isPresent() ? local.get() : state.schema(guid);
    }

    /// An alias can lead to another context, which has ids of its own.
    private String contextOfIds() {
        return state.resolveAlias(required.scope).context();
    }

    private String about(SchemaId id) {
        return "The schema of the " + required.part + " (" + id + ") ";
    }

    private final class KnownSchema {
        private final SchemaId id;
        private final Schema schema;
        private @Nullable ParsedSchema parsed;

        /// The message type that was last found to be registered under its subject.
        private @Nullable List<Integer> registeredPath;

        KnownSchema(SchemaId id, Schema schema) {
            this.id = id;
            this.schema = schema;
        }

        @Nullable
        Violation check(Envelope envelope, boolean truncated) throws InvalidPayloadException, InvalidSchemaException {
            // The subject comes first, so that a schema of another topic is not parsed.
            boolean byTopic = required.isByTopic();
            List<Integer> path = byTopic ? List.of() : body(envelope).messagePath();
            if (!path.equals(registeredPath)) {
                Violation violation = checkSubject(path);
                if (violation != null) return violation;
                registeredPath = path;
            }
            if (required.rule.level() != Level.PAYLOAD) return null;
            if (truncated) {
                return new Violation(
                        FailureReason.UNREADABLE_BATCH,
                        () -> "The " + required.part + " is larger than " + BatchScan.MAX_FIELD_BYTES
                                + " bytes after decompression, which is the limit for validating a payload.");
            }
            envelope.validate(parsed());
            return null;
        }

        private Envelope.Body body(Envelope envelope) throws InvalidPayloadException {
            return envelope.body(schema.content().type());
        }

        private @Nullable Violation checkSubject(List<Integer> messagePath) throws InvalidSchemaException {
            List<SubjectName> names = required.isByTopic()
                    ? required.topicSubjects
                    : required.rule.binding().subjects(parsed().recordName(messagePath)).stream()
                            .map(SubjectName::parse)
                            .toList();
            if (names.isEmpty()) {
                return new Violation(
                        FailureReason.WRONG_SUBJECT,
                        () -> about(id) + "has no record name, which the topic's subject name strategy needs.");
            }
            for (SubjectName name : names) if (isIn(state.subject(state.resolveAlias(name)))) return null;
            SubjectName subject = state.resolveAlias(names.getFirst());
            return new Violation(
                    FailureReason.WRONG_SUBJECT,
                    () -> about(id) + "is not registered under the subject " + subject.qualified()
                            + ". Register it there, or check the producer's subject name strategy.");
        }

        private boolean isIn(Subject subject) {
            UUID guid = schema.guid();
            return subject.hasGuid(guid.getMostSignificantBits(), guid.getLeastSignificantBits())
                    && (id instanceof SchemaId.Guid || subject.hasId(schema.id()));
        }

        private ParsedSchema parsed() throws InvalidSchemaException {
            if (parsed == null) parsed = parsedSchemas.get(state, schema);
            return parsed;
        }
    }
}
