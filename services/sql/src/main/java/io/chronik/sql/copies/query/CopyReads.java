package io.chronik.sql.copies.query;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.base.Cap;
import io.chronik.sql.copies.disk.FileContents;
import io.chronik.sql.copies.disk.ParquetSql;
import io.chronik.sql.copies.plan.CopyFile;
import io.chronik.sql.syntax.SqlNames;
import io.chronik.sql.table.ColumnFacts;
import io.chronik.sql.table.DecodingCounts;
import io.chronik.sql.table.TableColumn;
import io.chronik.sql.table.TableCopies;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Builds the SQL that reads some columns from files, for one use of a topic.
final class CopyReads {
    /// Parts of files are read by at most this many scans of each layout. Few parts thus get a scan each, in which
    /// DuckDB skips row groups by offset.
    private static final Cap MAX_FILTERED_SCANS = Cap.of("sql.parquet.scans", 16, 1);

    private static final Pattern SUFFIXED = Pattern.compile("(?s).*_\\d+");

    private final TableCopies.Use use;
    private final List<TableColumn> wanted;
    private final Map<List<TableColumn>, List<Piece>> byColumns = new LinkedHashMap<>();

    private record Piece(Path path, boolean isWhole, TableCopies.Part part) {}

    CopyReads(TableCopies.Use use) {
        this.use = use;
        this.wanted = use.columns();
    }

    /// Whether a file has the values that the log would give for the wanted columns, and no other that the query would
    /// use. Otherwise the query reads the log, and so finds what its table lacks.
    boolean isUsable(FileContents contents) {
        ColumnFacts facts = contents.facts();
        Map<String, String> stored = typesOf(contents.columns());
        Map<String, String> needed = typesOf(wanted);
        return facts.hasFields() == use.hasFields()
                && use.isCurrent().test(facts)
                && wanted.stream().allMatch(column -> canRead(column, stored.get(column.name()), facts))
                && contents.columns().stream()
                        .filter(column -> !column.equals(TableColumn.TOMBSTONE))
                        .allMatch(column -> needed.containsKey(column.name())
                                || !use.isMentioned().test(column.name()));
    }

    private static boolean canRead(TableColumn column, @Nullable String storedType, ColumnFacts facts) {
        if (column.equals(TableColumn.TOMBSTONE) && !facts.marksDeletes().orElse(false)) return false;
        // A name with a suffix can stand for a field that the file has under its own name.
        if (storedType == null)
            return !facts.lacksFields() && !SUFFIXED.matcher(column.name()).matches();
        return storedType.equals(column.type())
                || (storedType.equals("BIGINT")
                        && column.type().equals("DOUBLE")
                        && !facts.beyondDoubleColumns().contains(column.name()));
    }

    /// Whether the file has the wanted columns just as the table does.
    boolean hasColumns(FileContents contents) {
        return new HashSet<>(contents.columns()).containsAll(wanted);
    }

    private static Map<String, String> typesOf(List<TableColumn> columns) {
        return columns.stream().collect(Collectors.toMap(TableColumn::name, TableColumn::type));
    }

    /// Reads `range` from the file, unless that is only a part of it and its counts are therefore unknown.
    void add(Path path, CopyFile file, FileContents contents, PartitionRange range) {
        boolean isWhole = range.start() == file.start() && range.end() == file.end();
        DecodingCounts counts = contents.counts();
        if (!isWhole) {
            if (counts.undecodableRecords() > 0
                    || wanted.stream()
                            .anyMatch(each -> counts.mismatchedValues().containsKey(each.name()))) return;
        }
        // For a part, this is exact unless some offsets of the file have no record.
        long records =
                Math.round((double) file.records() * (range.end() - range.start()) / (file.end() - file.start()));
        byColumns
                .computeIfAbsent(contents.columns(), _ -> new ArrayList<>())
                .add(new Piece(
                        path,
                        isWhole,
                        new TableCopies.Part(
                                range,
                                records,
                                isWhole ? counts : DecodingCounts.NONE,
                                contents.facts().beyondDoubleColumns())));
    }

    List<TableCopies.Replacement> replacements() {
        List<TableCopies.Replacement> all = new ArrayList<>();
        byColumns.forEach((stored, pieces) -> {
            List<Piece> whole = pieces.stream().filter(Piece::isWhole).toList();
            if (!whole.isEmpty()) all.add(scan(stored, whole, ""));
            List<Piece> parts = pieces.stream().filter(each -> !each.isWhole()).toList();
            int perScan = Math.ceilDiv(parts.size(), MAX_FILTERED_SCANS.limit(Math.max(1, parts.size())));
            for (int first = 0; first < parts.size(); first += perScan) {
                List<Piece> some = parts.subList(first, Math.min(parts.size(), first + perScan));
                all.add(scan(
                        stored,
                        some,
                        some.stream()
                                .map(piece -> condition(piece.part().range()))
                                .collect(Collectors.joining(" OR ", " WHERE ", ""))));
            }
        });
        return all;
    }

    private TableCopies.Replacement scan(List<TableColumn> stored, List<Piece> pieces, String filter) {
        Map<String, String> types = typesOf(stored);
        String columns = wanted.stream()
                .map(column -> types.containsKey(column.name())
                        ? ParquetSql.cast(column, ParquetSql.storedType(types.get(column.name())), column.type())
                        : "CAST(NULL AS " + column.type() + ") AS " + column.quotedName())
                .collect(Collectors.joining(", "));
        String paths = pieces.stream()
                .map(piece -> SqlNames.literal(piece.path().toString()))
                .distinct()
                .collect(Collectors.joining(", "));
        return new TableCopies.Replacement(
                "SELECT " + columns + " FROM read_parquet([" + paths + "], hive_partitioning = false)" + filter,
                pieces.stream().map(Piece::part).toList());
    }

    private static String condition(PartitionRange range) {
        return "(_partition = " + range.partition() + " AND _offset >= " + range.start() + " AND _offset < "
                + range.end() + ")";
    }
}
