package io.chronik.iceberg.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.admin.schema.RecordPart;
import io.chronik.iceberg.call.NewFile;
import io.chronik.iceberg.call.PartitionFile;
import io.chronik.iceberg.call.Write;
import io.chronik.iceberg.call.Written;
import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.columns.Evolution;
import io.chronik.iceberg.columns.FollowedRenames;
import io.chronik.sql.table.scan.TopicSchemas;
import java.sql.ResultSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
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
        DecodingFindings findings =
                new DecodingFindings(workspace.schemas(write.topic().name(), Optional.empty()), new Evolution(columns));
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
        boolean hasOtherRenames = hasOtherRenames(columns, findings.schemas());
        return batches.result(
                filesOf(uploads),
                needsColumns.getAsBoolean() || findings.evolution().hasOtherSchema() || hasOtherRenames,
                findings.schemas().bases());
    }

    /// It looks up the schemas of all the table's rows, so the bases also cover those that no new record has.
    private static boolean hasOtherRenames(Columns columns, TopicSchemas schemas) {
        FollowedRenames followed = new FollowedRenames(columns);
        boolean differs = false;
        for (ValueFormat format : ValueFormat.recordedIn(columns))
            differs |= format.laterNamesIn(schemas)
                    .filter(names -> !names.equals(followed.of(format.text())))
                    .isPresent();
        return differs;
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
        return query(file, "1", condition, " LIMIT 1", ResultSet::next);
    }

    /// Conditions for each form in which rows that meet `condition` have this key, even deleted rows. A key that came
    /// before its schema was stored as bytes, and has another text now.
    public Set<String> findKey(StoredFile file, String condition, String key, TopicSchemas schemas) {
        byte[] wanted = key.getBytes(UTF_8);
        String header = StoredBatches.idHeader(RecordPart.KEY);
        String isCandidate =
                "(encode(_key) = %s OR starts_with(_key, '\\x00') OR (_key IS NOT NULL AND %s IS NOT NULL))"
                        .formatted(blob(wanted), header);
        String columns = "encode(_key), coalesce(_raw_key, encode(_key)), " + header;
        return query(file, columns, condition + " AND " + isCandidate, "", rows -> {
            Set<String> forms = new TreeSet<>();
            while (rows.next()) {
                byte[] text = rows.getBytes(1);
                byte[] id = rows.getBytes(3);
                if (Arrays.equals(text, wanted)
                        || Arrays.equals(StoredBatches.keyText(rows.getBytes(2), id, schemas), wanted))
                    forms.add("(encode(_key) = %s AND %s IS NOT DISTINCT FROM %s)"
                            .formatted(blob(text), header, id == null ? "NULL" : blob(id)));
            }
            return forms;
        });
    }

    private static String blob(byte[] bytes) {
        return "unhex('" + HexFormat.of().formatHex(bytes) + "')";
    }

    private <T> T query(
            StoredFile file, String columns, String condition, String limit, Database.ResultReader<T> reader) {
        try (LocalCopies local =
                        new LocalCopies(workspace, List.of(new StoredFile(file.url(), file.sizeBytes(), List.of())));
                Database database = workspace.openDatabase()) {
            return database.query(
                    "SELECT " + columns + " FROM (" + local.select(Columns.FIXED, condition) + ")" + limit, reader);
        }
    }
}
