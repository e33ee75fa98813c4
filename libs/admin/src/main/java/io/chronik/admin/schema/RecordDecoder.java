package io.chronik.admin.schema;

import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.TypedReader;
import io.chronik.schemas.connect.ConnectEnvelope;
import io.chronik.schemas.protocol.RegistryResponse;
import io.chronik.schemas.wire.Envelope;
import io.chronik.schemas.wire.SchemaId;
import io.chronik.schemas.wire.WireFormat;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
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
    private final Consumer<SchemaLookup> report;

    public RecordDecoder(RegistryClient client, SchemaCache cache, LongSupplier nowMs) {
        this(client, cache, nowMs, new ImpossibleIds(client, nowMs), _ -> {});
    }

    private RecordDecoder(
            RegistryClient client,
            SchemaCache cache,
            LongSupplier nowMs,
            ImpossibleIds impossibleIds,
            Consumer<SchemaLookup> report) {
        this.client = client;
        this.cache = cache;
        this.nowMs = nowMs;
        this.impossibleIds = impossibleIds;
        this.report = report;
    }

    /// A decoder with the same cache that reports, for each key and value, the lookups that its result relies on.
    /// [SchemaLookups] collects them. Nothing is reported for a result that is due to [#isRegistryUnavailable].
    public RecordDecoder reportingTo(Consumer<SchemaLookup> lookups) {
        return this == NONE ? this : new RecordDecoder(client, cache, nowMs, impossibleIds, lookups);
    }

    /// @param header the value of the record's last [schema id header][RecordPart#header()], if it has one
    public Decoded decode(String topic, RecordPart part, @Nullable ByteBuffer header, ByteBuffer data) {
        return decode(topic, part, header, data, (envelope, found) -> decode(envelope, found.schema()));
    }

    /// A key as SQL sees it. Unlike [#decode], it takes a prefix for one only if it names
    /// [a schema of keys][BoundSubjects#isKeySchema].
    public Decoded key(String topic, @Nullable ByteBuffer header, ByteBuffer data) {
        return decode(topic, RecordPart.KEY, header, data, (envelope, found) -> {
            try {
                return header != null || isKeySchema(topic, envelope.id(), found)
                        ? decode(envelope, found.schema())
                        : Decoded.PLAIN;
            } catch (Failure | KafkaException e) {
                return new Decoded.Undecodable("schema " + envelope.id() + ": " + AdminResults.reason(e));
            }
        });
    }

    /// Like [#decode], but returns [Decoded.Typed] for a record with a schema, and for an envelope of Kafka Connect.
    /// A change in the registry takes effect within 5 s.
    public Decoded typed(String topic, RecordPart part, @Nullable ByteBuffer header, ByteBuffer data) {
        if (this != NONE && header == null && data.hasArray()) {
            int from = data.arrayOffset() + data.position();
            int to = from + data.remaining();
            ConnectEnvelope envelope = ConnectEnvelope.Start.isIn(data.array(), from, to)
                    ? ConnectEnvelope.read(data.array(), from, to)
                    : null;
            if (envelope != null)
                return new Decoded.Typed(envelope.json(), envelope.dataType(), Optional.empty(), Optional.empty());
        }
        return decode(topic, part, header, data, (envelope, found) -> typed(topic, part, envelope, found));
    }

    /// Whether records of the topic that relied on these lookups would still be decoded as they were. It asks the
    /// registry. If not, the cache is emptied, so that they are decoded by the new answers from now on.
    ///
    /// @throws Failure if the registry does not respond
    public boolean areCurrent(String topic, Collection<SchemaLookup> lookups) {
        if (SchemaLookups.areCurrent(client, topic, lookups)) return true;
        cache.clear();
        impossibleIds.forget();
        return false;
    }

    /// See [LaterVersions#renames]. It asks the registry, and is empty if that rejects the requests.
    ///
    /// @throws Failure if the registry does not respond
    public FieldRenames renames(String topic, Collection<String> otherSubjects, Collection<SchemaLookup> lookups) {
        try {
            return new LaterVersions(client, topic).renames(RecordPart.VALUE, otherSubjects, lookups);
        } catch (Failure e) {
            if (RegistryError.isOutage(e)) throw e;
            return FieldRenames.NONE;
        }
    }

    /// The renames in the subject of a record, and in its message. They are cached like its schema.
    ///
    /// @throws Failure if the registry does not respond, and never has for them
    public FieldRenames renames(String topic, RecordPart part, Decoded.Typed record) {
        LaterVersions.Basis basis = record.basis().orElse(null);
        if (basis == null) return FieldRenames.NONE;
        List<SchemaLookup> lookups = record.lookup().stream().toList();
        SchemaCache.Tables tables = cache.tables();
        SchemaCache.Subject key = new SchemaCache.Subject(topic, part, basis, lookups);
        SchemaCache.Renames old = tables.renames.get(key);
        if (old != null && nowMs.getAsLong() < old.expiresMs()) return old.renames();
        SchemaCache.View view = view(tables, topic, old == null);
        try {
            FieldRenames renames =
                    ask(view, all -> all.renames(part, List.of(basis.subject()), lookups), FieldRenames.NONE);
            tables.renames.put(key, new SchemaCache.Renames(renames, view.expiresMs()), 1);
            return renames;
        } catch (Failure | KafkaException outage) {
            if (old != null) return old.renames();
            throw outage;
        }
    }

    private Decoded typed(String topic, RecordPart part, Envelope envelope, SchemaCache.Lookup.Found found) {
        try {
            Envelope.Body body = envelope.body(found.schema().type());
            SchemaCache.Reader reader =
                    reader(new SchemaCache.Key(topic, part, envelope.id()), found, body.messagePath());
            report.accept(reader.answer());
            TypedReader typed = reader.typed();
            return new Decoded.Typed(
                    typed.toJson(body.payload()), typed.dataType(), reader.basis(), Optional.of(reader.answer()));
        } catch (InvalidPayloadException e) {
            return new Decoded.Undecodable("does not match schema " + envelope.id() + ": " + e.getMessage());
        } catch (Failure | KafkaException e) {
            return new Decoded.Undecodable(
                    "the later versions of schema " + envelope.id() + ": " + AdminResults.reason(e));
        }
    }

    private SchemaCache.Reader reader(SchemaCache.Key key, SchemaCache.Lookup.Found found, List<Integer> path)
            throws InvalidPayloadException {
        SchemaCache.Tables tables = cache.tables();
        SchemaCache.Message message = new SchemaCache.Message(key.topic(), found.answer(), path);
        SchemaCache.Reader old = tables.readers.get(message);
        if (old != null && nowMs.getAsLong() < old.expiresMs()) return old;
        SchemaCache.View view = view(tables, key.topic(), old == null);
        LaterVersions.Found later;
        try {
            // A user who may not read the subject has the schema alone.
            later = ask(
                    view,
                    versions -> versions.of(key.part(), key.id(), found.schema(), path),
                    LaterVersions.Found.NONE);
        } catch (Failure | KafkaException outage) {
            if (old != null) return old;
            throw outage;
        }
        SchemaLookup answer = SchemaLookup.typed(key.part(), key.id(), path, later);
        TypedReader typed = old != null && old.answer().equals(answer)
                ? old.typed()
                : found.schema().typedReader(path, later.versions());
        SchemaCache.Reader reader = new SchemaCache.Reader(typed, later.basis(), answer, view.expiresMs());
        tables.readers.put(message, reader, 1);
        return reader;
    }

    private boolean isKeySchema(String topic, SchemaId id, SchemaCache.Lookup.Found found) {
        SchemaCache.Tables tables = cache.tables();
        SchemaCache.Message message = new SchemaCache.Message(topic, found.answer(), List.of());
        SchemaCache.KeyUse use = tables.keyUses.get(message);
        if (use == null || nowMs.getAsLong() >= use.expiresMs()) {
            SchemaCache.View view = view(tables, topic, use == null);
            try {
                boolean isKey = ask(view, versions -> versions.subjects().isKeySchema(id, found.schema()), false);
                use = new SchemaCache.KeyUse(isKey, SchemaLookup.key(id, isKey), view.expiresMs());
                tables.keyUses.put(message, use, 1);
            } catch (Failure | KafkaException outage) {
                if (use == null) throw outage;
            }
        }
        report.accept(use.answer());
        return use.isKeySchema();
    }

    /// @param mustBeNew for a schema that is seen for the first time, and may be newer than the last view
    private SchemaCache.View view(SchemaCache.Tables tables, String topic, boolean mustBeNew) {
        long now = nowMs.getAsLong();
        SchemaCache.View view = tables.views.get(topic);
        if (view == null || mustBeNew || now >= view.expiresMs()) {
            view = new SchemaCache.View(new LaterVersions(client, topic), now + SchemaCache.TTL_MS);
            tables.views.put(topic, view, 1);
        }
        return view;
    }

    /// Throws only if the registry does not respond.
    private <T> T ask(SchemaCache.View view, Function<LaterVersions, T> request, T ifRejected) {
        if (isRegistryUnavailable()) throw new Failure("the registry does not respond");
        try {
            synchronized (view.versions()) {
                return request.apply(view.versions());
            }
        } catch (Failure | KafkaException e) {
            if (!RegistryError.isOutage(e)) return ifRejected;
            cache.onOutage(AdminResults.reason(e), nowMs.getAsLong());
            throw e;
        }
    }

    private Decoded decode(
            String topic,
            RecordPart part,
            @Nullable ByteBuffer header,
            ByteBuffer data,
            BiFunction<Envelope, SchemaCache.Lookup.Found, Decoded> reader) {
        // Registries start at id 1, and every small big-endian long would have id 0.
        if (this == NONE || (header == null && WireFormat.prefixId(data) <= 0)) return Decoded.PLAIN;
        Envelope envelope;
        try {
            envelope = WireFormat.read(header, data).orElseThrow();
        } catch (InvalidPayloadException e) {
            return new Decoded.Undecodable(String.valueOf(e.getMessage()));
        }
        SchemaCache.Lookup lookup = lookUp(new SchemaCache.Key(topic, part, envelope.id()));
        if (lookup == null) {
            String reason = cache.outage(nowMs.getAsLong()).orElse("the registry does not respond");
            return new Decoded.Undecodable("schema " + envelope.id() + ": " + reason);
        }
        report.accept(lookup.answer());
        return switch (lookup) {
            case SchemaCache.Lookup.Found found -> reader.apply(envelope, found);
            // Keys are often binary numbers, for which an unknown id is no news.
            case SchemaCache.Lookup.Miss miss
            when miss.isUnknown() && part == RecordPart.KEY && header == null -> Decoded.PLAIN;
            case SchemaCache.Lookup.Miss miss ->
                new Decoded.Undecodable("schema " + envelope.id() + ": " + miss.reason());
        };
    }

    /// Whether the registry has lately failed to respond, so that an undecodable record may be decodable later.
    public boolean isRegistryUnavailable() {
        return cache.outage(nowMs.getAsLong()).isPresent();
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

    /// Null if the registry does not respond, and never has for this key.
    private SchemaCache.@Nullable Lookup lookUp(SchemaCache.Key key) {
        SchemaCache.Tables tables = cache.tables();
        SchemaCache.Lookup lookup = tables.get(key, nowMs.getAsLong());
        if (lookup != null) return lookup;
        // Ids rarely change their meaning, so an expired schema is better than none.
        if (isRegistryUnavailable()) return tables.evenIfExpired(key);
        if (impossibleIds.contains(key.id()))
            return new SchemaCache.Lookup.Miss("not in the registry", true, SchemaLookup.impossible(key.id()));
        SchemaCache.View view = view(tables, key.topic(), false);
        BoundSubjects subjects = view.versions().subjects();
        try {
            lookup = parse(key, subjects.source(key.part(), key.id()));
        } catch (Failure | KafkaException e) {
            if (RegistryError.isOutage(e)) {
                cache.onOutage(AdminResults.reason(e), nowMs.getAsLong());
                return tables.evenIfExpired(key);
            }
            impossibleIds.onMiss();
            boolean isUnknown = RegistryError.hasStatus(e, 404);
            lookup = new SchemaCache.Lookup.Miss(
                    isUnknown ? subjects.absence(key.part()) : AdminResults.reason(e),
                    isUnknown,
                    SchemaLookup.missed(key.part(), key.id(), isUnknown));
        }
        tables.put(key, lookup, view.expiresMs());
        return lookup;
    }

    private static SchemaCache.Lookup parse(SchemaCache.Key key, SchemaSource source) {
        SchemaLookup answer = SchemaLookup.found(key.part(), key.id(), source);
        try {
            return new SchemaCache.Lookup.Found(ParsedSchemas.of(source), ParsedSchemas.chars(source), answer);
        } catch (Failure invalid) {
            return new SchemaCache.Lookup.Miss(AdminResults.reason(invalid), false, answer);
        }
    }
}
