package io.chronik.admin.schema;

import io.chronik.base.SchemaBinding;
import io.chronik.schemas.FormChange;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.TypedReader;
import io.chronik.schemas.wire.SchemaId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Finds the versions by which the records of a topic's schema are resolved: those that follow it in its
/// [subject][BoundSubjects#usage], and then those that only its [successors][BoundSubjects#successors] have.
/// It asks the registry once for each subject and version, so an object is one view of the registry.
/// Every method throws a [io.chronik.protocol.Failure]. Not thread-safe.
public final class LaterVersions {
    /// The typed form of a schema's records changes only with this, or by [LaterVersions#dependsOnDeleted].
    ///
    /// @param latestId of the subject's latest version
    public record Basis(String subject, int latestId) {}

    /// @param bases of the subject and its successors. Empty if later versions cannot matter, or if the schema is in
    ///     none of the subjects.
    /// @param digest of the versions
    public record Found(List<ParsedSchema> versions, List<Basis> bases, String digest) {
        public static final Found NONE = new Found(List.of(), List.of(), SchemaLookup.digest(List.of()));

        /// The basis of the schema's own subject.
        public Optional<Basis> basis() {
            return bases.stream().findFirst();
        }
    }

    private record Parsed(int id, Optional<String> guid, Optional<ParsedSchema> schema, String digest) {
        Set<String> ids() {
            return guid.map(text -> Set.of(Integer.toString(id), text)).orElse(Set.of(Integer.toString(id)));
        }
    }

    private final RegistryClient client;
    private final BoundSubjects subjects;
    private final Optional<Set<Basis>> pinned;
    private final Map<String, List<Integer>> numbers = new HashMap<>();
    private final Map<RegistryQueries.Usage, Parsed> parsed = new HashMap<>();
    private final Set<String> joined = new HashSet<>();

    public LaterVersions(RegistryClient client, String topic) {
        this(client, topic, Optional.empty());
    }

    /// @param pinned if present, the view is that of these bases, and other subjects have no later versions
    public LaterVersions(RegistryClient client, String topic, Optional<Set<Basis>> pinned) {
        this.pinned = pinned;
        this.client = client;
        subjects = new BoundSubjects(client, topic);
    }

    public BoundSubjects subjects() {
        return subjects;
    }

    public Found of(RecordPart part, SchemaId id, ParsedSchema schema, List<Integer> messagePath) {
        if (schema.type() == SchemaType.JSON) return Found.NONE;
        Optional<RegistryQueries.Usage> own = subjects.usage(part, id, schema.recordName(messagePath));
        if (own.isEmpty()) return Found.NONE;
        String subject = own.get().subject();
        List<Parsed> later = after(part, subject, own.get().version());
        Stream<String> successors = subjects.successors(part, subject).stream()
                .filter(next -> !numbers(next).isEmpty());
        return new Found(
                like(schema, later.stream()),
                Stream.concat(Stream.of(subject), successors).map(this::basisOf).toList(),
                SchemaLookup.digest(later.stream().map(Parsed::digest).toList()));
    }

    private Basis basisOf(String subject) {
        List<Integer> live = numbers(subject);
        return new Basis(subject, live.isEmpty() ? 0 : version(subject, live.getLast()).id);
    }

    /// A serializer registers its schema under the topic's new name too, which does not make it a later one.
    private List<Parsed> after(RecordPart part, String subject, int number) {
        List<Parsed> later = new ArrayList<>();
        addLater(later, new RegistryQueries.Usage(subject, number), subject, number, Set.of());
        Set<String> known = new HashSet<>();
        String previous = subject;
        for (String next : subjects.successors(part, subject)) {
            joined.addAll(List.of(subject, next));
            List<Integer> live = numbers(previous);
            int last = Math.max(previous.equals(subject) ? number : 0, live.isEmpty() ? 0 : live.getLast());
            versions(previous, listed(previous, true).stream().filter(other -> other <= last))
                    .forEach(version -> known.add(version.digest));
            addLater(later, new RegistryQueries.Usage(subject, number), next, 0, known);
            previous = next;
        }
        return later;
    }

    /// Adds the live versions of `subject` above `number`, and those with [DeletedRenames] between them.
    ///
    /// @param own the version of the records
    /// @param known the digests of versions to leave out
    private void addLater(
            List<Parsed> later, RegistryQueries.Usage own, String subject, int number, Set<String> known) {
        int previous = number;
        for (int next : numbers(subject)) {
            if (next <= number) continue;
            Parsed kept = version(subject, next);
            for (int deleted : next == previous + 1 ? List.<Integer>of() : listed(subject, true)) {
                if (deleted <= previous || deleted >= next) continue;
                Parsed gone = version(subject, deleted);
                ParsedSchema schema =
                        version(own.subject(), own.version()).schema.orElse(null);
                if (schema == null || gone.schema.isEmpty() || kept.schema.isEmpty() || known.contains(gone.digest))
                    continue;
                if (new DeletedRenames(schema, like(schema, later.stream()))
                        .areKept(gone.schema.get(), kept.schema.get())) later.add(gone);
            }
            if (!known.contains(kept.digest)) later.add(kept);
            previous = next;
        }
    }

    /// The renames in the subjects that are named after the topic, and in `others`.
    ///
    /// @param others the subjects of the [bases][Basis] of the records, for those that are named after records
    /// @param lookups of the records, which tell their Protobuf messages. Without any, it covers the first.
    public FieldRenames renames(RecordPart part, Collection<String> others, Collection<SchemaLookup> lookups) {
        List<String> messages = messagesOf(part, lookups);
        List<FieldRenames.Version> versions = new ArrayList<>();
        for (String subject : Stream.concat(others.stream().sorted(), subjects.targets(part).stream())
                .flatMap(each -> Stream.concat(subjects.successors(part, each).reversed().stream(), Stream.of(each)))
                .distinct()
                .toList()) {
            for (int number : listed(subject, true).reversed()) {
                Parsed version = version(subject, number);
                ParsedSchema schema = version.schema.orElse(null);
                if (schema == null) continue;
                List<ParsedSchema> later = like(schema, after(part, subject, number).stream());
                List<List<Integer>> paths = messages.stream()
                        .flatMap(name -> schema.messagePath(name).stream())
                        .toList();
                for (List<Integer> path : paths.isEmpty() ? List.of(List.<Integer>of()) : paths)
                    renames(subject, version, schema, path, later).ifPresent(versions::add);
            }
        }
        return new FieldRenames(versions);
    }

    private List<String> messagesOf(RecordPart part, Collection<SchemaLookup> lookups) {
        if (lookups.stream().allMatch(lookup -> lookup.messagePath().isEmpty())) return List.of();
        return lookups.stream()
                .filter(lookup -> lookup.kind() == SchemaLookup.Kind.TYPED)
                .flatMap(lookup -> subjects
                        .findSource(part, lookup.schemaId())
                        .flatMap(ParsedSchemas::ifValid)
                        .flatMap(schema -> schema.recordName(lookup.messagePath()))
                        .stream())
                .distinct()
                .sorted()
                .toList();
    }

    /// A digest of the binding, and of the versions in the topic's subjects and in `others`.
    public String digest(Collection<String> others) {
        List<String> facts = new ArrayList<>(SchemaBinding.restoredContexts(subjects.settings(), List.of()));
        Set<String> all = new TreeSet<>(others);
        for (RecordPart part : RecordPart.values()) {
            facts.add(subjects.binding(part).toString());
            all.addAll(subjects.targets(part));
        }
        for (String subject : all) facts.add(subject + listed(subject, true) + numbers(subject));
        return SchemaLookup.digest(facts);
    }

    private static Optional<FieldRenames.Version> renames(
            String subject, Parsed version, ParsedSchema schema, List<Integer> path, List<ParsedSchema> later) {
        try {
            TypedReader alone = schema.typedReader(path, List.of());
            return Optional.of(new FieldRenames.Version(
                    subject + " "
                            + (path.isEmpty() ? "" : schema.recordName(path).orElse("")),
                    version.ids(),
                    alone.dataType(),
                    schema.typedReader(path, later).changeSince(alone).renames()));
        } catch (InvalidPayloadException _) {
            return Optional.empty();
        }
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

    /// Whether the subject's latest version is still the same.
    public static boolean isCurrent(RegistryClient client, Basis basis) {
        return client.findLatest(basis.subject).map(SchemaVersion::id).orElse(0) == basis.latestId;
    }

    /// Whether records may have read differently before a version between theirs and the latest was deleted.
    public boolean dependsOnDeleted(String subject) {
        List<Integer> live = numbers(subject);
        if (live.isEmpty() || live.size() == live.getLast()) return false;
        // The comparison below covers only the versions of one subject.
        if (joined.contains(subject)) return true;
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
            FormChange change = schema.typedReader(List.of(), like(schema, versions(subject, others.stream())))
                    .changeSince(schema.typedReader(List.of(), like(schema, versions(subject, some.stream()))));
            return change.renames().isEmpty() && change.extent() == FormChange.Extent.NONE;
        } catch (InvalidPayloadException _) {
            return false;
        }
    }

    /// The `versions` that have the format of `schema`.
    private List<ParsedSchema> like(ParsedSchema schema, Stream<Parsed> versions) {
        return versions.flatMap(version -> version.schema.stream())
                .filter(version -> version.type() == schema.type())
                .toList();
    }

    private Stream<Parsed> versions(String subject, Stream<Integer> numbers) {
        return numbers.map(number -> version(subject, number));
    }

    private Parsed version(String subject, int number) {
        return parsed.computeIfAbsent(new RegistryQueries.Usage(subject, number), _ -> {
            SchemaVersion version = client.version(subject, Integer.toString(number), true);
            SchemaSource source = client.source(subject, version.definition());
            // No program can read with an invalid version either.
            return new Parsed(version.id(), version.guid(), ParsedSchemas.ifValid(source), SchemaLookup.digest(source));
        });
    }
}
