package io.chronik.cli.schema;

import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.SchemaDefinition;
import io.chronik.admin.schema.SchemaDiff;
import io.chronik.admin.schema.SchemaVersion;
import io.chronik.commands.output.OneLine;
import io.chronik.protocol.Failure;
import io.chronik.schemas.SchemaReference;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik schema diff`.
@Command(
        name = "diff",
        description = {
            "Show the differences between two versions of a subject, or between a version and a file.",
            "Both schemas are formatted alike first, so their layout makes no difference."
        },
        footer = {
            "",
            "Examples:",
            "  chronik schema diff orders-value                 the latest version and the one before it",
            "  chronik schema diff orders-value 1 3",
            "  chronik schema diff orders-value -f order.avsc --exit-code",
        })
final class SchemaCompare extends RegistryCommand {
    private record Side(String label, SchemaDefinition definition) {}

    private record Result(String from, String to, boolean same, List<SchemaDiff.Line> lines) {}

    @Parameters(index = "0", paramLabel = "SUBJECT", description = "The subject.")
    private String subject = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FROM",
            converter = VersionConverter.class,
            description = "The old version (default: the one before the latest; with -f, the latest).")
    private @Nullable String from;

    @Parameters(
            index = "2",
            arity = "0..1",
            paramLabel = "TO",
            converter = VersionConverter.class,
            description = "The new version (default: the latest).")
    private @Nullable String to;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "Compare with this file, which is taken to have the old version's references.")
    private @Nullable Path file;

    @Option(names = "--exit-code", description = "Exit with 1 if there are differences.")
    private boolean exitCode;

    @Override
    protected void checkUsage() {
        if (file != null && to != null) throw usage("-f replaces the version TO; pass only one of them");
    }

    @Override
    Optional<String> requiredSubject() {
        return Optional.of(subject);
    }

    @Override
    int run(RegistryClient client) {
        Side before = side(client, from != null ? from : file != null ? RegistryClient.LATEST : previous(client));
        Side after = file == null
                ? side(client, Objects.requireNonNullElse(to, RegistryClient.LATEST))
                : sideOf(file, before.definition);
        List<SchemaDiff.Line> lines = SchemaDiff.of(text(client, before), text(client, after));
        boolean same = lines.stream().allMatch(line -> line.kind() == SchemaDiff.Kind.SAME);
        output.show(new Result(before.label, after.label, same, lines), out -> {
            if (same) return;
            out.println("--- " + OneLine.of(before.label));
            out.println("+++ " + OneLine.of(after.label));
            UnifiedDiff.of(lines).forEach(out::println);
        });
        return exitCode && !same ? 1 : 0;
    }

    private String previous(RegistryClient client) {
        List<Integer> versions = client.versions(subject, false);
        if (versions.size() < 2)
            throw new Failure("subject " + subject + " has only one version; use -f FILE to compare it with a file");
        return versions.get(versions.size() - 2).toString();
    }

    private Side side(RegistryClient client, String version) {
        SchemaVersion found = client.version(subject, version, !version.equals(RegistryClient.LATEST));
        return new Side(found.label(), found.definition());
    }

    private static Side sideOf(Path file, SchemaDefinition old) {
        return new Side(
                file.toString(),
                new SchemaDefinition(
                        old.type(), SchemaFile.read(file), old.references(), old.metadata(), old.ruleSet()));
    }

    /// Versions can differ in more than their text.
    private String text(RegistryClient client, Side side) {
        SchemaDefinition definition = side.definition;
        StringJoiner text = new StringJoiner("\n");
        text.add(client.prettyText(subject, definition).stripTrailing());
        for (SchemaReference reference : definition.references())
            text.add("reference " + reference.name() + ": " + reference.subject() + " version " + reference.version());
        definition.metadata().ifPresent(json -> text.add("metadata " + json));
        definition.ruleSet().ifPresent(json -> text.add("ruleSet " + json));
        return text.toString();
    }
}
