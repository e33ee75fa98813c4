package io.chronik.iceberg.files;

import io.chronik.iceberg.call.NewFile;
import io.chronik.iceberg.call.PartitionFile;
import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.columns.Evolution;
import io.chronik.iceberg.columns.NumberColumns;
import io.chronik.iceberg.columns.PartitionTerm;
import io.chronik.iceberg.columns.StoredKeys;
import io.chronik.iceberg.columns.TypeChanges;
import io.chronik.iceberg.state.TableConversion;
import io.chronik.iceberg.state.TableState;
import io.chronik.sql.syntax.SqlNames;
import io.chronik.sql.table.scan.TopicSchemas;
import java.sql.ResultSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// Writes the rows of a data file again for other columns, or for later versions of their schemas. Not thread-safe.
public final class FileConverter {
    /// @param data empty if all rows were deleted
    /// @param deletes the positions of its tombstones
    public record Copy(Optional<PartitionFile> data, Optional<NewFile> deletes) {}

    /// @param copy empty if the rows need other fields or types, which the `columns` then have
    public record Result(Optional<Copy> copy, Columns columns) {}

    private final Workspace workspace;
    private final boolean isLatest;
    private final Columns from;
    private final TableConversion.Target target;
    private final TopicSchemas schemas;
    private final SchemaChanges changes;

    public FileConverter(Workspace workspace, TableState table, TableConversion.Target target) {
        this.workspace = workspace;
        isLatest = table.source().isLatest();
        from = table.decoding().columns();
        this.target = target;
        String topic = table.source().topic();
        schemas = workspace.schemas(topic, Optional.of(target.bases()));
        changes = new SchemaChanges(
                workspace.schemas(topic, Optional.of(table.decoding().bases())), schemas);
    }

    /// @param terms the file's partitioning, which the copy has too if its rows are still in one partition
    public Result convert(StoredFile file, List<PartitionTerm> terms, Columns to) {
        Evolution evolution = new Evolution(to);
        Database.LocalFile copy;
        List<PartitionFile.Value> partition;
        try (LocalCopies local = new LocalCopies(workspace, List.of(file));
                Database database = workspace.openDatabase()) {
            Optional<String> list = target.changesValues() ? SimpleDefaults.selectList(to, changes) : Optional.of("*");
            copy = list.isPresent() && canCast(local, database, to)
                    ? database.write(
                            "SELECT " + list.get() + " FROM (" + rows(local, to) + ")", to.all(), workspace.newPath())
                    : decode(local, database, to, evolution);
            boolean applies = terms.stream()
                    .allMatch(term ->
                            typeOf(term, to).isPresent() && typeOf(term, to).equals(typeOf(term, from)));
            partition = new Partitioner(workspace, database, to, applies ? terms : List.of())
                    .partitionOf(copy)
                    .orElse(List.of());
        }
        Columns needed = NumberColumns.keep(from, evolution.widened());
        if (needed.stored().equals(to.stored())) return new Result(Optional.of(upload(copy, partition, to)), needed);
        Workspace.delete(copy.path());
        return new Result(Optional.empty(), needed);
    }

    private static Optional<String> typeOf(PartitionTerm term, Columns columns) {
        return term.pathIn(columns).map(path -> path.getLast().sqlType());
    }

    /// Tombstones stay, because they must outlast the older records of other partitions.
    private String rows(LocalCopies local, Columns columns) {
        return local.select(columns.all(), "true", ParquetText.isTombstone(columns));
    }

    /// DuckDB alone is several times as fast. A double holds every integer of 15 digits.
    private boolean canCast(LocalCopies local, Database database, Columns to) {
        TypeChanges types = new TypeChanges(from, to);
        if (target.movesValues() || decodesKeys(to) || !types.areCasts()) return false;
        String isLong = types.retyped().stream()
                .map(field -> " OR regexp_matches(" + SqlNames.quoted(field.label()) + "::VARCHAR, '[0-9]{16}')")
                .collect(Collectors.joining());
        String isRaw = target.changesValues() ? " OR _value IS NOT NULL" : "";
        return !database.query(
                "SELECT 1 FROM (" + rows(local, from) + ") WHERE _error IS NOT NULL" + isLong + isRaw + " LIMIT 1",
                ResultSet::next);
    }

    private boolean decodesKeys(Columns to) {
        return StoredKeys.of(from).areDecodedIn(StoredKeys.of(to));
    }

    private Database.LocalFile decode(LocalCopies local, Database reader, Columns to, Evolution evolution) {
        return reader.query(StoredBatches.select(rows(local, from), from), result -> {
            var rows = new RowFunction(
                    new StoredBatches(result, from, to, changes, decodesKeys(to)),
                    new RowRules(to, isLatest, false),
                    new DecodingFindings(schemas, evolution));
            try (Database writer = workspace.openDatabase()) {
                return writer.write(rows, to.all(), workspace.newPath());
            }
        });
    }

    private Copy upload(Database.LocalFile file, List<PartitionFile.Value> partition, Columns columns) {
        if (!isLatest || file.records() == 0)
            return new Copy(workspace.upload(file).map(data -> new PartitionFile(data, partition)), Optional.empty());
        try (Database database = workspace.openDatabase()) {
            database.execute("CREATE TABLE positions AS SELECT file_row_number AS pos FROM "
                    + ParquetText.files(List.of(file.path()), columns.fixed()) + " WHERE "
                    + ParquetText.isTombstone(columns));

            NewFile data = workspace.upload(file).orElseThrow();
            var deletes =
                    database.writeDeletes(workspace.keys().urlOf(data.key()), "FROM positions", workspace.newPath());
            return new Copy(Optional.of(new PartitionFile(data, partition)), workspace.upload(deletes));
        }
    }
}
