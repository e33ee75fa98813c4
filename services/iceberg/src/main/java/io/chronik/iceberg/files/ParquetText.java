package io.chronik.iceberg.files;

import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.columns.Field;
import io.chronik.sql.syntax.SqlNames;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// SQL that reads local copies of a table's files.
final class ParquetText {
    private ParquetText() {}

    /// A table function with `file_index` and `file_row_number`. A directory such as `a=b` must not add a column.
    static String files(List<Path> paths, String options) {
        return paths.stream()
                .map(path -> SqlNames.literal(path.toString()))
                .collect(Collectors.joining(", ", "read_parquet([", "], hive_partitioning = false" + options + ")"));
    }

    /// A table function with columns that are matched by their ids. A typed one is named by its
    /// [#alias].
    static String files(List<Path> paths, List<Field> fields) {
        return files(
                paths,
                fields.stream()
                        .map(field -> field.id() + ": {name: '" + alias(field) + "', type: "
                                + SqlNames.literal(field.sqlType()) + ", default_value: NULL}")
                        .collect(Collectors.joining(", ", ", schema = MAP {", "}")));
    }

    static String alias(Field field) {
        return Columns.isFixed(field) ? field.name() : "c" + field.id();
    }

    /// Whether a row deletes its key.
    static String isTombstone(Columns table) {
        return table.origins().isPresent() ? "_tombstone" : "_value IS NULL";
    }

    /// Selects `fields` under their names in the table, from the files `r`.
    static String select(List<Path> paths, List<Field> fields) {
        return fields.stream()
                        .map(field -> "r." + alias(field) + " AS " + SqlNames.quoted(field.label()))
                        .collect(Collectors.joining(", ", "SELECT ", " FROM "))
                + files(paths, fields) + " r";
    }

    /// Selects the columns "file" and "pos" of the deleted rows, where the first is an index in `files`.
    static String deleted(List<StoredFile> files, Function<StoredFile, Path> local) {
        List<Path> paths = files.stream()
                .flatMap(file -> file.deletes().stream())
                .distinct()
                .map(local)
                .toList();
        if (paths.isEmpty()) return "SELECT 0 AS file, 0::BIGINT AS pos WHERE false";
        String urls = IntStream.range(0, files.size())
                .mapToObj(i -> "(" + i + ", " + SqlNames.literal(files.get(i).url()) + ")")
                .collect(Collectors.joining(", "));
        return "SELECT file, pos FROM " + files(paths, "") + " JOIN (VALUES " + urls
                + ") urls(file, file_path) USING (file_path)";
    }
}
