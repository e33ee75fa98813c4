package io.chronik.cli.schema;

import io.chronik.admin.schema.SchemaVersion;
import io.chronik.admin.schema.migration.Conflict;
import io.chronik.admin.schema.migration.ImportPlan;
import io.chronik.admin.schema.migration.ImportStep;
import io.chronik.commands.output.Output;
import io.chronik.commands.output.Table;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;

/// What `chronik schema import` prints.
record ImportReport(boolean dryRun, List<Row> changes, int unchanged, List<Conflict> conflicts, List<String> notes) {
    /// `value` is a config or a mode, and is missing if that is removed.
    record Row(String action, String subject, Optional<Integer> version, Optional<Integer> id, Optional<String> value) {
        static Row of(ImportStep change) {
            return switch (change) {
                case ImportStep.Add(SchemaVersion version) -> of(version.deleted() ? "add-deleted" : "add", version);
                case ImportStep.SoftDelete(SchemaVersion version) -> of("soft-delete", version);
                case ImportStep.ReserveIds(String context, int maxId) ->
                    new Row(
                            "reserve-ids",
                            context.isEmpty() ? ":.:" : context,
                            Optional.empty(),
                            Optional.of(maxId),
                            Optional.empty());
                case ImportStep.SetConfig(String subject, Optional<String> json) -> of("config", subject, json);
                case ImportStep.SetMode(String subject, Optional<String> mode) -> of("mode", subject, mode);
            };
        }

        private static Row of(String action, SchemaVersion version) {
            return new Row(
                    action,
                    version.subject(),
                    Optional.of(version.version()),
                    Optional.of(version.id()),
                    Optional.empty());
        }

        private static Row of(String setting, String subject, Optional<String> value) {
            return new Row(
                    (value.isPresent() ? "set-" : "remove-") + setting,
                    subject,
                    Optional.empty(),
                    Optional.empty(),
                    value);
        }
    }

    static ImportReport of(ImportPlan plan, boolean dryRun) {
        return new ImportReport(
                dryRun,
                plan.changes().stream().map(Row::of).toList(),
                plan.unchanged(),
                plan.conflicts(),
                plan.notes());
    }

    void show(Output output) {
        output.show(this, this::print);
        notes.forEach(output::warn);
        conflicts.forEach(
                conflict -> output.warn("conflict in " + name(conflict.subject()) + ": " + conflict.reason()));
        if (!conflicts.isEmpty())
            output.warn("no schema was overwritten; to replace a subject here with the source's, run"
                    + " `chronik schema delete SUBJECT --permanent` and import again, but only if no record has"
                    + " an id that it got here");
    }

    private void print(PrintWriter out) {
        Table table = new Table("ACTION", "SUBJECT", "VERSION", "ID", "VALUE");
        for (Row row : changes)
            table.row(
                    row.action,
                    name(row.subject),
                    row.version.orElse(null),
                    row.id.orElse(null),
                    row.value.orElse(null));
        if (!changes.isEmpty()) table.print(out);
        out.println((dryRun ? "Dry run: " : "Imported: ") + count("add") + " added, " + count("soft-delete")
                + " soft-deleted, " + unchanged + " unchanged, " + conflicts.size() + " in conflict");
    }

    private long count(String action) {
        return changes.stream().filter(row -> row.action.startsWith(action)).count();
    }

    private static String name(String subject) {
        return subject.isEmpty() ? "(global)" : subject;
    }
}
