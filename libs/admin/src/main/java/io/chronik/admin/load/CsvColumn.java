package io.chronik.admin.load;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.chronik.protocol.Failure;
import io.chronik.protocol.Json;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Converts the cells of one column.
record CsvColumn(String name, CellType type, DecimalMark mark) {
    private static final Set<String> TRUE = Set.of("true", "t", "yes", "1");
    private static final Set<String> FALSE = Set.of("false", "f", "no", "0");
    private static final Pattern WHOLE = Pattern.compile("-?\\d+");
    private static final Pattern ZERO_FRACTION = Pattern.compile("\\.0+$");

    /// Null for a cell without a value.
    @Nullable
    String toJson(long line, @Nullable String cell) {
        if (cell == null) return null;
        String text = CsvTable.stripped(cell);
        if (text.isEmpty() && type != CellType.TEXT) return null;
        return switch (type) {
            case TEXT -> '"' + new String(JsonStringEncoder.getInstance().quoteAsString(cell)) + '"';
            case BOOLEAN -> {
                String word = text.toLowerCase(Locale.ROOT);
                if (!TRUE.contains(word) && !FALSE.contains(word)) throw invalid(line, text, "true or false");
                yield Boolean.toString(TRUE.contains(word));
            }
            case NUMBER -> {
                String nonFinite = DecimalMark.nonFinite(text);
                yield nonFinite != null ? Json.line(nonFinite) : number(line, text);
            }
            case INTEGER -> {
                String whole = ZERO_FRACTION.matcher(number(line, text)).replaceFirst("");
                // A spreadsheet that shows a long id with an exponent has dropped its last digits.
                if (!WHOLE.matcher(whole).matches()) throw invalid(line, text, "a whole number with all its digits");
                yield whole;
            }
            case JSON -> {
                if (JsonSyntax.problem(text).isPresent()) throw invalid(line, text, "valid JSON");
                yield JsonSyntax.oneLine(text);
            }
        };
    }

    static String place(long line, String column) {
        return "line " + line + ", column " + CsvTable.quoted(column);
    }

    private String number(long line, String text) {
        String json = mark.toJson(text);
        if (json == null) throw invalid(line, text, "a number with the decimal mark '" + mark.symbol() + "'");
        return json;
    }

    private Failure invalid(long line, String text, String expected) {
        return new Failure(place(line, name) + ": " + CsvTable.quoted(text) + " is not " + expected);
    }
}
