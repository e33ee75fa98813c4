package io.chronik.admin.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.base.BoundedCache;
import io.chronik.base.Cap;
import io.chronik.base.Digests;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.wire.SchemaId;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/// What a decoded key or value relied on: a question to the registry about a schema id, and a digest of the answer.
/// The answer covers the topic's binding, aliases and deleted versions, and it can be that there is no such schema.
/// While [SchemaLookups#areCurrent] holds, the same bytes decode to the same result. Indexes and copies store it.
///
/// @param id a number or a GUID
/// @param messagePath of a Protobuf message, for [Kind#TYPED]
public record SchemaLookup(Kind kind, RecordPart part, String id, List<Integer> messagePath, String answer) {
    /// The answer if the registry does not have the schema.
    static final String UNKNOWN = "unknown";

    /// The answer if the registry rejects the request.
    static final String REJECTED = "rejected";

    private static final BoundedCache<SchemaSource, String> DIGESTS =
            new BoundedCache<>(Cap.of("schemas.digests.chars", 4 << 20, 1));

    public enum Kind {
        /// Which schema has the id?
        SCHEMA,
        /// Which later versions resolve its records?
        TYPED,
        /// Is it [a schema of keys][BoundSubjects#isKeySchema]?
        KEY,
        /// Are all ids of the registry lower? It stands for any number of lookups of [ImpossibleIds].
        IMPOSSIBLE
    }

    public static SchemaLookup found(RecordPart part, SchemaId id, SchemaSource source) {
        return found(part, id, digest(source));
    }

    /// @param digest the answer of an earlier lookup
    public static SchemaLookup found(RecordPart part, SchemaId id, String digest) {
        return of(Kind.SCHEMA, part, id, digest);
    }

    /// @param isUnknown the registry does not have the schema, as opposed to not providing it
    public static SchemaLookup missed(RecordPart part, SchemaId id, boolean isUnknown) {
        return of(Kind.SCHEMA, part, id, isUnknown ? UNKNOWN : REJECTED);
    }

    public static SchemaLookup typed(RecordPart part, SchemaId id, List<Integer> path, LaterVersions.Found later) {
        return new SchemaLookup(Kind.TYPED, part, text(id), path, later.digest());
    }

    public static SchemaLookup key(SchemaId id, boolean isKeySchema) {
        return of(Kind.KEY, RecordPart.KEY, id, Boolean.toString(isKeySchema));
    }

    public static SchemaLookup impossible(SchemaId id) {
        return of(Kind.IMPOSSIBLE, RecordPart.VALUE, id, UNKNOWN);
    }

    private static SchemaLookup of(Kind kind, RecordPart part, SchemaId id, String answer) {
        return new SchemaLookup(kind, part, text(id), List.of(), answer);
    }

    private static String text(SchemaId id) {
        return switch (id) {
            case SchemaId.Id(int number) -> Integer.toString(number);
            case SchemaId.Guid(UUID guid) -> guid.toString();
        };
    }

    SchemaId schemaId() {
        return id.lastIndexOf('-') > 0 ? new SchemaId.Guid(UUID.fromString(id)) : new SchemaId.Id(Integer.parseInt(id));
    }

    /// Whether the registry had the schema with this id.
    public boolean isFoundSchema() {
        return kind == Kind.SCHEMA && !answer.equals(UNKNOWN) && !answer.equals(REJECTED);
    }

    /// The lookup without its answer.
    public SchemaLookup question() {
        return new SchemaLookup(kind, part, id, messagePath, "");
    }

    /// An import keeps a schema's text as it was sent, so the digest is of the canonical one.
    static String digest(SchemaSource source) {
        String known = DIGESTS.get(source);
        if (known != null) return known;
        List<SchemaSource.Dependency> all = source.dependencies();
        List<String> dependencies = IntStream.range(0, all.size())
                .mapToObj(i -> digest(List.of(
                        all.get(i).name(),
                        canonical(new SchemaSource(source.type(), all.get(i).text(), all.subList(0, i))))))
                .toList();
        String digest = digest(List.of(source.type().name(), canonical(source), digest(dependencies)));
        DIGESTS.put(source, digest, ParsedSchemas.chars(source));
        return digest;
    }

    private static String canonical(SchemaSource source) {
        return ParsedSchemas.ifValid(source).map(ParsedSchema::canonicalText).orElse(source.text());
    }

    static String digest(List<String> texts) {
        MessageDigest digest = Digests.sha256();
        for (String text : texts) digest.update((text.length() + ":" + text).getBytes(UTF_8));
        return HexFormat.of().formatHex(digest.digest(), 0, 12);
    }
}
