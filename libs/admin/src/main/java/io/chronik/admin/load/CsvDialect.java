package io.chronik.admin.load;

import io.chronik.protocol.Failure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Where a file's table starts, and what separates its cells.
record CsvDialect(InputFile input, long firstLine, char delimiter) {
    private static final Pattern DECLARATION = Pattern.compile("(?i)\"?sep=(.)\"?[,;\\t| ]*");
    private static final Pattern JSON = Pattern.compile("\\s*(\\{\\s*(\"|$)|\\[\\s*([{\\[]|$))");
    private static final int SAMPLE_ROWS = 200;

    /// How well a delimiter splits the first rows.
    ///
    /// @param rows those with the most common number of cells
    private record Fit(char delimiter, int rows, boolean includesFirstRow) {}

    static CsvDialect of(InputFile input, CsvSettings settings) {
        String first = input.open().takeLine();
        if (settings.headerLine() == 0 && JSON.matcher(first).lookingAt()) {
            throw new Failure("the input is JSON, not CSV; load JSON Lines with --jsonl");
        }
        Matcher declared = DECLARATION.matcher(first);
        long firstLine = Math.max(settings.headerLine(), declared.matches() ? 2 : 1);
        Character given = settings.delimiter();
        if (given != null) return new CsvDialect(input, firstLine, given);
        return new CsvDialect(
                input, firstLine, declared.matches() ? declared.group(1).charAt(0) : detect(input, firstLine));
    }

    CsvRows open() {
        TextCursor text = input.open();
        while (text.line() < firstLine && text.peek() != TextCursor.END) text.takeLine();
        return new CsvRows(text, delimiter);
    }

    /// The first rows that are not blank, up to one that is malformed.
    List<CsvRows.Row> sample() {
        List<CsvRows.Row> sample = new ArrayList<>();
        CsvRows rows = open();
        try {
            while (sample.size() < SAMPLE_ROWS) {
                CsvRows.Row row = rows.nextNotBlank();
                if (row == null) break;
                sample.add(row);
            }
            return sample;
        } catch (Failure malformed) {
            // If this is the right delimiter, reading the whole file reports the row.
            return sample;
        }
    }

    static String describe(char delimiter) {
        return delimiter == '\t' ? "tab" : "'" + delimiter + "'";
    }

    private static char detect(InputFile input, long firstLine) {
        List<Fit> fits = new ArrayList<>();
        for (char delimiter : List.of(',', ';', '\t', '|'))
            new CsvDialect(input, firstLine, delimiter).fit().ifPresent(fits::add);
        Comparator<Fit> better = Comparator.comparingInt(Fit::rows).thenComparing(Fit::includesFirstRow);
        fits.sort(better.reversed());
        if (fits.size() > 1 && better.compare(fits.get(0), fits.get(1)) == 0) {
            throw new Failure(
                    "the cells could be separated by " + describe(fits.get(0).delimiter()) + " or by "
                            + describe(fits.get(1).delimiter()) + "; choose one with --delimiter");
        }
        return fits.isEmpty() ? ',' : fits.getFirst().delimiter();
    }

    private Optional<Fit> fit() {
        List<Integer> widths = sample().stream().map(row -> row.cells().size()).toList();
        Optional<Integer> common = widths.stream()
                .filter(width -> width > 1)
                .max(Comparator.comparingInt(width -> Collections.frequency(widths, width)));
        return common.map(width ->
                        new Fit(delimiter, Collections.frequency(widths, width), width.equals(widths.getFirst())))
                .filter(fit -> widths.getFirst() > 1 || 2 * fit.rows() > widths.size());
    }
}
