package io.chronik.sql.copies.query;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.schema.RecordPart;
import io.chronik.admin.schema.SchemaLookup;
import io.chronik.schemas.wire.SchemaId;
import io.chronik.sql.syntax.SqlNames;
import io.chronik.sql.table.DecodingCounts;
import io.chronik.sql.table.IcebergUse;
import io.chronik.sql.table.TableCopies;
import io.chronik.sql.table.columns.ScanColumn;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/// Builds the SQL that reads some columns from the files of an Iceberg table, by their field ids.
record IcebergReads(IcebergUse use, IcebergFiles table) {
    /// These ids are the same in every table.
    private static final Map<ScanColumn.Origin, Integer> FIXED_IDS =
            Map.of(ScanColumn.Origin.PARTITION, 1, ScanColumn.Origin.OFFSET, 2, ScanColumn.Origin.TIMESTAMP, 3);

    /// Whether any table could have the columns. It need not keep `_value`, and `_key` depends on the principal.
    static boolean isPossible(IcebergUse use) {
        return use.columns().stream()
                .allMatch(column -> column.origin() == ScanColumn.Origin.FIELD
                        ? IcebergFiles.typeOf(column.type()).isPresent()
                        : FIXED_IDS.containsKey(column.origin()));
    }

    /// Whether a scan of the log would give the same values, and would not change the query's columns.
    boolean isUsable() {
        return !table.files().isEmpty()
                && use.columns().stream().allMatch(column -> idOf(column).isPresent())
                && table.columns().stream().map(IcebergFiles.FieldColumn::field).noneMatch(use.isNew())
                && use.readsAlike().test(table.schemas(), table.bases())
                && table.digests().orElse(Map.of()).entrySet().stream()
                        .map(each ->
                                SchemaLookup.found(RecordPart.VALUE, new SchemaId.Id(each.getKey()), each.getValue()))
                        .allMatch(use.isCurrent());
    }

    /// @param whole the files whose rows are all in the ranges
    TableCopies.Replacement replacement(List<Path> whole, List<Path> others) {
        List<PartitionRange> ranges =
                table.ranges().stream().map(IcebergFiles.CoveredRange::range).toList();
        long start = ranges.stream().mapToLong(PartitionRange::start).min().orElseThrow();
        StringJoiner sql = new StringJoiner(" UNION ALL ");
        if (!whole.isEmpty()) sql.add(select(whole));
        // The first condition lets DuckDB skip row groups.
        if (!others.isEmpty())
            sql.add("SELECT * FROM (" + select(others) + ") WHERE _offset >= " + start + " AND " + isIn(ranges));
        return new TableCopies.Replacement(
                sql.toString(),
                table.ranges().stream()
                        .map(each -> new TableCopies.Part(each.range(), each.records(), DecodingCounts.NONE, List.of()))
                        .toList());
    }

    private Optional<Integer> idOf(ScanColumn column) {
        if (column.origin() != ScanColumn.Origin.FIELD) return Optional.ofNullable(FIXED_IDS.get(column.origin()));
        return table.columns().stream()
                .filter(stored -> stored.field().equals(column.member().name())
                        && stored.type().equals(IcebergFiles.typeOf(column.type())))
                .map(IcebergFiles.FieldColumn::id)
                .findFirst();
    }

    private String select(List<Path> files) {
        StringJoiner columns = new StringJoiner(", ");
        StringJoiner schema = new StringJoiner(", ");
        for (ScanColumn column : use.columns()) {
            int id = idOf(column).orElseThrow();
            columns.add("r.c" + id + " AS " + SqlNames.quoted(column.name()));
            schema.add(id + ": {name: 'c" + id + "', type: '" + column.sqlType() + "', default_value: NULL}");
        }
        String paths =
                files.stream().map(path -> SqlNames.literal(path.toString())).collect(Collectors.joining(", "));
        return "SELECT " + columns + " FROM read_parquet([" + paths + "], hive_partitioning = false, schema = MAP {"
                + schema + "}) r";
    }

    /// A binary search, because a file can have rows of thousands of ranges.
    private static String isIn(List<PartitionRange> sorted) {
        int half = sorted.size() / 2;
        PartitionRange middle = sorted.get(half);
        String isFromStart = "_partition = " + middle.partition() + " AND _offset >= " + middle.start();
        if (half == 0) return isFromStart + " AND _offset < " + middle.end();
        return "CASE WHEN _partition > " + middle.partition() + " OR " + isFromStart + " THEN "
                + isIn(sorted.subList(half, sorted.size())) + " ELSE " + isIn(sorted.subList(0, half)) + " END";
    }
}
