package io.chronik.cli.schema;

import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.SchemaVersion;
import io.chronik.commands.client.NamePattern;
import io.chronik.commands.output.Table;
import io.chronik.schemas.SchemaType;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik schema list`.
@Command(
        name = "list",
        aliases = "ls",
        description = "List subjects with their latest version.",
        footer = {
            "",
            "Examples:",
            "  chronik schema list",
            "  chronik schema list orders-value --versions --deleted",
        })
final class SchemaList extends RegistryCommand {
    private record Row(String subject, SchemaType type, int version, int id, Optional<String> guid, boolean deleted) {
        static Row of(SchemaVersion version) {
            return new Row(
                    version.subject(),
                    version.definition().type(),
                    version.version(),
                    version.id(),
                    version.guid(),
                    version.deleted());
        }
    }

    @Parameters(
            paramLabel = "REGEX",
            arity = "0..*",
            description = "Only list subjects whose whole name matches one of these regular expressions.")
    private List<String> expressions = List.of();

    @Option(names = "--versions", description = "List every version, not only the latest.")
    private boolean allVersions;

    @Option(names = "--deleted", description = "Include soft-deleted subjects and versions.")
    private boolean deleted;

    @Override
    int run(RegistryClient client) {
        List<Pattern> patterns = expressions.stream().map(NamePattern::of).toList();
        Predicate<String> isSelected = subject -> patterns.isEmpty()
                || patterns.stream()
                        .anyMatch(pattern -> pattern.matcher(subject).matches());
        Stream<SchemaVersion> versions = allVersions
                ? client.subjects(deleted).stream()
                        .filter(isSelected)
                        .flatMap(subject -> client.history(subject).stream())
                : client.latestVersions("", deleted).stream().filter(version -> isSelected.test(version.subject()));
        List<Row> rows = versions.map(Row::of)
                .filter(row -> deleted || !row.deleted)
                .sorted(Comparator.comparing(Row::subject).thenComparingInt(Row::version))
                .toList();
        output.show(rows, table(rows)::print);
        return 0;
    }

    private Table table(List<Row> rows) {
        if (!deleted) {
            Table table = new Table("SUBJECT", "TYPE", "VERSION", "ID");
            rows.forEach(row -> table.row(row.subject, row.type, row.version, row.id));
            return table;
        }
        Table table = new Table("SUBJECT", "TYPE", "VERSION", "ID", "DELETED");
        rows.forEach(row -> table.row(row.subject, row.type, row.version, row.id, row.deleted ? "yes" : "no"));
        return table;
    }
}
