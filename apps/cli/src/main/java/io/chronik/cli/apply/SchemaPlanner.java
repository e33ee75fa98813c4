package io.chronik.cli.apply;

import io.chronik.admin.schema.SchemaDefinition;
import io.chronik.admin.schema.Subjects;
import io.chronik.admin.schema.migration.CopiedConfig;
import io.chronik.cli.apply.file.DeclaredState;
import io.chronik.cli.apply.file.DeclaredState.SubjectEntry;
import io.chronik.protocol.Failure;
import io.chronik.schemas.SchemaReference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Plans the missing versions, each after those that it refers to. An entry's settings are in force when its schema is
/// registered, and the last ones stay. A problem is thrown, because later versions depend on earlier ones.
final class SchemaPlanner {
    private static final int NO_SCHEMA = 0;

    /// How far the entries of a subject are planned.
    private static final class Progress {
        final List<SubjectEntry> entries = new ArrayList<>();
        final List<Integer> versions = new ArrayList<>();
        final Map<String, Optional<String>> configs = new TreeMap<>();
        boolean isResolving;

        boolean hasNext() {
            return versions.size() < entries.size();
        }
    }

    private final Plan plan;
    private final RegistryDraft draft;
    /// The whole registry and the contexts come first, because subjects inherit their settings.
    private final Map<String, Progress> subjects =
            new TreeMap<>(Comparator.comparing((String name) -> !name.equals(Subjects.contextOf(name)))
                    .thenComparing(Comparator.naturalOrder()));

    SchemaPlanner(Plan plan, RegistryDraft draft) {
        this.plan = plan;
        this.draft = draft;
    }

    /// Returns the differences that no change can remove.
    List<String> run(List<SubjectEntry> entries) {
        List<String> differences = new ArrayList<>();
        entries.forEach(entry -> subjects.computeIfAbsent(entry.subject(), _ -> new Progress())
                .entries
                .add(entry));
        subjects.forEach((name, subject) -> {
            while (subject.hasNext()) advance(subject);
            int last = subject.versions.stream()
                    .reduce(NO_SCHEMA, (earlier, later) -> later == NO_SCHEMA ? earlier : later);
            if (last != NO_SCHEMA && last < draft.versions(name).getLast().version())
                differences.add(subject.entries
                        .getLast()
                        .place()
                        .say("this is version " + last + " of " + name
                                + ", whose later versions stay; add them to the file,"
                                + " or delete them with `chronik schema delete " + name + " --version N`"));
        });
        return differences;
    }

    private void advance(Progress subject) {
        SubjectEntry entry = subject.entries.get(subject.versions.size());
        if (subject.isResolving) throw entry.place().failure("the references of " + entry.subject() + " form a cycle");
        subject.isResolving = true;
        subject.configs.putAll(entry.configs());
        subject.versions.add(entry.place().at(() -> {
            int version = entry.schema()
                    .map(schema -> version(entry, schema, subject))
                    .orElse(NO_SCHEMA);
            if (subject.versions.size() + 1 == subject.entries.size()) configure(entry, subject.configs);
            return version;
        }));
        subject.isResolving = false;
    }

    private int version(SubjectEntry entry, SchemaDefinition written, Progress subject) {
        String name = entry.subject();
        List<SchemaReference> references = new ArrayList<>();
        for (DeclaredState.Reference each : entry.references())
            references.add(new SchemaReference(each.name(), each.subject(), resolve(each, name)));
        SchemaDefinition schema = written.withReferences(references);
        Optional<Integer> known = draft.find(name, schema);
        if (known.isPresent()) {
            int first = subject.versions.indexOf(known.get());
            if (first >= 0)
                throw new Failure("this schema of " + name + " is given twice, first in line "
                        + subject.entries.get(first).place().line());
            return known.get();
        }
        if (!isHistoryOfUsedSubject(name, subject)) configure(entry, subject.configs);
        Optional<String> rejection = draft.rejection(name, schema, draft.versions(name), draft.config(name));
        if (rejection.isPresent()) throw new Failure(rejection.get());
        int version = draft.add(name, schema);
        plan.step(List.of(new PlannedChange.Register(entry.place(), name, version, schema)));
        return version;
    }

    /// An export lifts the checks while it fills an empty subject, and ends with the real settings. In a subject that
    /// is in use, a missing version is an edit, and must pass the checks that are in force.
    private boolean isHistoryOfUsedSubject(String name, Progress subject) {
        Set<Map.Entry<String, String>> lifted = ExportedSubjects.ACCEPTING_ALL.entrySet();
        return subject.entries.stream()
                        .skip(1)
                        .anyMatch(entry ->
                                entry.schema().isEmpty() && entry.configs().containsKey(CopiedConfig.LEVEL))
                && OwnSettings.after(Map.of(), subject.configs).entrySet().containsAll(lifted)
                && !draft.versions(name).isEmpty()
                && !draft.ownConfig(name).entrySet().containsAll(lifted);
    }

    private int resolve(DeclaredState.Reference reference, String referrer) {
        String name = Subjects.resolve(reference.subject(), referrer);
        Progress target = subjects.getOrDefault(name, new Progress());
        int number = reference.number();
        if (!reference.isPosition()) {
            while (target.hasNext() && draft.version(name, number).isEmpty()) advance(target);
            return number;
        }
        if (number > target.entries.size()
                || target.entries.get(number - 1).schema().isEmpty())
            throw new Failure("reference " + reference.name() + ": the files have no schema of " + name
                    + " at position " + number);
        while (target.versions.size() < number) advance(target);
        return target.versions.get(number - 1);
    }

    private void configure(SubjectEntry entry, Map<String, Optional<String>> wanted) {
        if (wanted.isEmpty()) return;
        Map<String, String> before = draft.ownConfig(entry.subject());
        Map<String, String> after = OwnSettings.after(before, wanted);
        // The registry would report the inherited level as this config's own, and the plan would never become empty.
        if (wanted.containsKey(CopiedConfig.LEVEL)
                && !after.containsKey(CopiedConfig.LEVEL)
                && (entry.subject().isEmpty() || !after.isEmpty()))
            throw new Failure("compatibility can be null only for a subject without other configs; name a level");
        Map<String, Optional<String>> values = new TreeMap<>(wanted);
        values.keySet()
                .removeIf(name -> CopiedConfig.isSame(before.getOrDefault(name, ""), after.getOrDefault(name, "")));
        if (values.isEmpty()) return;
        // A reset deletes the whole config and writes the rest again, which a second run can do only from the file.
        List<String> unlisted = after.keySet().stream()
                .filter(name -> !wanted.containsKey(name))
                .map(name -> name.equals(CopiedConfig.LEVEL) ? "compatibility" : name)
                .toList();
        if (values.containsValue(Optional.empty()) && !unlisted.isEmpty())
            throw new Failure("the registry resets only a whole config, so list the settings that stay too: "
                    + String.join(", ", unlisted));
        plan.step(List.of(new PlannedChange.ConfigureSubject(entry.place(), entry.subject(), before, values)));
        draft.configure(entry.subject(), after);
    }
}
