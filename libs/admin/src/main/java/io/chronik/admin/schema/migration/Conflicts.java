package io.chronik.admin.schema.migration;

import io.chronik.admin.schema.SchemaDefinition;
import io.chronik.admin.schema.SchemaVersion;
import io.chronik.admin.schema.Subjects;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Finds the subjects whose versions contradict what the target registry has. Pure.
final class Conflicts {
    /// Each context has its own ids.
    private record ContextId(String context, int id) {
        static ContextId of(SchemaVersion version) {
            return new ContextId(Subjects.contextOf(version.subject()), version.id());
        }
    }

    private final Map<VersionKey, SchemaVersion> targetVersions;
    private final Map<ContextId, SchemaVersion> targetIds = new HashMap<>();
    private final Map<String, Conflict> bySubject = new TreeMap<>();

    private Conflicts(List<SchemaVersion> target) {
        targetVersions = VersionKey.index(target);
        target.forEach(version -> targetIds.putIfAbsent(ContextId.of(version), version));
    }

    /// The first conflict of each subject that has one.
    static Map<String, Conflict> between(List<SchemaVersion> source, List<SchemaVersion> target) {
        Conflicts conflicts = new Conflicts(target);
        source.forEach(version -> conflicts.add(version, conflicts.contradiction(version)));
        // A reference to a skipped subject could resolve to another schema here.
        Map<VersionKey, SchemaVersion> sourceVersions = VersionKey.index(source);
        for (int known = 0; known < conflicts.bySubject.size(); ) {
            known = conflicts.bySubject.size();
            source.forEach(version -> conflicts.add(version, conflicts.skippedReference(version, sourceVersions)));
        }
        return conflicts.bySubject;
    }

    /// The versions of conflicting subjects whose ids the target lacks, once for each id. Records can have those ids.
    static List<SchemaVersion> withUnknownIds(
            List<SchemaVersion> source, List<SchemaVersion> target, Map<String, Conflict> bySubject) {
        Conflicts conflicts = new Conflicts(target);
        conflicts.bySubject.putAll(bySubject);
        Map<VersionKey, SchemaVersion> sourceVersions = VersionKey.index(source);
        Set<ContextId> known = new HashSet<>(conflicts.targetIds.keySet());
        source.stream()
                .filter(version -> !bySubject.containsKey(version.subject()))
                .forEach(version -> known.add(ContextId.of(version)));
        List<SchemaVersion> unknown = new ArrayList<>();
        for (SchemaVersion version : sourceVersions.values()) {
            if (conflicts.skippedReference(version, sourceVersions).isEmpty() && known.add(ContextId.of(version)))
                unknown.add(version);
        }
        return unknown;
    }

    private void add(SchemaVersion version, Optional<String> reason) {
        reason.ifPresent(text -> bySubject.putIfAbsent(version.subject(), new Conflict(version.subject(), text)));
    }

    private Optional<String> contradiction(SchemaVersion version) {
        String name = "version " + version.version();
        SchemaVersion existing = targetVersions.get(VersionKey.of(version));
        if (existing != null && existing.id() != version.id())
            return Optional.of(name + " has id " + version.id() + " in the source, and id " + existing.id() + " here");
        if (existing != null && !isSameSchema(version, existing))
            return Optional.of(name + " is a different schema here");
        if (existing != null && existing.deleted() && !version.deleted())
            return Optional.of(name + " is deleted here, but not in the source");
        SchemaVersion owner = targetIds.get(ContextId.of(version));
        return existing == null && owner != null && !isSameSchema(version, owner)
                ? Optional.of(name + " has id " + version.id() + ", which belongs to " + owner.label() + " here")
                : Optional.empty();
    }

    private Optional<String> skippedReference(SchemaVersion version, Map<VersionKey, SchemaVersion> sourceVersions) {
        return VersionKey.referencesOf(version).stream()
                .filter(key -> bySubject.containsKey(key.subject()))
                .filter(key -> !isSame(sourceVersions.get(key), targetVersions.get(key)))
                .findFirst()
                .map(key -> "version " + version.version() + " refers to " + key.subject() + ", which has a conflict");
    }

    private static boolean isSame(@Nullable SchemaVersion one, @Nullable SchemaVersion other) {
        return one != null && other != null && isSameSchema(one, other);
    }

    /// Older registries have no GUIDs, and registries lay out the same schema differently.
    private static boolean isSameSchema(SchemaVersion one, SchemaVersion other) {
        if (one.guid().isPresent() && one.guid().equals(other.guid())) return true;
        SchemaDefinition first = one.definition();
        SchemaDefinition second = other.definition();
        return first.type() == second.type()
                && first.references().equals(second.references())
                && withoutSpace(first.text()).equals(withoutSpace(second.text()));
    }

    static String withoutSpace(String text) {
        return text.replaceAll("\\s+", "");
    }
}
