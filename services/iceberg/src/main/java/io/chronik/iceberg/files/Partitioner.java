package io.chronik.iceberg.files;

import io.chronik.base.Cap;
import io.chronik.base.Invariant;
import io.chronik.iceberg.call.PartitionFile;
import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.columns.Field;
import io.chronik.iceberg.columns.PartitionTerm;
import io.chronik.sql.syntax.SqlNames;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Divides a data file by the partitions of its rows.
record Partitioner(Workspace workspace, Database database, Columns columns, List<PartitionTerm> terms) {
    /// The rows of further, smaller partitions share a file that is not partitioned, which every query reads.
    private static final Cap MAX_FILES = Cap.of("iceberg.partition.files", 400, 1);
    /// A partition's values are in the manifests.
    private static final int MAX_VALUE_BYTES = 256;
    /// A sort or a join needs memory for each field.
    private static final int MAX_SORTED_FIELDS = 300;

    /// The files by the values of the partitions, which are empty for the rows that have none.
    Map<List<PartitionFile.Value>, Database.LocalFile> split(Database.LocalFile file) {
        Optional<List<PartitionFile.Value>> single = partitionOf(file);
        if (single.isPresent()) return Map.of(single.get(), file);
        List<List<PartitionFile.Value>> partitions = partitions();
        IntFunction<String> rowsOf = rowsByNumber(file);
        Map<List<PartitionFile.Value>, Database.LocalFile> files = new LinkedHashMap<>();
        for (int number = 0; number <= partitions.size(); number++) {

            files.put(
                    number == 0 ? List.of() : partitions.get(number - 1),
                    database.write(rowsOf.apply(number), columns.all(), workspace.newPath()));
        }
        Invariant.check(
                files.values().stream().mapToLong(Database.LocalFile::records).sum() == file.records(),
                "the partitions have other rows than their file");
        return Collections.unmodifiableMap(files);
    }

    /// Selects the rows of a partition, or for 0 the others. If they are sorted, each reads only its own part.
    private IntFunction<String> rowsByNumber(Database.LocalFile file) {
        String source = "(" + rows(file) + ") t";
        Path sorted = workspace.newPath();
        if (columns.all().stream().flatMap(Field::all).count() <= MAX_SORTED_FIELDS && trySort(source, sorted))
            return number -> "SELECT * EXCLUDE (_partition) FROM " + ParquetText.files(List.of(sorted), "")
                    + " WHERE _partition = " + number;
        database.execute("SET VARIABLE partitions = (SELECT list(value ORDER BY number) FROM partitions)");
        return number -> "FROM " + source + " WHERE coalesce(list_position(getvariable('partitions'), " + key()
                + "), 0) = " + number;
    }

    /// False if the rows are too large: a sort keeps several thousand of them in memory, whatever their size.
    private boolean trySort(String source, Path sorted) {
        String rows = "SELECT coalesce(p.number, 0) AS _partition, t.* FROM " + source
                + " LEFT JOIN partitions p ON p.value = " + key();
        database.execute("SET preserve_insertion_order = true");
        boolean isSorted = database.executeIfItFits("COPY (" + rows + " ORDER BY 1, t._timestamp) TO "
                + SqlNames.literal(sorted.toString()) + " (FORMAT parquet, ROW_GROUP_SIZE 2048)");
        database.execute("SET preserve_insertion_order = false");
        if (!isSorted) Workspace.delete(sorted);
        return isSorted;
    }

    /// Empty unless all rows are in one partition.
    Optional<List<PartitionFile.Value>> partitionOf(Database.LocalFile file) {
        if (terms.isEmpty() || file.records() == 0) return Optional.of(List.of());
        String isValid = terms.stream().map(this::isValid).collect(Collectors.joining(" AND "));
        database.execute("CREATE OR REPLACE TABLE partitions AS SELECT *, row_number() OVER () AS number FROM (SELECT "
                + key() + " AS value, count(*) AS size FROM (" + rows(file) + ") t WHERE " + isValid
                + " GROUP BY 1 ORDER BY 2 DESC LIMIT " + MAX_FILES.value() + ")");
        return database.query("FROM partitions WHERE size = " + file.records(), ResultSet::next)
                ? Optional.of(partitions().getFirst())
                : Optional.empty();
    }

    private List<List<PartitionFile.Value>> partitions() {
        List<List<PartitionFile.Value>> all = database.query("SELECT value FROM partitions ORDER BY number", result -> {
            List<List<PartitionFile.Value>> found = new ArrayList<>();
            while (result.next()) {
                Object[] texts = (Object[]) result.getArray(1).getArray();
                found.add(IntStream.range(0, terms.size())
                        .mapToObj(i -> new PartitionFile.Value(terms.get(i), Optional.ofNullable((String) texts[i])))
                        .toList());
            }
            return found;
        });
        var _ = MAX_FILES.isReachedBy(all.size());
        return all;
    }

    private String rows(Database.LocalFile file) {
        return ParquetText.select(List.of(file.path()), columns.all());
    }

    private String key() {
        return terms.stream().map(this::value).collect(Collectors.joining(", ", "[", "]"));
    }

    private String value(PartitionTerm term) {
        String source = source(term);
        if (term.widthMs().isPresent()) {
            long width = term.widthMs().get();
            return "(" + source + "::HUGEINT - (" + source + " % " + width + " + " + width + ") % " + width
                    + ")::VARCHAR";
        }
        if (!path(term).getLast().isTime()) return source + "::VARCHAR";
        String time = "make_timestamp(epoch_us(" + source + "))";
        String count = switch (term.transform()) {
            case "year" -> "year($T) - 1970";
            case "month" -> "(year($T) - 1970) * 12 + month($T) - 1";
            case "hour" -> "($T::DATE - DATE '1970-01-01') * 24 + hour($T)";
            default -> "$T::DATE - DATE '1970-01-01'";
        };
        return "CASE WHEN NOT isfinite(" + source + ") THEN 'infinity' ELSE (" + count.replace("$T", time)
                + ")::VARCHAR END";
    }

    private String isValid(PartitionTerm term) {
        // A lower value's partition would start below the lowest long.
        if (term.widthMs().isPresent())
            return "(" + source(term) + " >= "
                    + (Long.MIN_VALUE + term.widthMs().get()) + ") IS NOT FALSE";
        return (path(term).getLast().isTime()
                        ? "isfinite(" + source(term) + ")"
                        : "(strlen(" + value(term) + ") <= " + MAX_VALUE_BYTES + ")")
                + " IS NOT FALSE";
    }

    private String source(PartitionTerm term) {
        return path(term).stream()
                .map(field -> SqlNames.quoted(field.label()))
                .collect(Collectors.joining(".", "t.", ""));
    }

    private List<Field> path(PartitionTerm term) {
        return term.pathIn(columns).orElseThrow();
    }
}
