package io.chronik.cli.apply;

import io.chronik.admin.schema.ReferenceResolver;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.SchemaDefinition;
import io.chronik.admin.schema.SchemaVersion;
import io.chronik.admin.schema.Subjects;
import io.chronik.admin.schema.migration.CopiedConfig;
import io.chronik.protocol.Failure;
import io.chronik.registry.state.CompatibilityLevel;
import io.chronik.schemas.CompatibilityCheck;
import io.chronik.schemas.CompatibilityReport;
import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.Strictness;
import io.chronik.schemas.formats.SchemaParser;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// A registry as it will be after the changes that are planned so far. It reads a subject on first use, and never
/// writes. As for [RegistryClient], the empty subject is the whole registry.
final class RegistryDraft {
    private final RegistryClient registry;
    private final Map<String, List<SchemaVersion>> histories = new HashMap<>();
    private final Map<String, Map<String, String>> configs = new HashMap<>();
    private final Set<String> changed = new HashSet<>();

    RegistryDraft(RegistryClient registry) {
        this.registry = registry;
    }

    /// The versions that are not deleted, oldest first.
    List<SchemaVersion> versions(String subject) {
        return history(subject).stream().filter(version -> !version.deleted()).toList();
    }

    Optional<SchemaVersion> version(String subject, int number) {
        return history(subject).stream()
                .filter(each -> each.version() == number)
                .findFirst();
    }

    /// The number of the version that has this schema. Only the registry knows how it normalizes one.
    Optional<Integer> find(String subject, SchemaDefinition schema) {
        List<SchemaVersion> versions = versions(subject);
        Optional<SchemaVersion> same = versions.stream()
                .filter(each -> each.definition().equals(schema))
                .findFirst();
        boolean mayExist = versions.stream().anyMatch(RegistryDraft::isRegistered)
                && schema.references().stream()
                        .allMatch(each -> version(Subjects.resolve(each.subject(), subject), each.version())
                                .filter(RegistryDraft::isRegistered)
                                .isPresent());
        return (same.isEmpty() && mayExist ? registry.find(subject, schema) : same).map(SchemaVersion::version);
    }

    /// Returns the new version's number.
    int add(String subject, SchemaDefinition schema) {
        List<SchemaVersion> history = history(subject);
        int number = history.isEmpty() ? 1 : history.getLast().version() + 1;
        history.add(new SchemaVersion(subject, number, -1, Optional.empty(), false, schema));
        return number;
    }

    Map<String, String> ownConfig(String subject) {
        return configs.computeIfAbsent(subject, _ -> read(subject, false));
    }

    void configure(String subject, Map<String, String> config) {
        // What the registry reports as inherited stays valid while a subject only adds to its own settings.
        if (subject.equals(Subjects.contextOf(subject))
                || !config.keySet().containsAll(ownConfig(subject).keySet())) changed.add(subject);
        configs.put(subject, config);
    }

    /// The subject's config with the inherited settings. Those of the whole registry need a permission on the cluster.
    Map<String, String> config(String subject) {
        List<String> scopes = List.of("", Subjects.contextOf(subject), subject);
        Map<String, String> config = new HashMap<>();
        if (Collections.disjoint(changed, scopes)) config.putAll(read(subject, true));
        else scopes.forEach(scope -> config.putAll(ownConfig(scope)));
        config.putAll(ownConfig(subject));
        return config;
    }

    /// Why the registry would reject `schema` after the versions `earlier`, with the settings `config`.
    Optional<String> rejection(
            String subject, SchemaDefinition schema, List<SchemaVersion> earlier, Map<String, String> config) {
        ParsedSchema parsed;
        try {
            parsed = SchemaParser.parse(
                    source(subject, schema),
                    "false".equals(config.get("validateNewSchemas")) ? Strictness.LENIENT : Strictness.STRICT);
        } catch (InvalidSchemaException e) {
            return Optional.of("invalid schema: " + e.getMessage());
        }
        if (earlier.isEmpty() || config.containsKey("compatibilityGroup")) return Optional.empty();
        CompatibilityLevel level = CompatibilityLevel.valueOf(config.getOrDefault(CopiedConfig.LEVEL, "BACKWARD"));
        for (SchemaVersion old : level.isTransitive() ? earlier : List.of(earlier.getLast())) {
            for (CompatibilityCheck.Direction direction : level.directions()) {
                String start = "the schema is not " + level + " compatible with " + old.label() + ": ";
                if (old.definition().type() != schema.type()) return Optional.of(start + "it has another format");
                var check = new CompatibilityCheck(
                        direction, "LENIENT".equalsIgnoreCase(config.get("compatibilityPolicy")));
                CompatibilityReport report =
                        parsed.checkCompatibility(RegistryClient.parse(source(subject, old.definition())), check);
                if (!report.isCompatible())
                    return Optional.of(start + report.problems().getFirst().message());
            }
        }
        return Optional.empty();
    }

    private SchemaSource source(String subject, SchemaDefinition schema) {
        return ReferenceResolver.resolve(
                reference -> version(reference.subject(), reference.version())
                        .orElseThrow(() -> new Failure(
                                "subject " + reference.subject() + " has no version " + reference.version()))
                        .definition(),
                subject,
                schema);
    }

    private List<SchemaVersion> history(String subject) {
        return histories.computeIfAbsent(subject, _ -> new ArrayList<>(registry.history(subject)));
    }

    private Map<String, String> read(String subject, boolean inherited) {
        return CopiedConfig.of(registry.config(subject, inherited).orElse(null)).settings();
    }

    private static boolean isRegistered(SchemaVersion version) {
        return version.id() >= 0;
    }
}
