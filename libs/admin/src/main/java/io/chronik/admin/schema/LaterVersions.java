package io.chronik.admin.schema;

import io.chronik.protocol.Failure;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.wire.SchemaId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds the versions by which the records of a schema are resolved: those that follow it in its subject. That is the
/// subject of one of the three naming strategies. It asks the registry once for each subject and version, so an object
/// is one view of the registry. Every method throws a [io.chronik.protocol.Failure]. Not thread-safe.
public final class LaterVersions {
    /// The typed form of a schema's records changes only when this does.
    ///
    /// @param latestId of the subject's latest version
    public record Basis(String subject, int latestId) {}

    /// @param basis empty if later versions cannot matter, or if the schema is in none of the subjects
    public record Found(List<ParsedSchema> versions, Optional<Basis> basis) {
        private static final Found NONE = new Found(List.of(), Optional.empty());
    }

    private record Parsed(int id, Optional<ParsedSchema> schema) {}

    private final RegistryClient client;
    private final Function<SchemaSource, ParsedSchema> parser;
    private final Map<String, List<Integer>> numbers = new HashMap<>();
    private final Map<RegistryQueries.Usage, Parsed> parsed = new HashMap<>();

    public LaterVersions(RegistryClient client, Function<SchemaSource, ParsedSchema> parser) {
        this.client = client;
        this.parser = parser;
    }

    public Found of(String topic, RecordPart part, SchemaId id, ParsedSchema schema, List<Integer> messagePath) {
        if (schema.type() == SchemaType.JSON) return Found.NONE;
        Optional<RegistryQueries.Usage> own = usage(topic, part, id, schema.recordName(messagePath));
        if (own.isEmpty()) return Found.NONE;
        String subject = own.get().subject();
        List<Integer> live = numbers.computeIfAbsent(
                subject,
                _ -> RegistryCalls.ifFound(() -> client.versions(subject, false)).orElse(List.of()).stream()
                        .sorted()
                        .toList());
        List<ParsedSchema> versions = live.stream()
                .filter(number -> number > own.get().version())
                .flatMap(number -> version(subject, number).schema.stream())
                .filter(version -> version.type() == schema.type())
                .toList();
        return new Found(
                versions, Optional.of(new Basis(subject, live.isEmpty() ? 0 : version(subject, live.getLast()).id)));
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
