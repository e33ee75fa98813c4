package io.chronik.cli.apply.file;

import io.chronik.admin.schema.SchemaDefinition;
import io.chronik.admin.schema.Subjects;
import io.chronik.admin.schema.migration.CopiedConfig;
import io.chronik.cli.apply.file.DeclaredState.SubjectEntry;
import io.chronik.cli.seed.SeedSchema;
import io.chronik.protocol.Failure;
import io.chronik.protocol.JsonObject;
import io.chronik.registry.state.CompatibilityLevel;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Reads the entry of a subject: a seed's, which here may also have `configs`, and need not have a schema.
final class SubjectEntries {
    private static final List<String> FIELDS =
            Stream.concat(SeedSchema.FIELDS.stream(), Stream.of("configs")).toList();
    private static final Set<String> WITHOUT_SCHEMA = Set.of("subject", "compatibility", "configs");

    private SubjectEntries() {}

    static SubjectEntry read(Entry entry, Path file) {
        entry.allowOnly(FIELDS);
        String subject = entry.text("subject").equals("*") ? "" : Subjects.resolve(entry.text("subject"), "");
        Optional<SchemaDefinition> schema = Optional.empty();
        if (!WITHOUT_SCHEMA.containsAll(entry.fields().keySet())) {
            if (subject.equals(Subjects.contextOf(subject)))
                throw entry.place().failure("a schema needs the name of one subject");
            Map<String, Optional<String>> fields = entry.jsonFields();
            fields.remove("references");
            schema = Optional.of(entry.place().at(() -> SeedSchema.definition(new JsonObject(fields), file)));
        }
        return new SubjectEntry(
                entry.place(),
                subject,
                configs(entry),
                schema,
                entry.items("references").stream()
                        .map(SubjectEntries::reference)
                        .toList());
    }

    private static Map<String, Optional<String>> configs(Entry entry) {
        entry.entry("configs").allowOnly(CopiedConfig.namesBesidesLevel());
        Map<String, Optional<String>> configs = entry.entry("configs").jsonFields();
        if (entry.fields().get("compatibility") instanceof Tree.Null) configs.put(CopiedConfig.LEVEL, Optional.empty());
        else if (entry.has("compatibility"))
            configs.put(CopiedConfig.LEVEL, entry.find("compatibility", SubjectEntries::level));
        return configs;
    }

    private static String level(String written) {
        List<String> levels =
                Stream.of(CompatibilityLevel.values()).map(Enum::name).toList();
        return levels.stream()
                .filter(written::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() ->
                        new Failure("compatibility must be one of " + String.join(", ", levels) + ", not " + written));
    }

    private static DeclaredState.Reference reference(Tree tree) {
        Entry entry = Entry.of(tree, "a reference");
        entry.allowOnly(List.of("name", "subject", "version", "position"));
        boolean isPosition = entry.has("position");
        if (isPosition == entry.has("version"))
            throw entry.place().failure("a reference needs either version or position");
        int number = entry.count(isPosition ? "position" : "version", Integer.MAX_VALUE)
                .orElseThrow();
        return new DeclaredState.Reference(entry.text("name"), entry.text("subject"), number, isPosition);
    }
}
