package io.chronik.admin.schema;

import io.chronik.protocol.Failure;
import io.chronik.schemas.FormChange;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.wire.SchemaId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds the versions by which the records of a schema are resolved: those that follow it in its subject. That is the
/// subject of one of the three naming strategies. It asks the registry once for each subject and version, so an object
/// is one view of the registry. Every method throws a [io.chronik.protocol.Failure]. Not thread-safe.
public final class LaterVersions {
    /// The typed form of a schema's records changes only with this, or by [LaterVersions#dependsOnDeleted].
    ///
    /// @param latestId of the subject's latest version
    public record Basis(String subject, int latestId) {}

    /// @param basis empty if later versions cannot matter, or if the schema is in none of the subjects
    public record Found(List<ParsedSchema> versions, Optional<Basis> basis) {
        private static final Found NONE = new Found(List.of(), Optional.empty());
    }

    private record Parsed(int id, Optional<ParsedSchema> schema) {}

    private final RegistryClient client;
    private final Optional<Set<Basis>> pinned;
    private final Function<SchemaSource, ParsedSchema> parser;
    private final Map<String, List<Integer>> numbers = new HashMap<>();
    private final Map<RegistryQueries.Usage, Parsed> parsed = new HashMap<>();

    public LaterVersions(RegistryClient client, Function<SchemaSource, ParsedSchema> parser) {
        this(client, parser, Optional.empty());
    }

    /// @param pinned if present, the view is that of these bases, and other subjects have no later versions
    public LaterVersions(
            RegistryClient client, Function<SchemaSource, ParsedSchema> parser, Optional<Set<Basis>> pinned) {
        this.pinned = pinned;
        this.client = client;
        this.parser = parser;
    }

    public Found of(String topic, RecordPart part, SchemaId id, ParsedSchema schema, List<Integer> messagePath) {
        if (schema.type() == SchemaType.JSON) return Found.NONE;
        Optional<RegistryQueries.Usage> own = usage(topic, part, id, schema.recordName(messagePath));
        if (own.isEmpty()) return Found.NONE;
        String subject = own.get().subject();
        List<Integer> live = numbers(subject);
        List<ParsedSchema> versions = like(
                schema,
                subject,
                live.stream().filter(number -> number > own.get().version()));
        return new Found(
                versions, Optional.of(new Basis(subject, live.isEmpty() ? 0 : version(subject, live.getLast()).id)));
    }

    /// The formats of a subject's versions, by their ids.
    public Map<SchemaId, SchemaType> schemasOf(String subject) {
        Map<SchemaId, SchemaType> types = new LinkedHashMap<>();
        for (int number : numbers(subject)) {
            Parsed version = version(subject, number);
            version.schema.ifPresent(schema -> types.put(new SchemaId.Id(version.id), schema.type()));
        }
        return types;
    }

    private List<Integer> numbers(String subject) {
        return numbers.computeIfAbsent(
                subject,
                _ -> pinned.isEmpty()
                        ? listed(subject, false)
                        : pinned.get().stream()
                                .filter(basis -> basis.subject.equals(subject))
                                .findFirst()
                                .map(this::numbersAt)
                                .orElse(List.of()));
    }

    /// The basis may have been deleted since. If that was permanent, the order of the ids decides.
    private List<Integer> numbersAt(Basis basis) {
        Stream<Integer> live = listed(basis.subject, false).stream();
        for (int last : listed(basis.subject, true).reversed()) {
            if (version(basis.subject, last).id == basis.latestId)
                return Stream.concat(live.filter(number -> number < last), Stream.of(last))
                        .toList();
        }
        return live.filter(number -> version(basis.subject, number).id < basis.latestId)
                .toList();
    }

    private List<Integer> listed(String subject, boolean includeDeleted) {
        return RegistryCalls.ifFound(() -> client.versions(subject, includeDeleted)).orElse(List.of()).stream()
                .sorted()
                .toList();
    }

    /// The last version with this schema in the subject that a serializer would use for the topic.
    public Optional<RegistryQueries.Usage> usage(
            String topic, RecordPart part, SchemaId id, Optional<String> recordName) {
        List<RegistryQueries.Usage> usages = client.usages(id, part.subjectOf(topic));
        return Stream.concat(
                        Stream.of(part.subjectOf(topic)),
                        recordName.stream().flatMap(name -> Stream.of(topic + "-" + name, name)))
                .flatMap(subject -> usages.stream()
                        .filter(usage -> usage.subject().equals(subject)
                                || usage.subject().endsWith(":" + subject))
                        .max(Comparator.comparingInt(RegistryQueries.Usage::version))
                        .stream())
                .findFirst();
    }

    /// Whether the subject's latest version is still the same.
    public static boolean isCurrent(RegistryClient client, Basis basis) {
        return client.findLatest(basis.subject).map(SchemaVersion::id).orElse(0) == basis.latestId;
    }

    /// Whether records may have read differently before a version between theirs and the latest was deleted.
    public boolean dependsOnDeleted(String subject) {
        List<Integer> live = numbers(subject);
        if (live.isEmpty() || live.size() == live.getLast()) return false;
        List<Integer> all = listed(subject, true).stream()
                .filter(number -> number <= live.getLast())
                .toList();
        // Nothing is known about a version that was deleted permanently.
        if (all.isEmpty() || all.size() <= live.getLast() - all.getFirst()) return true;
        for (int i = 0; i < all.size(); i++) {
            List<Integer> later = all.subList(i + 1, all.size());
            Optional<ParsedSchema> schema = version(subject, all.get(i)).schema;
            if (live.containsAll(later)) return false;
            List<Integer> left = later.stream().filter(live::contains).toList();
            if (schema.isPresent() && !readsAlike(schema.get(), subject, later, left)) return true;
        }
        return false;
    }

    /// False for Protobuf, whose records can be any of its messages.
    private boolean readsAlike(ParsedSchema schema, String subject, List<Integer> some, List<Integer> others) {
        if (schema.type() != SchemaType.AVRO) return schema.type() == SchemaType.JSON;
        try {
            FormChange change = schema.typedReader(List.of(), like(schema, subject, others.stream()))
                    .changeSince(schema.typedReader(List.of(), like(schema, subject, some.stream())));
            return change.renames().isEmpty() && change.extent() == FormChange.Extent.NONE;
        } catch (InvalidPayloadException _) {
            return false;
        }
    }

    /// Those of the versions that have the format of `schema`.
    private List<ParsedSchema> like(ParsedSchema schema, String subject, Stream<Integer> versions) {
        return versions.flatMap(number -> version(subject, number).schema.stream())
                .filter(version -> version.type() == schema.type())
                .toList();
    }

    private Parsed version(String subject, int number) {
        return parsed.computeIfAbsent(new RegistryQueries.Usage(subject, number), _ -> {
            SchemaVersion version = client.version(subject, Integer.toString(number), true);
            SchemaSource source = client.source(subject, version.definition());
            try {
                return new Parsed(version.id(), Optional.of(parser.apply(source)));
            } catch (Failure invalid) {
                // No program can read with this version either.
                return new Parsed(version.id(), Optional.empty());
            }
        });
    }
}
