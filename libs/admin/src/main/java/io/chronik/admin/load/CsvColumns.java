package io.chronik.admin.load;

import io.chronik.protocol.Failure;
import io.chronik.schemas.DataType;
import io.chronik.schemas.DataType.Scalar;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Decides the type and the decimal mark of each column, from the schema and from all rows.
final class CsvColumns {
    /// How an export keeps a spreadsheet from running text as a formula.
    private static final Pattern GUARDED = Pattern.compile("'[=+\\-@]");

    private static final Pattern TOTAL = Pattern.compile("(?i) *((grand )?totals?|sum):? *");

    /// A cell that is a number with only one of the decimal marks.
    private record Proof(DecimalMark mark, String column, ColumnSurvey.Example cell) {}

    private final CsvTable table;
    private final CsvSettings settings;
    private final Consumer<String> notices;
    private final List<ColumnSurvey> surveys;

    private CsvColumns(CsvTable table, CsvSettings settings, Consumer<String> notices) {
        this.table = table;
        this.settings = settings;
        this.notices = notices;
        this.surveys = table.names().stream().map(_ -> new ColumnSurvey()).toList();
    }

    /// @param fields the schema's fields by name
    static List<CsvColumn> of(
            CsvTable table, CsvSettings settings, Map<String, DataType> fields, Consumer<String> notices) {
        CsvColumns columns = new CsvColumns(table, settings, notices);
        table.frame().ifPresent(frame -> notices.accept(frame.describe()));
        columns.survey();
        return columns.decide(fields);
    }

    private void survey() {
        CsvTable.Rows rows = table.new Rows();
        boolean guarded = false;
        CsvTable.Row last = null;
        for (CsvTable.Row row = rows.next(); row != null; row = rows.next()) {
            last = row;
            for (int i = 0; i < surveys.size(); i++) {
                String cell = row.cells().get(i);
                if (cell == null) continue;
                surveys.get(i).add(row.line(), cell);
                if (!guarded && cell.startsWith("'") && GUARDED.matcher(cell).lookingAt()) {
                    guarded = true;
                    notices.accept(CsvColumn.place(row.line(), table.names().get(i)) + ": " + CsvTable.quoted(cell)
                            + " keeps its apostrophe; if an export added it for spreadsheets, export exact values");
                }
            }
        }
        String label = last == null ? null : last.cells().getFirst();
        if (last != null && label != null && TOTAL.matcher(label).matches()) {
            notices.accept("line " + last.line() + " looks like a row of totals, and is loaded like the other rows");
        }
        if (table.hasSurplusComma()) {
            notices.accept("the rows have an empty cell more than the header; if a number has a decimal comma and no"
                    + " quotes, it is loaded as two cells");
        }
        if (rows.skippedRows() > 0) {
            notices.accept("empty rows are skipped (" + rows.skippedRows() + "); --keep-empty-rows loads them");
        }
    }

    private List<CsvColumn> decide(Map<String, DataType> fields) {
        List<String> names = table.names().stream()
                .map(name -> isLeftOut(name, fields) ? "" : name)
                .toList();
        List<CellType> types = new ArrayList<>();
        List<Proof> inFile = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            ColumnSurvey survey = surveys.get(i);
            types.add(type(name, survey, CellType.of(fields.getOrDefault(name, Scalar.ANY))));
            // A stray "n/a" does not keep the numbers around it from showing their mark.
            boolean isMostlyNumbers = !isText(name)
                    && !fields.containsKey(name)
                    && survey.outlier(null).isPresent()
                    && survey.proofs().size() == 1;
            if (types.get(i).isNumeric() || isMostlyNumbers)
                survey.proofs().forEach((mark, cell) -> inFile.add(new Proof(mark, name, cell)));
        }
        List<CsvColumn> columns = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            CellType type = types.get(i);
            DecimalMark mark = type.isNumeric() ? mark(names.get(i), type, surveys.get(i), inFile) : DecimalMark.POINT;
            columns.add(new CsvColumn(names.get(i), type, mark));
        }
        return columns;
    }

    private boolean isLeftOut(String name, Map<String, DataType> fields) {
        boolean isRowNumber =
                table.frame().filter(frame -> frame.rowNumbers().contains(name)).isPresent();
        if (!isRowNumber || fields.isEmpty() || fields.containsKey(name) || name.equals(settings.keyColumn()))
            return false;
        notices.accept("the column " + CsvTable.quoted(name) + " is left out, because the schema has no such field");
        return true;
    }

    private boolean isText(String name) {
        return name.isEmpty() || settings.textColumns().contains(name);
    }

    private CellType type(String name, ColumnSurvey survey, Set<CellType> allowed) {
        if (isText(name)) return CellType.TEXT;
        if (allowed.size() == 1) return allowed.iterator().next();
        CellType found = survey.type(settings.decimalMark());
        if (found == CellType.NUMBER && allowed.contains(CellType.INTEGER)) return CellType.INTEGER;
        if (!allowed.isEmpty() && !allowed.contains(found)) return Collections.min(allowed);
        survey.outlier(settings.decimalMark())
                .ifPresent(
                        cell -> notices.accept(
                                CsvColumn.place(cell.line(), name) + ": " + CsvTable.quoted(cell.text())
                                        + " is not a number like the others, so the whole column is text; if it stands for no value, pass it to --null"));
        return found;
    }

    /// `1,234` and `1.234` are each a thousand times as much in one convention as in the other. Another cell of the
    /// column can settle that. Without one, only a point that nothing in the file contradicts is taken as it is.
    private DecimalMark mark(String name, CellType type, ColumnSurvey survey, List<Proof> inFile) {
        DecimalMark given = settings.decimalMark();
        if (given != null) return given;
        Optional<Proof> own =
                inFile.stream().filter(proof -> proof.column.equals(name)).findFirst();
        if (own.isPresent()) return confirmed(own.get(), survey, inFile);
        ColumnSurvey.Example cell = survey.separated().orElse(null);
        if (cell == null) return DecimalMark.POINT;
        boolean isPointUsual = inFile.stream().noneMatch(proof -> proof.mark == DecimalMark.COMMA)
                && (table.delimiter() == ',' || !inFile.isEmpty());
        if (type == CellType.NUMBER && isPointUsual && survey.hasOnlyPoints()) return DecimalMark.POINT;
        throw ambiguous(name, cell, "");
    }

    /// A file has one decimal mark. `1,2` can also be a list, and `1.2` a version.
    private DecimalMark confirmed(Proof own, ColumnSurvey survey, List<Proof> inFile) {
        List<Proof> others = inFile.stream()
                .filter(proof -> !proof.column.equals(own.column))
                .toList();
        for (Proof other : others) {
            if (other.mark == own.mark) continue;
            Proof odd = (own.mark == DecimalMark.COMMA) == (table.delimiter() != ';') ? own : other;
            Proof usual = odd.equals(own) ? other : own;
            throw ambiguous(
                    odd.column,
                    odd.cell,
                    ", because " + CsvColumn.place(usual.cell.line(), usual.column) + " has "
                            + CsvTable.quoted(usual.cell.text()));
        }
        if (own.mark == DecimalMark.COMMA && table.delimiter() == ',') {
            if (others.isEmpty() && survey.hasMostlyThousands())
                throw ambiguous(own.column, own.cell, ", because most commas in its column could separate thousands");
            notices.accept(CsvColumn.place(own.cell.line(), own.column) + ": " + CsvTable.quoted(own.cell.text())
                    + " is loaded as a number with a decimal comma; if it is a list, pass the column to --text");
        }
        return own.mark;
    }

    private static Failure ambiguous(String name, ColumnSurvey.Example cell, String reason) {
        return new Failure(CsvColumn.place(cell.line(), name) + ": " + CsvTable.quoted(cell.text())
                + " is ambiguous" + reason
                + "; name the file's decimal mark with --decimal point or --decimal comma, or keep the"
                + " column as it is with --text");
    }
}
