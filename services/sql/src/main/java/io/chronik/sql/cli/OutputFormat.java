package io.chronik.sql.cli;

import io.chronik.sql.message.ResultFormat;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/// The values of `-o`, spelled as users type them.
enum OutputFormat {
    table,
    /// The other commands' name for a table.
    text,
    json,
    jsonl,
    csv,
    csv_exact,
    parquet;

    /// Empty for a table.
    Optional<ResultFormat> forPrograms() {
        return switch (this) {
            case table, text -> Optional.empty();
            case json -> Optional.of(ResultFormat.JSON);
            case jsonl -> Optional.of(ResultFormat.JSON_LINES);
            case csv -> Optional.of(ResultFormat.CSV);
            case csv_exact -> Optional.of(ResultFormat.EXACT_CSV);
            case parquet -> Optional.of(ResultFormat.PARQUET);
        };
    }

    @Override
    public String toString() {
        return name().replace('_', '-');
    }

    static Optional<OutputFormat> named(String name) {
        return Stream.of(values())
                .filter(format -> format.toString().equalsIgnoreCase(name))
                .findFirst();
    }

    /// The format that a file's extension names.
    static Optional<OutputFormat> of(Path file) {
        String name = file.toString();
        return name.contains(".") ? named(name.substring(name.lastIndexOf('.') + 1)) : Optional.empty();
    }
}
