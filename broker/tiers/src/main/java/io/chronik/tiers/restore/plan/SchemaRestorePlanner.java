package io.chronik.tiers.restore.plan;

import io.chronik.admin.schema.SchemaVersion;
import io.chronik.admin.schema.Subjects;
import io.chronik.admin.schema.migration.ImportPlan;
import io.chronik.admin.schema.migration.ImportStep;
import io.chronik.admin.schema.migration.RegistrySnapshot;
import io.chronik.base.SchemaBinding;
import io.chronik.metadata.config.SchemaValidationConfig;
import io.chronik.metadata.controller.links.NameList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.InvalidRequestException;

/// Decides what the registry needs so that the schema ids in a restored topic's records mean what they meant.
///
/// If the registry still has the topic's subjects, the topic stays [bound][SchemaBinding] to them. Otherwise they are
/// imported with their ids, under its new name. If those ids are taken, they go into a context of their own: a
/// deserializer names its subject, and the registry then finds the id there.
public final class SchemaRestorePlanner {
    /// @param aliases the target of each subject that is an alias
    /// @param lastIds by the prefix of a context
    public record Backup(
            List<SchemaVersion> versions, Map<String, String> aliases, Map<String, Integer> lastIds, Sample sample) {}

    /// The schema ids in some of the topic's records.
    ///
    /// @param isWhole whether those were all of its records
    public record Sample(Set<Integer> ids, boolean isWhole) {}

    public record Plan(TopicPlan topic, ImportPlan imports) {}

    /// @param suffix what follows the topic's name in the subject by which the topic finds the version, as `value`
    private record Own(SchemaVersion version, String context, String name, String suffix) {}

    private final TopicPlan topic;
    private final List<SchemaVersion> backup;
    private final Map<String, String> aliases;
    private final Map<String, Integer> lastIds;
    private final Sample sample;
    private final RegistrySnapshot existing;
    private final Map<Integer, List<SchemaVersion>> existingById;
    private final SchemaBinding keys;
    private final SchemaBinding values;
    private final boolean allowsBaseName;
    /// The contexts of the topic in the backup; empty for all.
    private final Optional<List<String>> restoredContexts;

    public SchemaRestorePlanner(TopicPlan topic, Backup backup, RegistrySnapshot existing, boolean allowsBaseName) {
        this.topic = topic;
        this.backup = backup.versions;
        this.aliases = backup.aliases;
        this.lastIds = backup.lastIds;
        this.sample = backup.sample;
        this.existing = existing;
        this.existingById = existing.versions().stream().collect(Collectors.groupingBy(SchemaVersion::id));
        this.allowsBaseName = allowsBaseName;
        restoredContexts = topic.origin().sourceIds().map(ids -> SchemaBinding.restoredContexts(topic.configs(), ids));
        keys = SchemaBinding.ofKeys(topic.origin().name(), topic.configs());
        values = SchemaBinding.ofValues(topic.origin().name(), topic.configs());
    }

    /// @throws InvalidRequestException if a subject of the new name gives one of the ids another meaning
    public Plan plan() {
        List<String> names = values.names().stream()
                .filter(name -> !ownVersions(name).isEmpty())
                .toList();
        List<Own> all =
                names.stream().flatMap(name -> ownVersions(name).stream()).toList();
        List<SchemaVersion> shared = sharedVersions(all);
        if (all.isEmpty() && shared.isEmpty())
            return new Plan(topic.with(laterSubjects(), otherMeanings()), imports(List.of()));
        // Records with ids of the topic's context are not those of another context's subject of the same name.
        List<Own> own = shared.isEmpty()
                ? all
                : all.stream().filter(each -> !isForeign(each)).toList();
        Plan placed = place(names, own, shared);
        List<SchemaVersion> restored = join(own.stream().map(Own::version).toList(), shared);
        TopicPlan listed = listing(placed.topic, own.stream().map(Own::context).filter(this::isApart));
        return new Plan(listed.with(Map.of(), unsampledMeanings(restored)), placed.imports);
    }

    /// Adds restored contexts to the setting, which copies and mirrors of the topic inherit.
    private TopicPlan listing(TopicPlan plan, Stream<String> prefixes) {
        String contexts = Stream.concat(
                        SchemaBinding.restoredContexts(plan.configs(), List.of()).stream(),
                        prefixes.map(prefix -> prefix.substring(1, prefix.length() - 1)))
                .distinct()
                .collect(Collectors.joining(","));
        return allowsBaseName && !contexts.isEmpty()
                ? plan.with(Map.of(SchemaBinding.RESTORED_CONTEXTS, contexts), List.of())
                : plan;
    }

    /// @param names those of the topic's names that have subjects
    private Plan place(List<String> names, List<Own> own, List<SchemaVersion> shared) {
        List<SchemaVersion> renamed = own.stream()
                .filter(each -> each.name.equals(names.getFirst()))
                .map(each ->
                        as(each.version, Subjects.contextOf(each.version.subject()) + topic.name() + "-" + each.suffix))
                .toList();
        renamed.forEach(this::requireUnambiguous);
        String context = own.stream()
                .map(each -> Subjects.contextOf(each.version.subject()))
                .filter(prefix -> shared.isEmpty() && !isApart(prefix))
                .findFirst()
                .orElse(ownContext());

        TopicPlan unbased = topic.without(SchemaBinding.BASE_NAME);
        Optional<String> bases = SchemaBinding.baseNameOf(topic.name(), names);
        boolean isKnown = own.stream().anyMatch(each -> isRegistered(each.version, true));
        boolean keepsSubjects = bases.isEmpty() ? isKnown : allowsBaseName && (isKnown || names.size() > 1);
        List<SchemaVersion> original = own.stream().map(Own::version).distinct().toList();
        TopicPlan based = bases.map(base -> topic.with(Map.of(SchemaBinding.BASE_NAME, base), List.of()))
                .orElse(unbased);
        if (keepsSubjects) {
            // A serializer for a validated topic may expect its schemas under the new name too.
            boolean needsNewName = names.size() == 1 && SchemaValidationConfig.isEnabled(topic.configs());
            Optional<Plan> kept =
                    inPlace(based, ownContext(), join(original, needsNewName ? renamed : List.of()), shared);
            if (kept.isPresent()) return kept.get();
            if (names.size() > 1) return apart(based, join(original, shared), true);
        }
        return inPlace(unbased, context, renamed, shared)
                .orElseGet(() -> apart(unbased, join(renamed, shared), !shared.isEmpty()));
    }

    /// Empty if an id or a version means something else here.
    private Optional<Plan> inPlace(
            TopicPlan plan, String context, List<SchemaVersion> own, List<SchemaVersion> shared) {
        List<SchemaVersion> named = join(own, shared);
        if (own.stream().allMatch(version -> isRegistered(version, true))
                && shared.stream().allMatch(version -> isRegistered(version, false)))
            return Optional.of(new Plan(inContext(plan, context, List.of()), imports(List.of())));
        ImportPlan imports = imports(withReferences(named));
        String note = "Its schemas are registered with their ids under " + subjects(named) + ".";
        return imports.conflicts().isEmpty()
                ? Optional.of(new Plan(inContext(plan, context, List.of(note)), imports))
                : Optional.empty();
    }

    /// @param needsSetting whether it has subjects that readers do not find by the topic's name
    private Plan apart(TopicPlan plan, List<SchemaVersion> named, boolean needsSetting) {
        String apart = SchemaBinding.RESTORED_CONTEXT + topic.id();
        // What an earlier restore has put apart keeps its context, since its versions have the same numbers.
        List<SchemaVersion> moved = withReferences(named).stream()
                .map(version -> isApart(Subjects.contextOf(version.subject()))
                                && !needsSetting
                                && !Subjects.contextOf(version.subject()).equals(ownContext())
                        ? version
                        : as(version, ":" + apart + ":" + nameOf(version)))
                .toList();
        String note =
                "Its schema ids or subjects mean something else here, so its schemas are registered in the context "
                        + apart + ". A consumer gets them if it names the subject (" + subjects(named)
                        + ") or that context, and not by the id alone.";
        TopicPlan bound = needsSetting ? plan.with(Map.of(SchemaBinding.CONTEXT, apart), List.of()) : plan;
        TopicPlan placed = inContext(bound, ":" + apart + ":", List.of(note));
        if (apart.equals(placed.configs().get(SchemaBinding.CONTEXT)))
            placed = placed.with(
                    Map.of(),
                    List.of(
                            "All its records are read in that context. Its producers must register their schemas there too, or new records are rejected or decoded with the wrong schema."));
        return new Plan(listing(placed, Stream.of(":" + apart + ":")), imports(moved));
    }

    private static List<SchemaVersion> join(List<SchemaVersion> some, List<SchemaVersion> more) {
        return Stream.concat(some.stream(), more.stream()).distinct().toList();
    }

    /// The context's prefix.
    private String ownContext() {
        return Subjects.contextOf(values.topicSubjects().getFirst());
    }

    private boolean isApart(String context) {
        return Subjects.isRestoredContext(context, restoredContexts);
    }

    private boolean isForeign(Own own) {
        return !own.context.equals(ownContext()) && !isApart(own.context);
    }

    /// A topic with the default binding needs no setting, and so can also get new schemas in the default context.
    ///
    /// @param prefix of the context
    private TopicPlan inContext(TopicPlan plan, String prefix, List<String> notes) {
        String context = prefix.isEmpty() ? SchemaBinding.DEFAULT_CONTEXT : prefix.substring(1, prefix.length() - 1);
        boolean needsSetting = !context.equals(values.context())
                && (SchemaValidationConfig.isEnabled(plan.configs())
                        || SchemaBinding.SETTINGS.stream()
                                .filter(name -> !name.equals(SchemaBinding.RESTORED_CONTEXTS))
                                .anyMatch(plan.configs().keySet()::contains));
        return plan.with(needsSetting ? Map.of(SchemaBinding.CONTEXT, context) : Map.of(), notes);
    }

    /// The versions in the topic's context and those that a restore has put apart, or else in the first context that
    /// has any.
    private List<Own> ownVersions(String name) {
        Map<String, List<SchemaVersion>> bySubject =
                backup.stream().collect(Collectors.groupingBy(SchemaVersion::subject));
        Set<String> subjects = new TreeSet<>(bySubject.keySet());
        subjects.addAll(aliases.keySet());
        NavigableMap<String, List<Own>> byContext = new TreeMap<>();
        for (String subject : subjects) {
            String context = Subjects.contextOf(subject);
            if (!subject.startsWith(name + "-", context.length())) continue;
            String suffix = subject.substring(context.length() + name.length() + 1);
            if (suffix.contains("-")) continue;
            for (SchemaVersion version : bySubject.getOrDefault(aliases.getOrDefault(subject, subject), List.of()))
                byContext.computeIfAbsent(context, _ -> new ArrayList<>()).add(new Own(version, context, name, suffix));
        }
        List<Own> found = new ArrayList<>(byContext.getOrDefault(ownContext(), List.of()));
        if (ownContext().isEmpty())
            byContext.forEach((context, versions) -> found.addAll(isApart(context) ? versions : List.of()));
        return found.isEmpty() && !byContext.isEmpty() ? byContext.firstEntry().getValue() : found;
    }

    /// The subjects that the records use although they are not named after the topic. If there are any, later records
    /// may use any subject that is named after a record.
    private List<SchemaVersion> sharedVersions(List<Own> own) {
        Set<Integer> ownIds = own.stream()
                .filter(each -> !isForeign(each))
                .map(each -> each.version.id())
                .collect(Collectors.toSet());
        Set<String> ownSubjects =
                own.stream().map(each -> each.version.subject()).collect(Collectors.toSet());
        List<SchemaVersion> others = backup.stream()
                .filter(version -> Subjects.contextOf(version.subject()).equals(ownContext())
                        && !ownSubjects.contains(version.subject()))
                .toList();
        // Without the setting, readers take such an id from the subject of the topic's name in the other context.
        Set<Integer> foreignIds = own.stream()
                .filter(each -> isForeign(each) && !topic.configs().containsKey(SchemaBinding.CONTEXT))
                .map(each -> each.version.id())
                .collect(Collectors.toSet());
        Set<String> used = others.stream()
                .filter(version -> !foreignIds.contains(version.id())
                        || Subjects.mayBeNamedAfterRecord(version.subject(), version.definition()))
                .filter(version -> sample.ids.contains(version.id()) && !ownIds.contains(version.id()))
                .map(SchemaVersion::subject)
                .collect(Collectors.toSet());
        boolean usesRecordNames = !used.isEmpty()
                || Stream.of(keys, values).anyMatch(binding -> binding.strategy() == SchemaBinding.Strategy.RECORD);
        return others.stream()
                .filter(version -> used.contains(version.subject())
                        || (usesRecordNames && !nameOf(version).contains("-")))
                .toList();
    }

    /// The setting for a topic that has got its first subject since the backup.
    private Map<String, String> laterSubjects() {
        boolean hasSubject = existing.versions().stream()
                .anyMatch(version -> values.subjectsToRead(Optional.empty()).contains(version.subject()));
        return SchemaBinding.baseNameAfterRename(topic.origin().name(), topic.name(), topic.configs())
                .filter(_ -> hasSubject && allowsBaseName)
                .map(base -> Map.of(SchemaBinding.BASE_NAME, base))
                .orElse(Map.of());
    }

    private List<String> otherMeanings() {
        long count = backup.stream()
                .filter(version -> !isRegistered(version, false))
                .map(SchemaVersion::id)
                .distinct()
                .count();
        return count == 0
                ? List.of()
                : List.of("No subject is named after it, so no schemas were restored. If its records have schema ids: "
                        + count + " of the backup's are unknown here or mean another schema.");
    }

    /// Warns of the ids that records beyond the sample may have, and that would be misread here.
    private List<String> unsampledMeanings(List<SchemaVersion> restored) {
        if (sample.isWhole) return List.of();
        Set<Integer> restoredIds = restored.stream().map(SchemaVersion::id).collect(Collectors.toSet());
        List<SchemaVersion> doubtful = backup.stream()
                .filter(version -> Subjects.contextOf(version.subject()).equals(ownContext())
                        && !restoredIds.contains(version.id())
                        && !isRegistered(version, false))
                .toList();
        if (doubtful.isEmpty()) return List.of();
        return List.of("Only a sample of its records was searched for schema ids. If others use the subjects "
                + subjects(doubtful) + ", they are undecodable here or decoded with the wrong schema. For subjects that"
                + " are named after records, restore it with -c chronik.value.subject.name.strategy=record.");
    }

    private void requireUnambiguous(SchemaVersion version) {
        for (SchemaVersion other : existingById.getOrDefault(version.id(), List.of())) {
            if (!nameOf(other).equals(nameOf(version))
                    || other.guid().equals(version.guid())
                    || isRegistered(version, true)) continue;
            throw new InvalidRequestException(
                    "The records would be decoded with the wrong schema: id " + version.id() + " is " + other.label()
                            + " here, and another schema in the backup. Restore the topic under another name with --as.");
        }
    }

    private boolean isRegistered(SchemaVersion version, boolean inItsSubject) {
        return existingById.getOrDefault(version.id(), List.of()).stream()
                .anyMatch(other -> other.guid().equals(version.guid())
                        && (inItsSubject
                                ? other.subject().equals(version.subject())
                                : Subjects.contextOf(other.subject()).equals(Subjects.contextOf(version.subject()))));
    }

    private List<SchemaVersion> withReferences(List<SchemaVersion> versions) {
        List<SchemaVersion> all = new ArrayList<>(versions);
        for (int i = 0; i < all.size(); i++) {
            SchemaVersion referrer = all.get(i);
            all.addAll(backup.stream()
                    .filter(version -> referrer.refersTo(version) && !all.contains(version))
                    .toList());
        }
        return all;
    }

    /// It only adds. Any id of the backup may be in the records, so all of the topic's context are reserved. The
    /// imported ones are also reserved in the default context, where new schemas of the topic may go.
    private ImportPlan imports(List<SchemaVersion> versions) {
        Map<String, Integer> maxIds = new TreeMap<>(lastIds);
        maxIds.keySet().retainAll(Set.of(ownContext()));
        versions.forEach(version -> maxIds.merge("", version.id(), Math::max));
        ImportPlan plan = ImportPlan.of(new RegistrySnapshot(versions, Map.of(), Map.of(), maxIds), existing, false);
        List<ImportStep> additions = plan.changes().stream()
                .filter(change -> change instanceof ImportStep.Add || change instanceof ImportStep.ReserveIds)
                .toList();
        return new ImportPlan(additions, plan.conflicts(), List.of(), plan.unchanged());
    }

    private static SchemaVersion as(SchemaVersion version, String subject) {
        return new SchemaVersion(
                subject, version.version(), version.id(), version.guid(), version.deleted(), version.definition());
    }

    private static String nameOf(SchemaVersion version) {
        return version.subject().substring(Subjects.contextOf(version.subject()).length());
    }

    private static String subjects(List<SchemaVersion> versions) {
        return NameList.some(versions.stream()
                .map(SchemaVersion::subject)
                .distinct()
                .sorted()
                .toList());
    }
}
