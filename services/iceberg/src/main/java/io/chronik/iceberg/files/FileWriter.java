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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/// Writes data files, from the log or from other data files.
public record FileWriter(Workspace workspace) {
    /// A file ends after this much of the log or this time, so that a backlog is committed in steps.
    private static final long MAX_LOG_BYTES = 512 << 20;

    private static final long MAX_READ_NS = TimeUnit.SECONDS.toNanos(20);

    public Written write(Write write) {
        return write(write, Math.min(MAX_LOG_BYTES, workspace.maxFileBytes()));
    }

    Written write(Write write, long maxLogBytes) {
        Columns columns = write.columns();
        Write.Options options = write.options().orElse(new Write.Options(false, List.of()));
        Findings findings =
                new Findings(workspace.schemas(write.topic().name(), Optional.empty()), new Evolution(columns));
        BooleanSupplier needsColumns =
                () -> !findings.evolution().redeclared(false).equals(columns);
        LogBatches batches;
        List<CompletableFuture<List<PartitionFile>>> uploads = new ArrayList<>();
        // The uploads are awaited after the database is closed, so that another job can have its turn.
        try (ExecutorService uploader = Executors.newSingleThreadExecutor();
                Database database = workspace.openDatabase()) {
            long startNs = System.nanoTime();
            batches = new LogBatches(workspace.source(), write, 0, () -> System.nanoTime() - startNs > MAX_READ_NS);
            RowFunction rows =
                    new RowFunction(batches, new RowRules(columns, write.needsKeys(), options.keepsRaw()), findings);
            do {
                batches.startFile(maxLogBytes);
                var written = new Partitioner(workspace, database, columns, options.partitioning())
                        .split(database.write(rows, columns.all(), workspace.newPath()));
                uploads.add(CompletableFuture.supplyAsync(() -> upload(written), uploader));
            } while (uploads.size() < maxFiles(write) && batches.hasMore() && !needsColumns.getAsBoolean());
        }
        return batches.result(
                filesOf(uploads),
                needsColumns.getAsBoolean() || findings.evolution().hasOtherSchema(),
                findings.schemas().bases());
    }

    /// A second file is written during the upload of the first. An earlier release, which sends no options, takes only
    /// one. With keys or partitions, it would double what the commit holds in memory.
    private static int maxFiles(Write write) {
        boolean isPlain = write.options()
                .filter(options -> options.partitioning().isEmpty())
                .isPresent();
        return isPlain && !write.needsKeys() ? 2 : 1;
    }

    private List<PartitionFile> upload(Map<List<PartitionFile.Value>, Database.LocalFile> written) {
        List<PartitionFile> files = new ArrayList<>();
        written.forEach((values, file) ->
                workspace.upload(file).ifPresent(stored -> files.add(new PartitionFile(stored, values))));
        return files;
    }

    private static List<PartitionFile> filesOf(List<CompletableFuture<List<PartitionFile>>> uploads) {
        try {
            return uploads.stream().flatMap(upload -> upload.join().stream()).toList();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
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
