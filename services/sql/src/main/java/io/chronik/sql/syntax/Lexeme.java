package io.chronik.sql.syntax;

import java.util.List;

/// A token of a statement, at the chars [start, end).
///
/// @param text of a quoted name, without the quotes
public record Lexeme(Kind kind, String text, int start, int end) {
    public enum Kind {
        /// A keyword, a number or a name without quotes.
        WORD,
        QUOTED_NAME,
        STRING,
        /// Any other single character.
        SYMBOL,
        /// The kind before the first and after the last token.
        NONE
    }

    static final Lexeme NONE = new Lexeme(Kind.NONE, "", 0, 0);

    /// Whether this is one of the given lower-case keywords or symbols.
    public boolean is(String... words) {
        return (kind == Kind.WORD || kind == Kind.SYMBOL) && List.of(words).contains(SqlNames.fold(text));
    }

    /// DuckDB accepts a string as the name of a table.
    public boolean isName() {
        return kind == Kind.WORD || kind == Kind.QUOTED_NAME || kind == Kind.STRING;
    }
}
