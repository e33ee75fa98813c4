package io.chronik.sql.copies.query;

import static java.util.Objects.requireNonNull;

import io.chronik.admin.scan.OffsetRange;
import io.chronik.sql.copies.disk.FileContents;
import io.chronik.sql.copies.disk.ParquetSql;
import io.chronik.sql.copies.plan.CopyFile;
import io.chronik.sql.syntax.SqlNames;
import io.chronik.sql.table.DecodingCounts;
import io.chronik.sql.table.TableColumn;
import io.chronik.sql.table.TableCopies;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Builds the SQL that reads some columns from files, for one use of a topic.
final class CopyReads {
    /// Parts of files are read by at most this many scans of each layout. Few parts thus get a scan each, in which
    /// DuckDB skips row groups by offset.
    private static final int MAX_FILTERED_SCANS = 16;

    private final List<TableColumn> wanted;
    private final Map<List<TableColumn>, List<Piece>> byColumns = new LinkedHashMap<>();

    private record Piece(Path path, boolean isWhole, TableCopies.Part part) {}

    CopyReads(List<TableColumn> wanted) {
        this.wanted = wanted;
    }

    /// Whether a file has the values that the log would give for the wanted columns.
    boolean hasColumns(FileContents contents) {
        Set<TableColumn> stored = new HashSet<>(contents.columns());
        return wanted.stream()
                .allMatch(column -> stored.contains(column)
                        || (column.type().equals("DOUBLE")
                                && stored.contains(new TableColumn(column.name(), "BIGINT"))
                                && !contents.counts().mismatchedValues().containsKey(column.name())));
    }

    /// Reads `range` from the file, unless that is only a part of it and its counts are therefore unknown.
    void add(Path path, CopyFile file, FileContents contents, OffsetRange range) {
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
                        path, isWhole, new TableCopies.Part(range, records, isWhole ? counts : DecodingCounts.NONE)));
    }

    List<TableCopies.Replacement> replacements() {
        List<TableCopies.Replacement> all = new ArrayList<>();
        byColumns.forEach((stored, pieces) -> {
            List<Piece> whole = pieces.stream().filter(Piece::isWhole).toList();
            if (!whole.isEmpty()) all.add(scan(stored, whole, ""));
            List<Piece> parts = pieces.stream().filter(each -> !each.isWhole()).toList();
            int perScan = Math.ceilDiv(parts.size(), MAX_FILTERED_SCANS);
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
        Map<String, String> types = stored.stream().collect(Collectors.toMap(TableColumn::name, TableColumn::type));
        String columns = wanted.stream()
                .map(column -> ParquetSql.cast(
                        column, ParquetSql.storedType(requireNonNull(types.get(column.name()))), column.type()))
                .collect(Collectors.joining(", "));
        String paths = pieces.stream()
                .map(piece -> SqlNames.literal(piece.path().toString()))
                .distinct()
                .collect(Collectors.joining(", "));
        return new TableCopies.Replacement(
                "SELECT " + columns + " FROM read_parquet([" + paths + "], hive_partitioning = false)" + filter,
                pieces.stream().map(Piece::part).toList());
    }

    private static String condition(OffsetRange range) {
        return "(_partition = " + range.partition() + " AND _offset >= " + range.start() + " AND _offset < "
                + range.end() + ")";
    }
}
