package io.chronik.admin.load;

import io.chronik.protocol.Failure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The named columns of a CSV file, and its rows of values.
final class CsvTable {
    /// @param cells one for each name; null for an empty one
    record Row(long line, List<@Nullable String> cells) {}

    static final Pattern VALUE = Pattern.compile("[-+]?\\d[\\d.,:/TZ+ -]*");
    private static final String NAME_THEM = "; name the columns with --columns and --header-line";

    private final CsvDialect dialect;
    private final CsvSettings settings;
    private final CsvRows.@Nullable Row header;
    private final @Nullable FrameHeader frame;

    /// A column without a name is left out. Only the user can leave out one that has values.
    private final List<String> names;

    /// Whether the file has a space after each delimiter.
    private final boolean padded;

    /// The number of cells in each of the first rows, or 0 if they differ.
    private final int rowWidth;

    CsvTable(InputFile input, CsvSettings settings) {
        this.dialect = CsvDialect.of(input, settings);
        this.settings = settings;
        boolean hasHeader = settings.columns().isEmpty() || settings.headerLine() > 0;
        CsvRows.Row first = dialect.open().nextNotBlank();
        if (first == null) throw new Failure("the input has no " + (hasHeader ? "header" : "rows"));
        this.header = hasHeader ? first : null;
        this.padded = first.cells().size() > 1
                && first.cells().stream().skip(1).anyMatch(cell -> !cell.quoted())
                && first.cells().stream()
                        .skip(1)
                        .allMatch(cell -> cell.quoted() || cell.text().startsWith(" "));
        List<CsvRows.Row> sample = dialect.sample();
        this.frame = settings.columns().isEmpty() ? FrameHeader.find(sample).orElse(null) : null;
        if (frame != null) this.names = frame.names();
        else this.names = settings.columns().isEmpty() ? withoutTrailingBlanks(first) : settings.columns();
        List<Integer> widths = sample.stream()
                .skip(hasHeader ? 1 : 0)
                .map(row -> row.cells().size())
                .distinct()
                .toList();
        this.rowWidth = widths.size() == 1 ? widths.getFirst() : 0;
        if (hasHeader && settings.headerLine() == 0) requireHeader(first, sample);
        Set<String> seen = new HashSet<>();
        for (String name : names) {
            if (name.isEmpty() || seen.add(name)) continue;
            throw new Failure(
                    settings.columns().isEmpty()
                            ? "line " + first.line() + ": two columns are named " + quoted(name) + NAME_THEM + " "
                                    + first.line()
                            : "--columns has " + quoted(name) + " twice");
        }
    }

    List<String> names() {
        return names;
    }

    Optional<FrameHeader> frame() {
        return Optional.ofNullable(frame);
    }

    /// Whether the rows end with a comma that the header lacks, as they would if each had a decimal comma.
    boolean hasSurplusComma() {
        return delimiter() == ','
                && header != null
                && rowWidth > Math.max(names.size(), header.cells().size());
    }

    char delimiter() {
        return dialect.delimiter();
    }

    /// Text from the file for a message: short, and without control characters.
    static String quoted(String text) {
        return "\"" + (text.length() > 40 ? text.substring(0, 40) + "..." : text).replaceAll("\\p{Cc}", "?") + "\"";
    }

    final class Rows {
        private final CsvRows rows = dialect.open();
        private long skippedRows;

        Rows() {
            int headerRows = frame != null ? frame.rows() : header != null ? 1 : 0;
            for (int i = 0; i < headerRows; i++) {
                var _ = rows.nextNotBlank();
            }
        }

        /// Null at the end.
        @Nullable
        Row next() {
            for (CsvRows.Row row = rows.next(); row != null; row = rows.next()) {
                if (!row.isBlank()) return values(row);
                if (settings.keepsEmptyRows())
                    return new Row(row.line(), Collections.<@Nullable String>nCopies(names.size(), null));
                // With several columns, an empty line cannot be a row of the table.
                if (row.cells().size() >= names.size()) skippedRows++;
            }
            return null;
        }

        long skippedRows() {
            return skippedRows;
        }
    }

    /// A title or a first row of data must not become the names.
    private void requireHeader(CsvRows.Row first, List<CsvRows.Row> sample) {
        if (frame != null && frame.isCertain()) return;
        int widest = sample.stream().mapToInt(CsvTable::filledCells).max().orElse(0);
        int filled = filledCells(first);
        if (frame == null && 2 * filled <= widest) {
            CsvRows.Row likely = sample.stream()
                    .filter(row -> filledCells(row) == widest)
                    .findFirst()
                    .orElseThrow();
            throw new Failure("line " + first.line() + " names " + filled + " of the " + widest + " columns that line "
                    + likely.line() + " has. If it is a title, give the header's line, such as --header-line "
                    + likely.line() + "; otherwise check the --delimiter, which is "
                    + CsvDialect.describe(delimiter()));
        }
        for (String name : names) {
            if (!VALUE.matcher(name).matches()) continue;
            throw new Failure("line " + first.line() + " does not look like a header, because it has the value "
                    + quoted(name) + "; name the columns with --columns, or give the header's line with --header-line");
        }
    }

    private static int filledCells(CsvRows.Row row) {
        return (int) row.cells().stream().filter(cell -> !cell.text().isBlank()).count();
    }

    private static List<String> withoutTrailingBlanks(CsvRows.Row row) {
        List<String> texts = new ArrayList<>();
        for (CsvRows.Cell cell : row.cells()) texts.add(stripped(cell.text()));
        while (texts.size() > 1 && texts.getLast().isEmpty()) texts.removeLast();
        return texts;
    }

    /// The text without the spaces around it, including those that do not break.
    static String stripped(String text) {
        int start = 0;
        int end = text.length();
        while (start < end && isSpace(text.charAt(start))) start++;
        while (start < end && isSpace(text.charAt(end - 1))) end--;
        return text.substring(start, end);
    }

    private static boolean isSpace(char character) {
        return Character.isWhitespace(character) || Character.isSpaceChar(character);
    }

    private Row values(CsvRows.Row row) {
        List<CsvRows.Cell> cells = row.cells();
        if (header != null && names.size() > 1 && cells.equals(header.cells())) {
            throw new Failure("line " + row.line() + " repeats the header; remove it, or load each file by itself");
        }
        // A further empty cell is a trailing delimiter if all rows have it. Otherwise a value may have been split.
        int width = Math.max(names.size(), header == null ? 0 : header.cells().size());
        if (cells.size() < names.size() || (cells.size() > width && cells.size() != rowWidth)) throw ragged(row);
        List<@Nullable String> values = new ArrayList<>();
        for (int i = 0; i < cells.size(); i++) {
            CsvRows.Cell cell = cells.get(i);
            String text = padded && !cell.quoted() ? cell.text().strip() : cell.text();
            if ((i >= names.size() || names.get(i).isEmpty()) && !text.isBlank()) {
                if (i >= width) throw ragged(row);
                if (settings.columns().isEmpty() || i >= names.size()) {
                    throw new Failure("line " + row.line() + ", column " + (i + 1) + " has a value but no name"
                            + NAME_THEM + " " + (header == null ? 1 : header.line()));
                }
            }
            boolean isNull =
                    (text.isEmpty() && !cell.quoted()) || settings.nulls().contains(text.strip());
            if (i < names.size()) values.add(isNull ? null : text);
        }
        return new Row(row.line(), values);
    }

    private Failure ragged(CsvRows.Row row) {
        int count = row.cells().size();
        return new Failure("line " + row.line() + " has " + count + (count == 1 ? " cell" : " cells") + " instead of "
                + names.size() + ", with the delimiter " + CsvDialect.describe(delimiter())
                + (count > names.size()
                        ? "; put a cell that contains the delimiter in quotes"
                        : "; complete the row, or remove it"));
    }
}
