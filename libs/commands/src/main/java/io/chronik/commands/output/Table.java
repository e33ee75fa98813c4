package io.chronik.commands.output;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// A plain table with upper-case headings and columns separated by two spaces, readable by people and by `awk`. A
/// null or empty cell prints as `-`, so that every row has every column.
public final class Table {
    private static final String GAP = "  ";
    private final List<List<String>> lines = new ArrayList<>();
    private final int columnCount;
    private final List<String> optional = new ArrayList<>();

    public Table(String... headings) {
        columnCount = headings.length;
        lines.add(List.of(headings));
    }

    /// Adds a row of as many cells as there are headings.
    public Table row(@Nullable Object... cells) {
        if (cells.length != columnCount) {
            throw new IllegalArgumentException(cells.length + " cells in a table of " + columnCount + " columns");
        }
        lines.add(Arrays.stream(cells).map(Table::text).toList());
        return this;
    }

    /// Leaves out each of these columns if none of its cells has a value.
    public Table hideIfEmpty(String... headings) {
        optional.addAll(List.of(headings));
        return this;
    }

    public void print(PrintWriter out) {
        List<Integer> shown =
                IntStream.range(0, columnCount).filter(this::isShown).boxed().toList();
        int[] widths = new int[shown.size()];
        for (List<String> line : lines) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], TerminalEscapes.columns(line.get(shown.get(i))));
            }
        }
        for (List<String> line : lines) {
            out.println(aligned(shown.stream().map(line::get).toList(), widths));
        }
    }

    private boolean isShown(int column) {
        return !optional.contains(lines.getFirst().get(column))
                || lines.stream().skip(1).anyMatch(line -> !line.get(column).equals("-"));
    }

    private static String aligned(List<String> line, int[] widths) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < widths.length; i++) {
            text.append(line.get(i));
            if (i < widths.length - 1) {
                text.repeat(' ', widths[i] - TerminalEscapes.columns(line.get(i)))
                        .append(GAP);
            }
        }
        return text.toString();
    }

    private static String text(@Nullable Object cell) {
        String text = cell == null ? "" : cell.toString();
        return text.isEmpty() ? "-" : OneLine.of(text);
    }
}
