package io.chronik.sql.cli;

import io.chronik.commands.output.TerminalEscapes;
import io.chronik.sql.message.CellKind;
import io.chronik.sql.message.SqlPage;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Lays out a result as text while its rows arrive. The first rows decide the widths of the columns. If the table is
/// wider than the terminal, long values are cut, or each row is printed vertically. Pure.
final class ResultTable {
    /// The width of a file or a pipe, in which nothing is cut.
    static final int UNLIMITED = Integer.MAX_VALUE;

    private static final int SAMPLE_ROWS = 1_000;
    private static final int SAMPLE_BYTES = 4 << 20;
    private static final int NARROWEST_CUT = 24;
    /// One huge value must not pad all other rows.
    private static final int WIDEST_PADDING = 200;

    private static final String GAP = "  ";

    private final int screenWidth;
    private final List<List<@Nullable String>> held = new ArrayList<>();
    private List<String> names = List.of();
    private List<Boolean> isNumber = List.of();
    private int @Nullable [] widths;
    private int cutWidth = UNLIMITED;
    private boolean isVertical;
    private boolean hasCut;
    private long heldBytes;
    private long rowNumber;

    ResultTable(int screenWidth, boolean isVertical) {
        this.screenWidth = screenWidth;
        this.isVertical = isVertical;
    }

    /// Returns the lines that can be printed now. Held rows are released when the query has no more for the moment.
    String add(SqlPage page) {
        if (widths == null && !page.columns().isEmpty()) {
            names = page.columns().stream().map(column -> shown(column.name())).toList();
            isNumber = page.columns().stream()
                    .map(column -> CellKind.of(column) == CellKind.NUMBER)
                    .toList();
        }
        held.addAll(page.rows());
        heldBytes += page.data().length;
        boolean isEnough = held.size() >= SAMPLE_ROWS || heldBytes >= SAMPLE_BYTES || page.data().length == 0;
        boolean isDue = held.isEmpty()
                ? page.isLast() && page.error().isEmpty() && !names.isEmpty()
                : widths != null || page.isLast() || isEnough;
        if (!isDue) return "";
        StringBuilder text = new StringBuilder();
        boolean isPlan = names.equals(List.of("explain_key", "explain_value"));
        if (widths == null) {
            widths = measure();
            if (!isVertical && !isPlan) appendLine(names, widths, text);
        }
        for (List<@Nullable String> row : held) {
            if (isPlan)
                text.append(TerminalEscapes.text(String.valueOf(row.getLast()))).append('\n');
            else if (isVertical) appendVertical(cells(row), text);
            else appendLine(cells(row), widths, text);
        }
        held.clear();
        return text.toString();
    }

    boolean hasCutValues() {
        return hasCut;
    }

    private int[] measure() {
        int[] needed = names.stream().mapToInt(TerminalEscapes::columns).toArray();
        for (List<@Nullable String> row : held.subList(0, Math.min(held.size(), SAMPLE_ROWS))) {
            for (int i = 0; i < needed.length; i++)
                needed[i] = Math.max(needed[i], TerminalEscapes.columns(shown(row.get(i))));
        }
        if (total(limited(needed, UNLIMITED)) <= screenWidth)
            return screenWidth == UNLIMITED ? limited(needed, WIDEST_PADDING) : needed;
        for (int cut = screenWidth; cut >= NARROWEST_CUT; cut--) {
            if (total(limited(needed, cut)) <= screenWidth) {
                cutWidth = cut;
                return limited(needed, cut);
            }
        }
        isVertical |= !held.isEmpty();
        return needed;
    }

    /// Numbers are never cut.
    private int[] limited(int[] needed, int most) {
        return IntStream.range(0, needed.length)
                .map(i -> isNumber.get(i) ? needed[i] : Math.min(needed[i], most))
                .toArray();
    }

    private static long total(int[] columns) {
        return IntStream.of(columns).asLongStream().sum() + (long) GAP.length() * (columns.length - 1);
    }

    private void appendLine(List<String> cells, int[] columns, StringBuilder text) {
        for (int i = 0; i < columns.length; i++) {
            String cell = isNumber.get(i) ? cells.get(i) : cut(cells.get(i));
            int padding = Math.max(0, columns[i] - TerminalEscapes.columns(cell));
            if (i > 0) text.append(GAP);
            if (isNumber.get(i)) text.repeat(' ', padding).append(cell);
            else text.append(cell).repeat(' ', i < columns.length - 1 ? padding : 0);
        }
        text.append('\n');
    }

    private void appendVertical(List<String> cells, StringBuilder text) {
        int width = names.stream().mapToInt(TerminalEscapes::columns).max().orElse(0);
        text.append(rowNumber == 0 ? "" : "\n")
                .append("ROW ")
                .append(++rowNumber)
                .append('\n');
        for (int i = 0; i < cells.size(); i++) {
            text.append(names.get(i)).repeat(' ', width - TerminalEscapes.columns(names.get(i)));
            text.append(GAP).append(cells.get(i)).append('\n');
        }
    }

    private String cut(String cell) {
        if (cutWidth == UNLIMITED || TerminalEscapes.columns(cell) <= cutWidth) return cell;
        hasCut = true;
        int end = 0;
        for (int used = 1; ; end = cell.offsetByCodePoints(end, 1)) {
            used += TerminalEscapes.columns(Character.toString(cell.codePointAt(end)));
            if (used > cutWidth) return cell.substring(0, end) + "…";
        }
    }

    private static List<String> cells(List<@Nullable String> row) {
        List<String> cells = new ArrayList<>(row.size());
        for (String cell : row) cells.add(shown(cell));
        return cells;
    }

    /// Escapes also for a pipe, because a table is for people, and `| head` ends on a terminal too.
    private static String shown(@Nullable String cell) {
        return cell == null
                ? "NULL"
                : TerminalEscapes.text(cell).replace("\n", "\\n").replace("\t", "\\t");
    }
}
