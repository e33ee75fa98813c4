package io.chronik.admin.load;

import io.chronik.protocol.Failure;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Splits text into the rows and cells of RFC 4180. Like spreadsheets, it also takes a quote inside an unquoted cell,
/// and spaces around a quoted one.
final class CsvRows {
    static final int MAX_CELLS = 20_000;

    record Cell(String text, boolean quoted) {}

    /// @param line where the row starts
    record Row(long line, List<Cell> cells) {
        boolean isBlank() {
            return cells.stream().allMatch(cell -> cell.text().isBlank() && !(cell.quoted() && cells.size() == 1));
        }
    }

    private final TextCursor text;
    private final char delimiter;
    private long rowLine;
    private int rowChars;

    CsvRows(TextCursor text, char delimiter) {
        this.text = text;
        this.delimiter = delimiter;
    }

    /// Null at the end.
    @Nullable
    Row next() {
        text.skipByteOrderMarks();
        if (text.peek() == TextCursor.END) return null;
        rowLine = text.line();
        rowChars = 0;
        List<Cell> cells = new ArrayList<>();
        do {
            if (cells.size() == MAX_CELLS)
                throw new Failure("line " + rowLine + " has more than " + MAX_CELLS + " cells");
            cells.add(cell(cells.size() + 1));
        } while (text.skip(delimiter));
        text.skipLineEnd();
        return new Row(rowLine, cells);
    }

    @Nullable
    Row nextNotBlank() {
        Row row = next();
        while (row != null && row.isBlank()) row = next();
        return row;
    }

    private Cell cell(int number) {
        StringBuilder cell = new StringBuilder();
        while (isAtPadding()) cell.append(take());
        if (text.skip('"')) return quoted(number);
        while (!isAtCellEnd()) cell.append(take());
        return new Cell(cell.toString(), false);
    }

    private Cell quoted(int number) {
        StringBuilder cell = new StringBuilder();
        long line = text.line();
        while (!text.skip('"') || text.peek() == '"') {
            if (text.peek() == TextCursor.END) {
                throw new Failure("line " + line + ", column " + number + ": the quote is never closed");
            }
            cell.append(take());
        }
        while (isAtPadding()) take();
        if (!isAtCellEnd()) {
            throw new Failure("line " + line + ", column " + number + ": text follows the closing quote"
                    + (text.line() == line ? "" : " in line " + text.line())
                    + "; write a quote inside a cell as \"\", and check the --delimiter");
        }
        return new Cell(cell.toString(), true);
    }

    private boolean isAtPadding() {
        return text.peek() == ' ' && delimiter != ' ';
    }

    private boolean isAtCellEnd() {
        return text.peek() == delimiter || text.isAtLineEnd();
    }

    private char take() {
        if (++rowChars > TextCursor.MAX_CHARS) {
            throw new Failure("the row in line " + rowLine + " is longer than 16 million characters; check its quotes");
        }
        return (char) text.take();
    }
}
