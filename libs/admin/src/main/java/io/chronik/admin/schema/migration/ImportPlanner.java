package io.chronik.admin.schema.migration;

import io.chronik.admin.schema.SchemaVersion;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Builds one [ImportPlan].
final class ImportPlanner {
    private final RegistrySnapshot source;
    private final RegistrySnapshot target;
    private final boolean prune;
    private final NavigableMap<VersionKey, SchemaVersion> sourceVersions;
    private final Map<VersionKey, SchemaVersion> targetVersions;
    private final Map<String, Conflict> conflicts;
    private final List<ImportStep> changes = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private int unchanged;

    ImportPlanner(RegistrySnapshot source, RegistrySnapshot target, boolean prune) {
        this.source = source;
        this.target = target;
        this.prune = prune;
        this.sourceVersions = VersionKey.index(source.versions());
        this.targetVersions = VersionKey.index(target.versions());
        this.conflicts = Conflicts.between(source.versions(), target.versions());
    }

    ImportPlan plan() {
        List<SchemaVersion> wanted = new ArrayList<>(source.versions());
        wanted.addAll(deletedFromSource());
        wanted.removeIf(version -> conflicts.containsKey(version.subject()));
        planVersions(DependencyOrder.of(wanted));
        planUnknownIds();
        planReservations();
        for (String scope : source.scopes()) {
            if (conflicts.containsKey(scope)) continue;
            planConfig(scope);
            planMode(scope);
        }
        return new ImportPlan(List.copyOf(changes), List.copyOf(conflicts.values()), List.copyOf(notes), unchanged);
    }

    /// A version that only the target has was either deleted permanently from the source, or registered here. It
    /// was deleted if the subject was imported before, and the source has a later version of it.
    private List<SchemaVersion> deletedFromSource() {
        List<SchemaVersion> deleted = new ArrayList<>();
        List<String> kept = new ArrayList<>();
        Set<String> imported = sourceVersions.keySet().stream()
                .filter(targetVersions::containsKey)
                .map(VersionKey::subject)
                .collect(Collectors.toSet());
        for (SchemaVersion version : target.versions()) {
            VersionKey key = VersionKey.of(version);
            if (version.deleted() || sourceVersions.containsKey(key) || conflicts.containsKey(key.subject())) continue;
            VersionKey later = sourceVersions.higherKey(key);
            boolean isSuperseded = later != null && later.subject().equals(key.subject());
            if (prune || (isSuperseded && imported.contains(key.subject()))) deleted.add(version.withDeleted(true));
            else kept.add(version.label());
        }
        if (!kept.isEmpty())
            notes.add("not in the source, and kept: " + kept.getFirst()
                    + (kept.size() > 1 ? " and " + (kept.size() - 1) + " more" : "") + "; --prune soft-deletes them");
        return deleted;
    }

    /// Deletions come last and in reverse order, because a version cannot be deleted while a live one refers to it.
    private void planVersions(List<SchemaVersion> ordered) {
        Deque<ImportStep> deletions = new ArrayDeque<>();
        for (SchemaVersion version : ordered) {
            SchemaVersion existing = targetVersions.get(VersionKey.of(version));
            if (existing == null) changes.add(new ImportStep.Add(version));
            else if (existing.deleted() == version.deleted()) unchanged++;
            else deletions.addFirst(new ImportStep.SoftDelete(version));
        }
        changes.addAll(deletions);
    }

    /// After a failover, both registries have given the same version number to a schema, with different ids. The
    /// source's goes behind the subject's versions, where it changes nothing but makes its records readable.
    private void planUnknownIds() {
        Map<String, Integer> lastNumbers = new HashMap<>();
        target.versions().forEach(version -> lastNumbers.merge(version.subject(), version.version(), Math::max));
        for (SchemaVersion version : Conflicts.withUnknownIds(source.versions(), target.versions(), conflicts)) {
            if (!lastNumbers.containsKey(version.subject())) continue;
            int number = lastNumbers.merge(version.subject(), 1, Integer::sum);
            changes.add(new ImportStep.Add(new SchemaVersion(
                    version.subject(), number, version.id(), version.guid(), true, version.definition())));
            notes.add("the source's " + version.label() + " is the soft-deleted version " + number
                    + " here, so that records with id " + version.id() + " can be read");
        }
    }

    /// Records can have any id of the source, even one that is deleted there, or whose schema is not imported.
    private void planReservations() {
        Map<String, Integer> existing = target.highestIds();
        source.highestIds().forEach((context, id) -> {
            if (id > existing.getOrDefault(context, 0)) changes.add(new ImportStep.ReserveIds(context, id));
        });
    }

    private void planConfig(String scope) {
        boolean isGlobal = scope.equals(RegistrySnapshot.GLOBAL);
        CopiedConfig wanted = CopiedConfig.of(source.configs().get(scope));
        CopiedConfig existing = CopiedConfig.of(target.configs().get(scope));
        for (String name : wanted.unsupported())
            notes.add("the setting " + name + (isGlobal ? "" : " of " + scope) + " is not supported, and not copied");
        // The global config also applies to the target's own subjects, so none of its settings is removed.
        if (isGlobal ? !wanted.isPartOf(existing) : !wanted.matches(existing))
            changes.add(new ImportStep.SetConfig(scope, wanted.update()));
    }

    /// The source is often read-only for the cut-over, or is itself being filled. The target must accept schemas.
    private void planMode(String scope) {
        Optional<String> mode = Optional.ofNullable(source.modes().get(scope));
        if (scope.equals(RegistrySnapshot.GLOBAL)) {
            mode.filter(name -> !name.equals("READWRITE"))
                    .ifPresent(name -> notes.add("the source's global mode, " + name + ", is not copied"));
            return;
        }
        if (mode.equals(Optional.of(Importer.IMPORT))) {
            notes.add("the mode IMPORT of " + scope + " is not copied");
            mode = Optional.empty();
        }
        if (!mode.equals(Optional.ofNullable(target.modes().get(scope))))
            changes.add(new ImportStep.SetMode(scope, mode));
    }
}
