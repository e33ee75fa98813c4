package io.chronik.registry.state;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/// Builds the state of a log from its first record. The result equals that of [RegistryState#apply] on the empty state,
/// but takes much less time and garbage, because the indexes are built once at the end. Used by one thread.
public final class StateLoader {
    private final Map<SubjectName, Subject> subjects = new HashMap<>();
    private final SortedMap<ContextualId, Schema> schemas = new TreeMap<>();
    private final SortedMap<String, Integer> lastIds = new TreeMap<>();

    /// @throws UnreadableRecordException if a record is corrupt or has a newer format
    public void add(List<LogRecord> records) {
        for (LogRecord record : records) add(ChangeCodec.decode(record));
    }

    public RegistryState build() {
        if (subjects.isEmpty() && schemas.isEmpty() && lastIds.isEmpty()) return RegistryState.EMPTY;
        TreeSet<IndexLink<UUID, ContextualId>> byHash = new TreeSet<>();
        TreeSet<IndexLink<SubjectVersion, ContextualId>> referrers = new TreeSet<>();
        schemas.forEach((id, schema) -> {
            byHash.addAll(Tables.hashLinks(id, schema));
            referrers.addAll(Tables.referrerLinks(id, schema));
        });
        TreeSet<IndexLink<ContextualId, SubjectVersion>> users = new TreeSet<>();
        subjects.forEach(
                (name, subject) -> subject.versions().forEach(version -> users.add(Tables.userLink(name, version))));
        return new RegistryState(new Tables(
                TreePMap.fromSortedMap(new TreeMap<>(subjects)),
                TreePMap.fromSortedMap(schemas),
                TreePMap.fromSortedMap(lastIds),
                TreePSet.fromSortedSet(byHash),
                TreePSet.fromSortedSet(users),
                TreePSet.fromSortedSet(referrers),
                (int) subjects.values().stream().filter(Subject::isLive).count(),
                estimatedBytes()));
    }

    private void add(Change change) {
        switch (change) {
            case Change.SetSchema(ContextualId id, Schema schema) -> {
                if (schema == null) schemas.remove(id);
                else schemas.put(id, schema);
            }
            case Change.SetVersion(SubjectName name, int number, Version version) ->
                update(name, subject -> subject.withVersion(number, version));
            case Change.SetConfig(SubjectName name, Config config) ->
                update(name, subject -> subject.withConfig(config));
            case Change.SetMode(SubjectName name, Mode mode) -> update(name, subject -> subject.withMode(mode));
            case Change.SetLastId(String context, int id) -> lastIds.put(context, id);
        }
    }

    private void update(SubjectName name, UnaryOperator<Subject> change) {
        Subject changed = change.apply(subjects.getOrDefault(name, Subject.EMPTY));
        if (changed.isEmpty()) subjects.remove(name);
        else subjects.put(name, changed);
    }

    private long estimatedBytes() {
        return schemas.values().stream().mapToLong(HeapCosts::of).sum()
                + subjects.entrySet().stream()
                        .mapToLong(entry -> HeapCosts.of(entry.getKey(), entry.getValue()))
                        .sum()
                + lastIds.keySet().stream().mapToLong(HeapCosts::ofContext).sum();
    }
}
