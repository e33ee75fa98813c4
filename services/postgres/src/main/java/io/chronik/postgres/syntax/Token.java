package io.chronik.postgres.syntax;

/// @param value a word in lower case, the content of a string or quoted name, or the text of anything else
/// @param start the position in the source
public record Token(Kind kind, String value, int start, int end) {
    /// What lies before the first and after the last token.
    public static final Token NONE = new Token(Kind.SYMBOL, "", 0, 0);

    public enum Kind {
        WORD,
        QUOTED_NAME,
        STRING,
        NUMBER,
        /// A parameter, whose value is the number after `$`.
        PARAMETER,
        SYMBOL
    }

    /// Whether this is one of the keywords or symbols.
    public boolean is(String... texts) {
        if (kind != Kind.WORD && kind != Kind.SYMBOL) return false;
        for (String text : texts) if (value.equals(text)) return true;
        return false;
    }

    public boolean isName() {
        return kind == Kind.WORD || kind == Kind.QUOTED_NAME;
    }

    public boolean isName(String name) {
        return isName() && value.equals(name);
    }

    public boolean isString() {
        return kind == Kind.STRING;
    }
}
