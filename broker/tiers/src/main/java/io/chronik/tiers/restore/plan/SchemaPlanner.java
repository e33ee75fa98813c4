package io.chronik.tiers.restore.plan;

import io.chronik.admin.schema.SchemaVersion;
import io.chronik.admin.schema.Subjects;
import io.chronik.admin.schema.migration.Change;
import io.chronik.admin.schema.migration.ImportPlan;
import io.chronik.admin.schema.migration.RegistrySnapshot;
import io.chronik.base.SchemaBinding;
import io.chronik.metadata.config.SchemaValidationConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.InvalidRequestException;

/// Decides what the registry needs so that the schema ids in a restored topic's records mean what they meant.
///
/// The topic's subjects are imported with their ids, under its new name. If those ids are taken, they go into a context
/// of their own: a deserializer names its subject, and the registry then finds the id there.
public final class SchemaPlanner {
    private static final String VALIDATION_CONTEXT = "chronik.schema.validation.context";
    private static final ImportPlan NOTHING = new ImportPlan(List.of(), List.of(), List.of(), 0);

    public record Plan(TopicPlan topic, ImportPlan imports) {}

    private final TopicPlan topic;
    private final List<SchemaVersion> backup;
    private final RegistrySnapshot existing;
    private final Map<Integer, List<SchemaVersion>> existingById;
    private final SchemaValidationConfig validation;

    public SchemaPlanner(TopicPlan topic, List<SchemaVersion> backup, RegistrySnapshot existing) {
        this.topic = topic;
        this.backup = backup;
        this.existing = existing;
        this.existingById = existing.versions().stream().collect(Collectors.groupingBy(SchemaVersion::id));
        this.validation = SchemaValidationConfig.of(topic.origin().name(), topic.configs());
    }

    /// @throws InvalidRequestException if a subject of the new name gives one of the ids another meaning
    public Plan plan() {
        List<SchemaVersion> own = ownVersions();
        if (own.isEmpty()) return new Plan(topic.with(Map.of(), otherMeanings()), NOTHING);
        String context = Subjects.contextOf(own.getFirst().subject());
        List<SchemaVersion> renamed = own.stream()
                .map(version -> as(
                        version,
                        context
                                + topic.name()
                                + nameOf(version)
                                        .substring(topic.origin().name().length())))
                .toList();
        renamed.forEach(this::requireUnambiguous);
        boolean needsSubjects = !context.isEmpty() || SchemaValidationConfig.isEnabled(topic.configs());
        if (renamed.stream().allMatch(version -> isRegistered(version, needsSubjects))) return new Plan(topic, NOTHING);
        List<SchemaVersion> wanted = withReferences(renamed);
        ImportPlan inPlace = imports(wanted);
        if (inPlace.conflicts().isEmpty())
            return new Plan(
                    topic.with(
                            Map.of(),
                            List.of("Its schemas are registered with their ids under " + subjects(renamed) + ".")),
                    inPlace);
        String apart = ".restored-" + topic.id();
        List<SchemaVersion> moved = wanted.stream()
                .map(version -> as(version, ":" + apart + ":" + nameOf(version)))
                .toList();
        String note =
                "Its schema ids or subjects mean something else here, so its schemas are registered in the context "
                        + apart + ". A consumer gets them if it names the subject (" + subjects(renamed)
                        + ") or that context, and not by the id alone.";
        return new Plan(
                topic.with(
                        SchemaValidationConfig.isEnabled(topic.configs())
                                ? Map.of(VALIDATION_CONTEXT, apart)
                                : Map.of(),
                        List.of(note)),
                imports(moved));
    }

    /// Those in the topic's context, or else in the first context that has any.
    private List<SchemaVersion> ownVersions() {
        NavigableMap<String, List<SchemaVersion>> byContext = backup.stream()
                .filter(version -> isOwn(nameOf(version)))
                .collect(Collectors.groupingBy(
                        version -> Subjects.contextOf(version.subject()), TreeMap::new, Collectors.toList()));
        return byContext.isEmpty()
                ? List.of()
                : byContext.getOrDefault(
                        ":" + validation.value().binding().context() + ":",
                        byContext.firstEntry().getValue());
    }

    private boolean isOwn(String subject) {
        String prefix = topic.origin().name() + "-";
        if (subject.equals(prefix + "key") || subject.equals(prefix + "value")) return true;
        return subject.startsWith(prefix)
                && subject.indexOf('-', prefix.length()) < 0
                && Stream.of(validation.key(), validation.value())
                        .anyMatch(rule -> rule.binding().strategy() == SchemaBinding.Strategy.TOPIC_RECORD);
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

    /// It only adds. The ids are also reserved in the default context, where new schemas of the topic go.
    private ImportPlan imports(List<SchemaVersion> versions) {
        int maxId = versions.stream().mapToInt(SchemaVersion::id).max().orElseThrow();
        ImportPlan plan =
                ImportPlan.of(new RegistrySnapshot(versions, Map.of(), Map.of(), Map.of("", maxId)), existing, false);
        List<Change> additions = plan.changes().stream()
                .filter(change -> change instanceof Change.Add || change instanceof Change.ReserveIds)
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
        return versions.stream().map(SchemaVersion::subject).distinct().sorted().collect(Collectors.joining(", "));
    }
}
