package io.chronik.admin.schema;

import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.protocol.Failure;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.wire.SchemaId;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Collects the [lookups][SchemaLookup] that some decoded records of one topic relied on. Thread-safe.
public final class SchemaLookups {
    private static final Comparator<SchemaLookup> ORDER = Comparator.comparing(SchemaLookup::toString);

    private final Set<SchemaLookup> lookups = ConcurrentHashMap.newKeySet();
    private volatile @Nullable SchemaLookup lowestImpossible;

    public SchemaLookups(Collection<SchemaLookup> stored) {
        stored.forEach(this::add);
    }

    /// Cheap enough to call for every record.
    public void add(SchemaLookup lookup) {
        if (lookup.kind() == SchemaLookup.Kind.IMPOSSIBLE) addImpossible(lookup);
        else if (!lookups.contains(lookup)) lookups.add(lookup);
    }

    private synchronized void addImpossible(SchemaLookup lookup) {
        SchemaLookup lowest = lowestImpossible;
        if (lowest == null || Integer.parseInt(lookup.id()) < Integer.parseInt(lowest.id())) lowestImpossible = lookup;
    }

    /// The form to store, in a fixed order.
    public List<SchemaLookup> all() {
        return Stream.concat(lookups.stream(), Stream.ofNullable(lowestImpossible))
                .sorted(ORDER)
                .toList();
    }

    /// Whether the registry would give the same answers now. It asks about each id and version once.
    ///
    /// @throws Failure if the registry does not respond
    public static boolean areCurrent(RegistryClient client, String topic, Collection<SchemaLookup> lookups) {
        return lookups.stream().allMatch(new Check(new LaterVersions(client, topic))::isCurrent);
    }

    /// The lookups that fail [#areCurrent].
    public static Set<SchemaLookup> outdated(RegistryClient client, String topic, Set<SchemaLookup> lookups) {
        Check check = new Check(new LaterVersions(client, topic));
        return lookups.stream().filter(lookup -> !check.isCurrent(lookup)).collect(Collectors.toSet());
    }

    /// Compares lookups with one view of the registry. Not thread-safe.
    public static final class Check {
        private final LaterVersions versions;
        private final BoundSubjects subjects;
        private final Map<Map.Entry<RecordPart, SchemaId>, Answer> answers = new HashMap<>();
        private @Nullable Integer maxId;

        private record Answer(SchemaLookup lookup, Optional<SchemaSource> source) {}

        public Check(LaterVersions versions) {
            this.versions = versions;
            subjects = versions.subjects();
        }

        /// @throws Failure if the registry does not respond
        public boolean isCurrent(SchemaLookup lookup) {
            RecordPart part = lookup.part();
            SchemaId id = lookup.schemaId();
            List<Integer> path = lookup.messagePath();
            return switch (lookup.kind()) {
                case IMPOSSIBLE -> isAboveAll(id);
                case SCHEMA ->
                    (lookup.answer().equals(SchemaLookup.UNKNOWN) && isAboveAll(id))
                            || answer(part, id).lookup.equals(lookup);
                case TYPED ->
                    parsed(part, id)
                            .map(schema ->
                                    unlessRejected(() -> versions.of(part, id, schema, path), LaterVersions.Found.NONE))
                            .filter(later ->
                                    SchemaLookup.typed(part, id, path, later).equals(lookup))
                            .isPresent();
                case KEY ->
                    parsed(part, id)
                            .map(schema -> unlessRejected(() -> subjects.isKeySchema(id, schema), false))
                            .filter(isKey -> SchemaLookup.key(id, isKey).equals(lookup))
                            .isPresent();
            };
        }

        private boolean isAboveAll(SchemaId id) {
            if (!(id instanceof SchemaId.Id(int number))) return false;
            if (maxId == null) maxId = fetchMaxId();
            return number > maxId;
        }

        private int fetchMaxId() {
            try {
                return subjects.client().maxId();
            } catch (Failure e) {
                if (RegistryError.isOutage(e)) throw e;
                return RegistryConnection.isUnsupported(e) ? 0 : Integer.MAX_VALUE;
            }
        }

        private Optional<ParsedSchema> parsed(RecordPart part, SchemaId id) {
            return answer(part, id).source.flatMap(ParsedSchemas::ifValid);
        }

        private Answer answer(RecordPart part, SchemaId id) {
            return answers.computeIfAbsent(Map.entry(part, id), _ -> {
                try {
                    SchemaSource source = subjects.source(part, id);
                    return new Answer(SchemaLookup.found(part, id, source), Optional.of(source));
                } catch (Failure e) {
                    if (RegistryError.isOutage(e)) throw e;
                    return new Answer(SchemaLookup.missed(part, id, RegistryError.hasStatus(e, 404)), Optional.empty());
                }
            });
        }

        private static <T> T unlessRejected(Supplier<T> request, T otherwise) {
            try {
                return request.get();
            } catch (Failure e) {
                if (RegistryError.isOutage(e)) throw e;
                return otherwise;
            }
        }
    }
}
