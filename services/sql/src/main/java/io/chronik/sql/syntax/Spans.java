package io.chronik.sql.syntax;

/// Finds the ends of comments and quoted text, whose rules DuckDB and PostgreSQL share. Each end is exclusive.
public final class Spans {
    /// The end of something that the text does not close.
    public static final int OPEN = -1;

    private Spans() {}

    /// The end of the `/*` comment at `start`. Such comments nest.
    public static int endOfComment(String text, int start) {
        int depth = 0;
        int at = start;
        while (at < text.length()) {
            int change = text.startsWith("/*", at) ? 1 : text.startsWith("*/", at) ? -1 : 0;
            at += change == 0 ? 1 : 2;
            depth += change;
            if (depth == 0) return at;
        }
        return OPEN;
    }

    /// The end of the string or name whose quote is at `opening`. A doubled quote does not end it.
    public static int endOfQuoted(String text, int opening, boolean hasBackslashEscapes) {
        char quote = text.charAt(opening);
        for (int at = opening + 1; at < text.length(); at++) {
            char next = text.charAt(at);
            boolean isDoubled = next == quote && at + 1 < text.length() && text.charAt(at + 1) == quote;
            if (isDoubled || (hasBackslashEscapes && next == '\\')) at++;
            else if (next == quote) return at + 1;
        }
        return OPEN;
    }
}
