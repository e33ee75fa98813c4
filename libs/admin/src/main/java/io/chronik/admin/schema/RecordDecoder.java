package io.chronik.admin.schema;

import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.TypedReader;
import io.chronik.schemas.connect.ConnectEnvelope;
import io.chronik.schemas.protocol.RegistryResponse;
import io.chronik.schemas.wire.Envelope;
import io.chronik.schemas.wire.WireFormat;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/// Decodes keys and values in the wire format to JSON. It asks the registry only when a record seems to have a schema,
/// and never fails: what it cannot decode is left as bytes. As thread-safe as the client's transport.
public final class RecordDecoder {
    /// Leaves every record as it is.
    public static final RecordDecoder NONE = new RecordDecoder(
            new RegistryClient(_ -> RegistryResponse.error(404, "decoding is off")), new SchemaCache(), () -> 0);

    private final RegistryClient client;
    private final SchemaCache cache;
    private final LongSupplier nowMs;
    private final ImpossibleIds impossibleIds;

    public RecordDecoder(RegistryClient client, SchemaCache cache, LongSupplier nowMs) {
        this.client = client;
        this.cache = cache;
        this.nowMs = nowMs;
        impossibleIds = new ImpossibleIds(client, nowMs);
    }

    /// @param header the value of the record's last [schema id header][RecordPart#header()], if it has one
    public Decoded decode(String topic, RecordPart part, @Nullable ByteBuffer header, ByteBuffer data) {
        return decode(topic, part, header, data, RecordDecoder::decode);
    }

    /// Like [#decode], but returns [Decoded.Typed] for a record with a schema, and for an envelope of Kafka Connect.
    /// A new version of the schema takes effect within 5 s.
    public Decoded typed(String topic, RecordPart part, @Nullable ByteBuffer header, ByteBuffer data) {
        if (this != NONE && header == null && data.hasArray()) {
            int from = data.arrayOffset() + data.position();
            int to = from + data.remaining();
            ConnectEnvelope envelope = ConnectEnvelope.Start.isIn(data.array(), from, to)
                    ? ConnectEnvelope.read(data.array(), from, to)
                    : null;
            if (envelope != null) return new Decoded.Typed(envelope.json(), envelope.dataType(), Optional.empty());
        }
        return decode(topic, part, header, data, (envelope, schema) -> typed(topic, part, envelope, schema));
    }

    /// Whether records that were read on this basis still have the same typed form. It asks the registry.
    ///
    /// @throws Failure if the registry does not respond
    public boolean isCurrent(LaterVersions.Basis basis) {
        return LaterVersions.isCurrent(client, basis);
    }

    private Decoded typed(String topic, RecordPart part, Envelope envelope, ParsedSchema schema) {
        SchemaCache.Key key = new SchemaCache.Key(part.subjectOf(topic), envelope.id());
        try {
            Envelope.Body body = envelope.body(schema.type());
            SchemaCache.Message message = new SchemaCache.Message(key, body.messagePath());
            SchemaCache.Reader reader = cache.reader(message);
            if (reader == null || nowMs.getAsLong() >= reader.expiresMs())
                reader = renew(topic, part, message, schema, reader);
            TypedReader typed = reader.typed();
            return new Decoded.Typed(typed.toJson(body.payload()), typed.dataType(), reader.basis());
        } catch (InvalidPayloadException e) {
            return new Decoded.Undecodable("does not match schema " + envelope.id() + ": " + e.getMessage());
        } catch (Failure | KafkaException e) {
            return new Decoded.Undecodable(
                    "the later versions of schema " + envelope.id() + ": " + AdminResults.reason(e));
        }
    }

    private SchemaCache.Reader renew(
            String topic,
            RecordPart part,
            SchemaCache.Message message,
            ParsedSchema schema,
            SchemaCache.@Nullable Reader old)
            throws InvalidPayloadException {
        long now = nowMs.getAsLong();
        if (cache.hasOutage(now)) {
            if (old != null) return old;
            throw new Failure("the registry does not respond");
        }
        try {
            if (old != null && old.basis().filter(this::isCurrent).isPresent())
                return cache.put(message, old.typed(), old.basis(), now);
            LaterVersions.Found later = new LaterVersions(client, RegistryClient::parse)
                    .of(topic, part, message.schema().id(), schema, message.path());
            return cache.put(message, schema.typedReader(message.path(), later.versions()), later.basis(), now);
        } catch (Failure | KafkaException e) {
            // A user who may not read the subject has the schema alone.
            if (!isOutage(e))
                return cache.put(message, schema.typedReader(message.path(), List.of()), Optional.empty(), now);
            var _ = cache.onOutage(message.schema(), AdminResults.reason(e), now);
            if (old != null) return old;
            throw e;
        }
    }

    private static boolean isOutage(RuntimeException e) {
        boolean isDisabled = e instanceof Failure failure && RegistryConnection.isUnsupported(failure);
        return !isDisabled && RegistryError.of(e).map(RegistryError::status).orElse(503) >= 500;
    }

    private Decoded decode(
            String topic,
            RecordPart part,
            @Nullable ByteBuffer header,
            ByteBuffer data,
            BiFunction<Envelope, ParsedSchema, Decoded> reader) {
        // Registries start at id 1, and every small big-endian long would have id 0.
        if (this == NONE || (header == null && WireFormat.prefixId(data) <= 0)) return Decoded.PLAIN;
        Envelope envelope;
        try {
            envelope = WireFormat.read(header, data).orElseThrow();
        } catch (InvalidPayloadException e) {
            return new Decoded.Undecodable(String.valueOf(e.getMessage()));
        }
        return switch (lookUp(new SchemaCache.Key(part.subjectOf(topic), envelope.id()))) {
            case SchemaCache.Lookup.Found found -> reader.apply(envelope, found.schema());
            // Keys are often binary numbers, for which an unknown id is no news.
            case SchemaCache.Lookup.Miss miss
            when miss.isUnknown() && part == RecordPart.KEY && header == null -> Decoded.PLAIN;
            case SchemaCache.Lookup.Miss miss ->
                new Decoded.Undecodable("schema " + envelope.id() + ": " + miss.reason());
        };
    }

    /// Whether the registry has lately failed to respond, so that an undecodable record may be decodable later.
    public boolean isRegistryUnavailable() {
        return cache.hasOutage(nowMs.getAsLong());
    }

    private static Decoded decode(Envelope envelope, ParsedSchema schema) {
        try {
            Envelope.Body body = envelope.body(schema.type());
            return new Decoded.AsJson(
                    schema.codec(body.messagePath()).toJson(body.payload()),
                    UsedSchema.of(schema.type(), envelope.id(), body.messagePath()));
        } catch (InvalidPayloadException e) {
            return new Decoded.Undecodable("does not match schema " + envelope.id() + ": " + e.getMessage());
        }
    }

    private SchemaCache.Lookup lookUp(SchemaCache.Key key) {
        SchemaCache.Lookup lookup = cache.get(key, nowMs.getAsLong());
        if (lookup != null) return lookup;
        if (impossibleIds.contains(key.id())) return new SchemaCache.Lookup.Miss("not in the registry", true);
        try {
            lookup = parse(client.source(key.subject(), client.schemaUsedFor(key.id(), key.subject())));
        } catch (Failure | KafkaException e) {
            if (isOutage(e)) return cache.onOutage(key, AdminResults.reason(e), nowMs.getAsLong());
            impossibleIds.onMiss();
            boolean isUnknown = RegistryError.hasStatus(e, 404);
            lookup = new SchemaCache.Lookup.Miss(isUnknown ? "not in the registry" : AdminResults.reason(e), isUnknown);
        }
        cache.put(key, lookup, nowMs.getAsLong());
        return lookup;
    }

    private static SchemaCache.Lookup parse(SchemaSource source) {
        long chars = source.text().length();
        for (SchemaSource.Dependency dependency : source.dependencies())
            chars += dependency.text().length();
        try {
            return new SchemaCache.Lookup.Found(RegistryClient.parse(source), chars);
        } catch (Failure invalid) {
            return new SchemaCache.Lookup.Miss(AdminResults.reason(invalid), false);
        }
    }
}
