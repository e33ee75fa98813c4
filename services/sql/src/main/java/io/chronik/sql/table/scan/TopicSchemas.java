package io.chronik.sql.table.scan;

import io.chronik.admin.AdminResults;
import io.chronik.admin.Failure;
import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.admin.scan.RecordCursor;
import io.chronik.admin.schema.RecordPart;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.RegistryError;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.wire.Envelope;
import io.chronik.schemas.wire.SchemaId;
import io.chronik.schemas.wire.WireFormat;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/// The schemas of one topic's records, as one query's principal may see them. Thread-safe.
///
/// If the registry does not respond, the query fails. A schema that is unknown or forbidden makes records undecodable.
final class TopicSchemas {
    /// Binary values can seem to have a different schema id each.
    private static final int MAX_MISSES = 256;

    private static final int MAX_CACHED_CHARS = 4 << 20;

    /// Shared by the queries of a process, which fetch the text with their own permissions. Guarded by itself.
    private static final Map<SchemaSource, ParsedSchema> PARSED = new HashMap<>();

    private static long cachedChars;

    @SuppressWarnings("ArrayRecordComponent") // It is never compared.
    record Decoded(byte[] json, SchemaId id, List<Integer> messagePath, ParsedSchema schema) {}

    private record Lookup(@Nullable ParsedSchema schema, String problem) {}

    private final LogReads reads;
    private final String topic;
    private final Map<RecordPart, Map<SchemaId, Lookup>> lookups =
            Map.of(RecordPart.KEY, new ConcurrentHashMap<>(), RecordPart.VALUE, new ConcurrentHashMap<>());
    private int misses;
    private volatile boolean wasDenied;
    private volatile @Nullable Boolean hasKeySubject;

    TopicSchemas(LogReads reads, String topic) {
        this.reads = reads;
        this.topic = topic;
    }

    /// Whether the principal was denied a schema.
    boolean wasDenied() {
        return wasDenied;
    }

    /// Null if the bytes do not name a schema.
    @Nullable
    Decoded decode(RecordPart part, RecordCursor record) throws InvalidPayloadException {
        ByteBuffer data = Objects.requireNonNull(part == RecordPart.KEY ? record.key() : record.value());
        ByteBuffer header = null;
        for (var candidate : record.headers()) {
            if (candidate.key().equals(part.header()) && candidate.value() != null)
                header = ByteBuffer.wrap(candidate.value());
        }
        // Keys are often binary numbers, which can look like a prefix.
        if (header == null && (WireFormat.prefixId(data) <= 0 || (part == RecordPart.KEY && !hasKeySubject())))
            return null;
        Envelope envelope = WireFormat.read(header, data).orElseThrow();
        ParsedSchema schema = schema(part, envelope.id());
        try {
            Envelope.Body body = envelope.body(schema.type());
            String json = schema.codec(body.messagePath()).toJson(body.payload());
            return new Decoded(json.getBytes(StandardCharsets.UTF_8), envelope.id(), body.messagePath(), schema);
        } catch (InvalidPayloadException e) {
            throw new InvalidPayloadException(
                    "it does not match the schema with " + envelope.id() + ": " + e.getMessage());
        }
    }

    ParsedSchema schema(RecordPart part, SchemaId id) throws InvalidPayloadException {
        Map<SchemaId, Lookup> known = Objects.requireNonNull(lookups.get(part));
        Lookup lookup = known.get(id);
        if (lookup == null) lookup = lookUp(part.subjectOf(topic), id, known);
        if (lookup.schema() == null)
            throw new InvalidPayloadException("the schema with " + id + " cannot be used: " + lookup.problem());
        return lookup.schema();
    }

    /// The newest schema of the subject that serializers use by default.
    Optional<SchemaId> latestId(RecordPart part) {
        try {
            return reads.call(source -> source.registry().findLatest(part.subjectOf(topic)))
                    .map(version -> new SchemaId.Id(version.id()));
        } catch (Failure | KafkaException e) {
            failIfOutage(e);
            return Optional.empty();
        }
    }

    private boolean hasKeySubject() {
        Boolean exists = hasKeySubject;
        if (exists == null) {
            exists = latestId(RecordPart.KEY).isPresent();
            hasKeySubject = exists;
        }
        return exists;
    }

    private synchronized Lookup lookUp(String subject, SchemaId id, Map<SchemaId, Lookup> known) {
        Lookup lookup = known.get(id);
        if (lookup != null) return lookup;
        if (misses >= MAX_MISSES) return new Lookup(null, "the topic has too many unknown schema ids");
        lookup = fetch(subject, id);
        if (lookup.schema() == null) misses++;
        known.put(id, lookup);
        return lookup;
    }

    private Lookup fetch(String subject, SchemaId id) {
        SchemaSource text;
        try {
            text = reads.call(source ->
                    source.registry().source(subject, source.registry().schemaUsedFor(id, subject)));
        } catch (Failure | KafkaException e) {
            failIfOutage(e);
            wasDenied |= RegistryError.hasStatus(e, 401) || RegistryError.hasStatus(e, 403);
            return new Lookup(
                    null, RegistryError.hasStatus(e, 404) ? "it is not in the registry" : AdminResults.reason(e));
        }
        try {
            return new Lookup(parse(text), "");
        } catch (Failure invalid) {
            return new Lookup(null, AdminResults.reason(invalid));
        }
    }

    private void failIfOutage(RuntimeException e) {
        if (e instanceof Failure failure && RegistryConnection.isUnsupported(failure)) return;
        if (RegistryError.of(e).filter(error -> error.status() < 500).isEmpty())
            throw new Failure("Cannot read the schemas of the topic " + topic + ": " + AdminResults.reason(e), e);
    }

    private static ParsedSchema parse(SchemaSource source) {
        synchronized (PARSED) {
            ParsedSchema schema = PARSED.get(source);
            if (schema != null) return schema;
            schema = RegistryClient.parse(source);
            if (cachedChars > MAX_CACHED_CHARS) {
                PARSED.clear();
                cachedChars = 0;
            }
            cachedChars += source.text().length();
            source.dependencies()
                    .forEach(dependency -> cachedChars += dependency.text().length());
            PARSED.put(source, schema);
            return schema;
        }
    }
}
