package io.chronik.iceberg.files;

import io.chronik.iceberg.columns.Field;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/// Downloads some data files of a table with their position deletes. Not thread-safe.
final class LocalCopies implements AutoCloseable {
    private final Map<StoredFile, Path> downloads = new HashMap<>();
    private final List<Path> data;
    private final String deleted;

    LocalCopies(Workspace workspace, List<StoredFile> files) {
        Function<StoredFile, Path> local = file -> downloads.computeIfAbsent(file, workspace::download);
        data = files.stream().map(local).toList();
        deleted = ParquetText.deleted(files, local);
    }

    /// Selects the rows that are not deleted and meet `condition`. It is valid until the next call.
    String select(List<Field> fields, String condition) {
        return select(fields, condition, "false");
    }

    /// @param isKept a condition for rows that are selected although they are deleted
    String select(List<Field> fields, String condition, String isKept) {
        // DuckDB matches the fields of a struct by name, and those may have changed.
        Map<Integer, String> labels =
                fields.stream().flatMap(Field::all).collect(Collectors.toMap(Field::id, Field::label));
        data.forEach(path -> ParquetFooter.relabel(path, labels));
        // A join needs memory for each field.
        if (downloads.size() == data.size()) return ParquetText.select(data, fields) + " WHERE " + condition;
        return ParquetText.select(data, fields) + " ANTI JOIN (" + deleted + ") d ON d.file = r.file_index"
                + " AND d.pos = CASE WHEN " + isKept + " THEN -1 ELSE r.file_row_number END WHERE " + condition;
    }

    @Override
    public void close() {
        downloads.values().forEach(Workspace::delete);
    }
}
