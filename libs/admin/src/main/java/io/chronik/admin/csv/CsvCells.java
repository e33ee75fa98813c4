package io.chronik.admin.csv;

import java.util.regex.Pattern;

/// Text as a cell of RFC 4180. An apostrophe is put before text that a spreadsheet would run as a formula.
public final class CsvCells {
    /// The start of a cell that a spreadsheet would run as a formula, even after white space.
    private static final Pattern FORMULA = Pattern.compile("[\\t\\r\\n]|[\\s\\p{Z}\\p{C}]*+[=+\\-@＝＋－＠]");

    /// A formula after a semicolon, tab or line break, at which some spreadsheets start a new cell.
    private static final Pattern INNER_FORMULA = Pattern.compile("([;\\t\\r\\n])(?=[ \"]{0,20}[=+\\-@])");

    private static final Pattern NEEDS_QUOTES = Pattern.compile("[\",;\\t\\r\\n]");

    private CsvCells() {}

    public static String quoted(String text) {
        String inner = INNER_FORMULA.matcher(text).replaceAll("$1'");
        return "\"" + (FORMULA.matcher(text).lookingAt() ? "'" : "") + inner.replace("\"", "\"\"") + "\"";
    }

    /// The cell without apostrophes, for programs. The empty text has quotes, which tell it from a missing value.
    public static String exact(String text) {
        return text.isEmpty() || NEEDS_QUOTES.matcher(text).find() ? '"' + text.replace("\"", "\"\"") + '"' : text;
    }

    public static String quotedIfNeeded(String text) {
        boolean isPlain = !text.isEmpty()
                && !NEEDS_QUOTES.matcher(text).find()
                && !FORMULA.matcher(text).lookingAt();
        return isPlain ? text : quoted(text);
    }
}
