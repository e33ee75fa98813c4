package io.chronik.iceberg.files;

import io.chronik.iceberg.call.NewFile;
import io.chronik.iceberg.call.PartitionFile;
import io.chronik.iceberg.call.Write;
import io.chronik.iceberg.call.Written;
import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.columns.Evolution;
import java.sql.ResultSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Writes data files, from the log or from other data files.
public record FileWriter(Workspace workspace) {
    /// A file ends after this much of the log or this time, so that a backlog is committed in steps.
    private static final long MAX_LOG_BYTES = 512 << 20;

    private static final long MAX_READ_NS = TimeUnit.SECONDS.toNanos(20);

    public Written write(Write write) {
        Columns columns = write.columns();
        Write.Options options = write.options().orElse(new Write.Options(false, List.of()));
        Findings findings =
                new Findings(workspace.schemas(write.topic().name(), Optional.empty()), new Evolution(columns));
        LogBatches batches;
        Map<List<PartitionFile.Value>, Database.LocalFile> written;
        try (Database database = workspace.openDatabase()) {
            long startNs = System.nanoTime();
            batches = new LogBatches(
                    workspace.source(), write, MAX_LOG_BYTES, () -> System.nanoTime() - startNs > MAX_READ_NS);
            RowFunction rows =
                    new RowFunction(batches, new RowRules(columns, write.needsKeys(), options.keepsRaw()), findings);
            written = new Partitioner(workspace, database, columns, options.partitioning())
                    .split(database.write(rows, columns.all(), workspace.newPath()));
        }
        List<PartitionFile> files = new ArrayList<>();
        written.forEach((values, file) ->
                workspace.upload(file).ifPresent(stored -> files.add(new PartitionFile(stored, values))));
        return batches.result(
                files,
                !findings.evolution().redeclared(false).equals(columns),
                findings.schemas().bases());
    }

    /// Copies the rows that are not deleted and meet `condition`, which is on the fixed columns.
    public Optional<NewFile> copy(List<StoredFile> files, String condition, Columns columns) {
        Database.LocalFile copy;
        try (LocalCopies local = new LocalCopies(workspace, files);
                Database database = workspace.openDatabase()) {
            copy = database.write(local.select(columns.all(), condition), columns.all(), workspace.newPath());
        }
        return workspace.upload(copy);
    }

    /// Whether a row meets `condition`, even a deleted one.
    public boolean has(StoredFile file, String condition) {
        try (LocalCopies local =
                        new LocalCopies(workspace, List.of(new StoredFile(file.url(), file.sizeBytes(), List.of())));
                Database database = workspace.openDatabase()) {
            return database.query(
                    "SELECT 1 FROM (" + local.select(Columns.FIXED, condition) + ") LIMIT 1", ResultSet::next);
        }
    }
}
