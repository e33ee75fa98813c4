package io.chronik.sql.table.scan;

import io.chronik.admin.scan.CommittedRecords;
import io.chronik.admin.scan.TopicSource;
import io.chronik.admin.schema.BoundSubjects;
import io.chronik.admin.schema.ImpossibleIds;
import io.chronik.admin.schema.LaterVersions;
import io.chronik.admin.schema.ParsedSchemas;
import io.chronik.admin.schema.RecordPart;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.RegistryError;
import io.chronik.admin.schema.SchemaLookup;
import io.chronik.admin.schema.SchemaLookups;
import io.chronik.admin.schema.SchemaVersion;
import io.chronik.base.BoundedCache;
import io.chronik.base.Cap;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.TypedReader;
import io.chronik.schemas.wire.Envelope;
import io.chronik.schemas.wire.SchemaId;
import io.chronik.schemas.wire.WireFormat;
import io.chronik.sql.table.columns.ValueSchema;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/// The schemas of one topic's records, as one query's principal may see them. Thread-safe.
///
/// If the registry does not respond, the query fails. A schema that is unknown or forbidden makes records undecodable.
public final class TopicSchemas {
    /// Binary values can seem to have a different schema id each.
    private static final Cap MAX_MISSES = Cap.of("sql.schemas.misses", 20_000, 1);

    private static final Lookup UNKNOWN = new Lookup(null, "it is not in the registry");

    /// A key or value that names a schema.
    record Payload(SchemaId id, ParsedSchema schema, Envelope.Body body) {
        /// The value as `chronik consume` shows it.
        byte[] shown() throws InvalidPayloadException {
            return schema.codec(body.messagePath()).toJson(body.payload()).getBytes(StandardCharsets.UTF_8);
        }
    }

    /// @param subject the one whose later versions resolve the records
    public record Reader(TypedReader typed, ValueSchema schema, Optional<String> subject) {}

    private record Message(SchemaId id, List<Integer> path) {}

    private record Lookup(@Nullable ParsedSchema schema, String problem) {}

    private final LogReads reads;
    private final String topic;
    private final RegistryClient registry;
    private final BoundSubjects subjects;
    private final SchemaLookups reliedOn = new SchemaLookups(List.of());
    private final Map<RecordPart, Map<SchemaId, Lookup>> lookups =
            Map.of(RecordPart.KEY, new ConcurrentHashMap<>(), RecordPart.VALUE, new ConcurrentHashMap<>());
    private final Map<Message, Reader> readers = new ConcurrentHashMap<>();
    private final Map<Map.Entry<RecordPart, SchemaId>, String> digests = new ConcurrentHashMap<>();
    private final Map<SchemaId, Boolean> keySchemas = new ConcurrentHashMap<>();
    private final Set<LaterVersions.Basis> bases = ConcurrentHashMap.newKeySet();
    private final Map<LaterVersions.Basis, Boolean> checkedBases = new ConcurrentHashMap<>();
    private final Map<SchemaLookup, Boolean> checkedLookups = new ConcurrentHashMap<>();

    // Guarded by this object's monitor.
    private final BoundedCache<Map.Entry<RecordPart, SchemaId>, Lookup> misses = new BoundedCache<>(MAX_MISSES);
    private final ImpossibleIds impossibleIds;
    private final LaterVersions laterVersions;
    private final SchemaLookups.Check check;

    private volatile boolean wasDenied;
    private volatile @Nullable Boolean hasKeySubject;

    public TopicSchemas(LogReads reads, String topic) {
        this(reads, topic, Optional.empty());
    }

    /// @param pinned if present, values are read as they were when these were the latest versions
    public TopicSchemas(LogReads reads, String topic, Optional<Set<LaterVersions.Basis>> pinned) {
        this.reads = reads;
        this.topic = topic;
        registry = reads.call(TopicSource::registry);
        impossibleIds = new ImpossibleIds(registry, System::currentTimeMillis);
        laterVersions = new LaterVersions(registry, topic, pinned);
        subjects = laterVersions.subjects();
        check = new SchemaLookups.Check(laterVersions);
    }

    /// Whether the principal was denied a schema.
    boolean wasDenied() {
        return wasDenied;
    }

    /// Null if the bytes do not name a schema.
    @Nullable
    Payload find(RecordPart part, CommittedRecords record) throws InvalidPayloadException {
        ByteBuffer data = Objects.requireNonNull(part == RecordPart.KEY ? record.key() : record.value());
        ByteBuffer header = idHeader(part, record);
        if (header == null && WireFormat.prefixId(data) <= 0) return null;
        Envelope envelope = WireFormat.read(header, data).orElseThrow();
        if (header == null && part == RecordPart.KEY && !isKeySchema(envelope.id())) return null;
        ParsedSchema schema = schema(part, envelope.id());
        return new Payload(envelope.id(), schema, envelope.body(schema.type()));
    }

    private static @Nullable ByteBuffer idHeader(RecordPart part, CommittedRecords record) {
        ByteBuffer header = null;
        for (var candidate : record.headers()) {
            if (candidate.key().equals(part.header()) && candidate.value() != null)
                header = ByteBuffer.wrap(candidate.value());
        }
        return header;
    }

    /// @param record with a key
    public static KeyForm keyFormOf(CommittedRecords record) {
        if (!record.hasHeaders() && (record.keyLength() == 0 || record.array()[record.keyStart()] != 0))
            return KeyForm.PLAIN;
        ByteBuffer key = Objects.requireNonNull(record.key());
        ByteBuffer header = idHeader(RecordPart.KEY, record);
        if (header == null && WireFormat.prefixId(key) <= 0) return KeyForm.PLAIN;
        try {
            return new KeyForm(WireFormat.read(header, key).map(Envelope::id), header != null);
        } catch (InvalidPayloadException _) {
            return KeyForm.PLAIN;
        }
    }

    /// The digest of the schema that gives such keys their text. Empty if their bytes do.
    public Optional<String> digestOf(KeyForm form) {
        SchemaId id = form.id().orElse(null);
        try {
            return id != null && (form.isInHeader() || isKeySchema(id))
                    ? digestOf(RecordPart.KEY, id)
                    : Optional.empty();
        } catch (InvalidPayloadException _) {
            return Optional.empty();
        }
    }

    private boolean isKeySchema(SchemaId id) throws InvalidPayloadException {
        Boolean isKey = keySchemas.get(id);
        if (isKey != null) return isKey;
        ParsedSchema schema = schema(RecordPart.KEY, id);
        isKey = ask(() -> subjects.isKeySchema(id, schema)).orElse(false);
        reliedOn.add(SchemaLookup.key(id, isKey));
        keySchemas.put(id, isKey);
        return isKey;
    }

    /// The reader of values, which stays the same during the query.
    public Reader reader(SchemaId id, List<Integer> messagePath) throws InvalidPayloadException {
        Message message = new Message(id, messagePath);
        Reader reader = readers.get(message);
        if (reader != null) return reader;
        ParsedSchema schema = schema(RecordPart.VALUE, id);
        Optional<LaterVersions.Found> later = ask(() -> laterVersions.of(RecordPart.VALUE, id, schema, messagePath));
        reliedOn.add(SchemaLookup.typed(RecordPart.VALUE, id, messagePath, later.orElse(LaterVersions.Found.NONE)));
        later.map(LaterVersions.Found::bases).ifPresent(bases::addAll);
        TypedReader typed = schema.typedReader(
                messagePath, later.map(LaterVersions.Found::versions).orElse(List.of()));
        return readers.computeIfAbsent(
                message,
                _ -> new Reader(
                        typed,
                        new ValueSchema(Optional.of(id), messagePath, typed.dataType()),
                        later.flatMap(LaterVersions.Found::basis).map(LaterVersions.Basis::subject)));
    }

    /// The names that later versions give to fields of these values.
    public Set<String> laterNames(SchemaId id, List<Integer> messagePath) throws InvalidPayloadException {
        TypedReader alone = schema(RecordPart.VALUE, id).typedReader(messagePath, List.of());
        return Set.copyOf(
                reader(id, messagePath).typed.changeSince(alone).renames().values());
    }

    /// The ids and GUIDs of all schemas in the registry, whichever topic they are for.
    public Set<SchemaId> allIds() {
        Set<SchemaId> ids = new HashSet<>();
        for (SchemaVersion version : ask(registry::allVersions).orElse(List.of())) {
            ids.add(new SchemaId.Id(version.id()));
            version.guid().ifPresent(guid -> ids.add(new SchemaId.Guid(UUID.fromString(guid))));
        }
        return ids;
    }

    /// The formats of a subject's versions, by their ids.
    public Map<SchemaId, SchemaType> schemasOf(String subject) {
        return ask(() -> laterVersions.schemasOf(subject)).orElse(Map.of());
    }

    /// What the typed forms of the values that were read depend on.
    public List<LaterVersions.Basis> bases() {
        return bases.stream()
                .sorted(Comparator.comparing(LaterVersions.Basis::subject))
                .toList();
    }

    /// All that the keys and values that were read depend on.
    public List<SchemaLookup> lookups() {
        return reliedOn.all();
    }

    /// See [LaterVersions#digest]. Empty if no record has named a schema, so that other topics need no registry.
    Optional<String> subjectsDigest() {
        if (lookups().isEmpty()) return Optional.empty();
        List<String> others = bases().stream().map(LaterVersions.Basis::subject).toList();
        return ask(() -> laterVersions.digest(others) + strayDigests()).or(() -> Optional.of(""));
    }

    /// The digests of the schemas that records have used, and that none of the topic's subjects has.
    private String strayDigests() {
        return readers.entrySet().stream()
                .filter(each -> each.getValue().subject().isEmpty())
                .map(each -> each.getKey().id())
                .distinct()
                .filter(id ->
                        subjects.usage(RecordPart.VALUE, id, Optional.empty()).isEmpty())
                .flatMap(id -> digestOf(id).stream())
                .sorted()
                .collect(Collectors.joining());
    }

    /// The digest of the schema of values that has this id. Empty if it cannot be used.
    public Optional<String> digestOf(SchemaId id) {
        return digestOf(RecordPart.VALUE, id);
    }

    private Optional<String> digestOf(RecordPart part, SchemaId id) {
        try {
            var _ = schema(part, id);
            return Optional.ofNullable(digests.get(Map.entry(part, id)));
        } catch (InvalidPayloadException _) {
            return Optional.empty();
        }
    }

    /// Whether the principal gets the same answer.
    public boolean isCurrent(SchemaLookup lookup) {
        return checkedLookups.computeIfAbsent(
                lookup, _ -> ask(() -> check.isCurrent(lookup)).orElse(false));
    }

    /// Whether the principal may read the subject, and it resolves records as it did on this basis.
    boolean isCurrent(LaterVersions.Basis basis) {
        return checkedBases.computeIfAbsent(
                basis,
                _ -> ask(() -> LaterVersions.isCurrent(registry, basis)
                                && !laterVersions.dependsOnDeleted(basis.subject()))
                        .orElse(false));
    }

    /// Whether records of this schema, which an earlier query has read, still have the same type for this principal.
    boolean isCurrent(ValueSchema schema) {
        try {
            return schema.id().isEmpty()
                    || reader(schema.id().get(), schema.messagePath()).schema.equals(schema);
        } catch (InvalidPayloadException e) {
            return false;
        }
    }

    /// Empty if the registry rejects the request.
    private synchronized <T> Optional<T> ask(Supplier<T> request) {
        try {
            return Optional.of(reads.call(_ -> request.get()));
        } catch (Failure | KafkaException e) {
            failIfOutage(e);
            wasDenied |= isDenial(e);
            return Optional.empty();
        }
    }

    private static boolean isDenial(RuntimeException e) {
        return RegistryError.hasStatus(e, 401) || RegistryError.hasStatus(e, 403);
    }

    ParsedSchema schema(RecordPart part, SchemaId id) throws InvalidPayloadException {
        Map<SchemaId, Lookup> known = Objects.requireNonNull(lookups.get(part));
        Lookup lookup = known.get(id);
        if (lookup == null) lookup = lookUp(part, id, known);
        if (lookup.schema() == null)
            throw new InvalidPayloadException("the schema with " + id + " cannot be used: " + lookup.problem());
        return lookup.schema();
    }

    /// The newest schema of the subject that is named after the topic.
    Optional<SchemaId> latestId(RecordPart part) {
        try {
            return reads.call(_ -> subjects.latest(part)).map(version -> new SchemaId.Id(version.id()));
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

    private synchronized Lookup lookUp(RecordPart part, SchemaId id, Map<SchemaId, Lookup> known) {
        Lookup lookup = known.get(id);
        if (lookup == null) lookup = misses.get(Map.entry(part, id));
        if (lookup != null) return lookup;
        if (reads.call(_ -> impossibleIds.contains(id))) {
            reliedOn.add(SchemaLookup.impossible(id));
            return UNKNOWN;
        }
        lookup = fetch(part, id);
        if (lookup.schema() != null) known.put(id, lookup);
        else {
            impossibleIds.onMiss();
            misses.put(Map.entry(part, id), lookup, 1);
        }
        return lookup;
    }

    private Lookup fetch(RecordPart part, SchemaId id) {
        SchemaSource text;
        try {
            text = reads.call(_ -> subjects.source(part, id));
        } catch (Failure | KafkaException e) {
            failIfOutage(e);
            // A key that only looks like a prefix can name any schema.
            wasDenied |= isDenial(e) && (part == RecordPart.VALUE || hasKeySubject());
            boolean isUnknown = RegistryError.hasStatus(e, 404);
            reliedOn.add(SchemaLookup.missed(part, id, isUnknown));
            return new Lookup(null, isUnknown ? "it is " + subjects.absence(part) : AdminResults.reason(e));
        }
        SchemaLookup found = SchemaLookup.found(part, id, text);
        reliedOn.add(found);
        digests.put(Map.entry(part, id), found.answer());
        try {
            return new Lookup(ParsedSchemas.of(text), "");
        } catch (Failure invalid) {
            return new Lookup(null, AdminResults.reason(invalid));
        }
    }

    private void failIfOutage(RuntimeException e) {
        if (RegistryError.isOutage(e))
            throw new Failure("Cannot read the schemas of the topic " + topic + ": " + AdminResults.reason(e), e);
    }
}
