package io.chronik.admin.load;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The header of a data frame, as pandas and R export it: the first columns are the index, and have no name. Columns
/// with several levels take a row for each, and a further row if the index has names:
///
///     ,price,price
///     ,min,max
///     city,,
///
/// @param rows how many rows the header takes
/// @param rowNumbers the names that were made up for columns of the index that have only integers
record FrameHeader(List<String> names, int indexColumns, int rows, Set<String> rowNumbers) {
    private static final int MAX_LEVELS = 4;

    /// Empty if the first rows could also be something else.
    static Optional<FrameHeader> find(List<CsvRows.Row> sample) {
        List<List<String>> rows = sample.stream()
                .map(row -> row.cells().stream()
                        .map(cell -> CsvTable.stripped(cell.text()))
                        .toList())
                .toList();
        if (rows.size() < 2) return Optional.empty();
        int width = rows.getFirst().size();
        while (width > 0 && rows.getFirst().get(width - 1).isEmpty()) width--;
        int columns = width;
        rows = rows.stream()
                .takeWhile(row -> row.size() >= columns && areEmpty(row.subList(columns, row.size())))
                .map(row -> row.subList(0, columns))
                .toList();
        int index = (int) rows.getFirst().stream().takeWhile(String::isEmpty).count();
        return index == 0 ? Optional.empty() : find(rows, index);
    }

    private static Optional<FrameHeader> find(List<List<String>> rows, int index) {
        List<String> top = values(rows.getFirst(), index);
        if (rows.size() < 2 || top.contains("")) return Optional.empty();
        boolean repeatsNames = Set.copyOf(top).size() < top.size();
        int levels =
                (int) rows.stream().takeWhile(row -> row.getFirst().isEmpty()).count();
        for (int i = 2; (repeatsNames || levels > 1) && i < Math.min(rows.size(), MAX_LEVELS + 1); i++) {
            List<String> row = rows.get(i);
            if (areEmpty(values(row, index)) && !row.subList(0, index).contains("") && !hasValue(row))
                return Optional.of(
                        new FrameHeader(join(row.subList(0, index), rows.subList(0, i)), index, i + 1, Set.of()));
        }
        if (levels == rows.size() || levels > (repeatsNames ? MAX_LEVELS : 1)) return Optional.empty();
        // A title at the right, above the true header.
        if (levels == 1
                && top.size() <= index
                && rows.size() > 2
                && !rows.get(1).contains("")
                && !hasValue(rows.get(1))
                && hasValue(rows.get(2))) return Optional.empty();
        return Optional.of(withUnnamedIndex(rows, index, levels));
    }

    /// The index gets the names of pandas' `reset_index`.
    private static FrameHeader withUnnamedIndex(List<List<String>> rows, int index, int levels) {
        List<String> names = join(Collections.nCopies(index, ""), rows.subList(0, levels));
        Set<String> rowNumbers = new HashSet<>();
        for (int i = 0; i < index; i++) {
            int column = i;
            String name = index == 1 && !names.contains("index") ? "index" : "level_" + i;
            while (names.contains(name)) name += "_";
            names.set(i, name);
            if (rows.stream().skip(levels).allMatch(row -> DecimalMark.isPlainInteger(row.get(column))))
                rowNumbers.add(name);
        }
        return new FrameHeader(names, index, levels, rowNumbers);
    }

    /// Whether the names need no check for values. pandas numbers the columns that have no name.
    boolean isCertain() {
        return rows > 1
                || IntStream.range(indexColumns, names.size())
                        .allMatch(i -> names.get(i).equals(Integer.toString(i - indexColumns)));
    }

    String describe() {
        return rows > 1
                ? "the first " + rows + " rows are taken as the header, and joined to names such as "
                        + CsvTable.quoted(names.getLast())
                : "the index has no name in the header, and is named "
                        + names.stream()
                                .limit(indexColumns)
                                .map(CsvTable::quoted)
                                .collect(Collectors.joining(", "));
    }

    private static List<String> join(List<String> indexNames, List<List<String>> levels) {
        List<String> names = new ArrayList<>(indexNames);
        while (names.size() < levels.getFirst().size())
            names.add(levels.stream()
                    .map(row -> row.get(names.size()))
                    .filter(part -> !part.isEmpty())
                    .collect(Collectors.joining("_")));
        return names;
    }

    private static List<String> values(List<String> row, int index) {
        return row.subList(index, row.size());
    }

    private static boolean areEmpty(List<String> cells) {
        return cells.stream().allMatch(String::isEmpty);
    }

    private static boolean hasValue(List<String> cells) {
        return cells.stream().anyMatch(CsvTable.VALUE.asMatchPredicate());
    }
}
