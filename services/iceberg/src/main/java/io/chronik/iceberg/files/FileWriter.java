package io.chronik.iceberg.files;

import io.chronik.iceberg.call.NewFile;
import io.chronik.iceberg.call.Write;
import io.chronik.iceberg.call.Written;
import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.columns.Field;
import io.chronik.sql.syntax.SqlNames;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Writes data files, from the log or from other data files.
public record FileWriter(Workspace workspace) {
    /// A file ends after this much of the log or this time, so that a backlog is committed in steps.
    private static final long MAX_LOG_BYTES = 512 << 20;

    private static final long MAX_READ_NS = TimeUnit.SECONDS.toNanos(20);
    private static final long SAMPLE_BYTES = 1 << 20;

    public Written write(Write write) {
        Findings findings = Findings.of(workspace.source(), write.topic().name(), write.columns());
        LogBatches batches;
        Database.LocalFile file;
        try (Database database = workspace.openDatabase()) {
            long startNs = System.nanoTime();
            batches = new LogBatches(
                    workspace.source(), write, MAX_LOG_BYTES, () -> System.nanoTime() - startNs > MAX_READ_NS);
            file = database.write(
                    new RowFunction(batches, write.columns(), findings),
                    write.columns().all(),
                    workspace.newPath());
        }
        return batches.result(
                workspace.upload(file),
                !findings.evolution().result().equals(write.columns()),
                findings.schemas().bases());
    }

    public Columns survey(Write write, boolean isSample) {
        Findings findings = Findings.of(workspace.source(), write.topic().name(), write.columns());
        LogBatches batches =
                new LogBatches(workspace.source(), write, isSample ? SAMPLE_BYTES : Long.MAX_VALUE, () -> false);
        new RowDecoder(batches, write.columns(), findings).survey();
        if (!isSample) batches.requireNoProblem();
        return findings.evolution().result();
    }

    /// Copies the rows that are not deleted and meet `condition`, which is on the fixed columns.
    public Optional<NewFile> copy(List<StoredFile> files, String condition, Columns columns) {
        return workspace.upload(withRows(
                files,
                columns.all(),
                condition,
                (database, rows) -> database.write(rows, columns.all(), workspace.newPath())));
    }

    /// The same, but their typed columns are decoded again from the raw values.
    public Optional<NewFile> decode(List<StoredFile> files, String condition, Columns columns, Findings findings) {
        return workspace.upload(withRows(
                files,
                Columns.FIXED,
                condition,
                (reader, rows) -> reader.query(StoredBatches.select(rows), result -> {
                    try (Database writer = workspace.openDatabase()) {
                        return writer.write(
                                new RowFunction(new StoredBatches(result), columns, findings),
                                columns.all(),
                                workspace.newPath());
                    }
                })));
    }

    /// Whether a row meets `condition`, even a deleted one.
    public boolean has(StoredFile file, String condition) {
        return withRows(
                List.of(new StoredFile(file.url(), file.sizeBytes(), List.of())),
                Columns.FIXED,
                condition,
                (database, rows) -> database.query("SELECT 1 FROM (" + rows + ") LIMIT 1", ResultSet::next));
    }

    private <T> T withRows(
            List<StoredFile> files, List<Field> fields, String condition, BiFunction<Database, String, T> use) {
        Map<StoredFile, Path> downloads = new HashMap<>();
        Function<StoredFile, Path> local = file -> downloads.computeIfAbsent(file, workspace::download);
        String rows = fields.stream()
                        .map(field -> "r." + ParquetText.alias(field) + " AS " + SqlNames.quoted(field.label()))
                        .collect(Collectors.joining(", ", "SELECT ", " FROM "))
                + ParquetText.files(files.stream().map(local).toList(), fields) + " r ANTI JOIN ("
                + ParquetText.deleted(files, local)
                + ") d ON d.file = r.file_index AND d.pos = r.file_row_number WHERE " + condition;
        try (Database database = workspace.openDatabase()) {
            return use.apply(database, rows);
        } finally {
            downloads.values().forEach(Workspace::delete);
        }
    }
}
