package io.chronik.cli.record;

import io.chronik.admin.load.CsvRecords;
import io.chronik.admin.load.CsvSettings;
import io.chronik.admin.load.DecimalMark;
import io.chronik.admin.load.InputFile;
import io.chronik.admin.load.JsonLines;
import io.chronik.admin.load.RecordSource;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options of `chronik produce` for input that is checked as a whole: CSV and JSON Lines.
final class FormatOptions {
    /// Spelled as users type them.
    enum Decimal {
        point,
        comma
    }

    @Option(
            names = "--csv",
            description =
                    "Read CSV with a header, and produce each row as a JSON object. Nothing is produced unless all rows are valid.")
    private boolean csv;

    @Option(names = "--jsonl", description = "Read JSON Lines. Nothing is produced unless all lines are valid.")
    private boolean jsonl;

    @Option(
            names = "--encoding",
            paramLabel = "CHARSET",
            description = "The encoding for --csv or --jsonl, such as windows-1252 (default: UTF-8 or UTF-16).")
    private @Nullable String encoding;

    @Option(
            names = "--delimiter",
            paramLabel = "CHAR",
            description = "The character between CSV cells. \\t means a tab (default: detected).")
    private @Nullable String delimiter;

    @Option(
            names = "--decimal",
            paramLabel = "point|comma",
            description = "The decimal mark of CSV numbers (default: detected).")
    private @Nullable Decimal decimal;

    @Option(
            names = "--header-line",
            paramLabel = "N",
            description = "The line of the CSV header. The lines before it are skipped.")
    private @Nullable Long headerLine;

    @Option(
            names = "--columns",
            paramLabel = "NAME",
            split = ",",
            description = "The names of the CSV columns. The file then has no header, unless you pass --header-line.")
    private List<String> columns = List.of();

    @Option(
            names = "--key-column",
            paramLabel = "NAME",
            description = "Use this CSV column as the key. It also stays in the value.")
    private @Nullable String keyColumn;

    @Option(
            names = "--text",
            paramLabel = "NAME",
            description = "Keep the cells of this CSV column as strings. Can be repeated.")
    private List<String> textColumns = List.of();

    @Option(
            names = "--null",
            paramLabel = "TEXT",
            description = "Read this text in a CSV cell as no value, such as n/a. Can be repeated.")
    private List<String> nulls = List.of();

    @Option(
            names = "--keep-empty-rows",
            description = "Produce CSV rows that have no values, instead of skipping them.")
    private boolean keepsEmptyRows;

    boolean readsWholeInput() {
        return csv || jsonl;
    }

    boolean hasKeyColumn() {
        return keyColumn != null;
    }

    /// Why the options cannot be used as they were given.
    Optional<String> misuse() {
        boolean hasCsvOption = delimiter != null
                || decimal != null
                || headerLine != null
                || !columns.isEmpty()
                || keyColumn != null
                || !textColumns.isEmpty()
                || !nulls.isEmpty()
                || keepsEmptyRows;
        if (csv && jsonl) return Optional.of("pass either --csv or --jsonl");
        if (hasCsvOption && !csv) return Optional.of("the options for CSV need --csv");
        if (encoding != null && !readsWholeInput()) return Optional.of("--encoding needs --csv or --jsonl");
        if (encoding != null && !isCharset(encoding)) {
            return Optional.of("--encoding " + encoding + " is not known; use a name such as windows-1252");
        }
        if (headerLine != null && headerLine < 1) return Optional.of("--header-line must be 1 or more");
        if (delimiter != null && !delimiter.matches("\\\\t|[^\"\\r\\n\\x{10000}-\\x{10FFFF}]")) {
            return Optional.of("--delimiter must be one character, and not a quote or a line break");
        }
        return Optional.empty();
    }

    InputFile read(InputStream in) throws IOException {
        return InputFile.read(in, encoding == null ? null : Charset.forName(encoding));
    }

    RecordSource records(InputFile input, LineEncoder encoder, Consumer<String> notices) {
        if (jsonl) return new JsonLines(input, encoder.values());
        CsvSettings settings = new CsvSettings(
                delimiter == null ? null : delimiter.replace("\\t", "\t").charAt(0),
                decimal == null ? null : decimal == Decimal.point ? DecimalMark.POINT : DecimalMark.COMMA,
                headerLine == null ? 0 : headerLine,
                columns.stream().map(String::strip).toList(),
                textColumns,
                nulls,
                keyColumn,
                keepsEmptyRows);
        return new CsvRecords(input, settings, encoder.keys(), encoder.values(), notices);
    }

    private static boolean isCharset(String name) {
        try {
            return Charset.isSupported(name);
        } catch (IllegalArgumentException malformedName) {
            return false;
        }
    }
}
