package io.chronik.sql.cli;

import io.chronik.sql.syntax.Spans;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// SQL text, divided far enough to tell where statements end and which names they use. Pure, and accepts any text.
record SqlScript(String text, List<SqlScript.Token> tokens) {
    private static final Pattern DOLLAR_QUOTE = Pattern.compile("\\$(?:[\\p{L}_][\\p{L}\\d_]{0,62})?\\$");

    enum Kind {
        WORD,
        QUOTED_NAME,
        STRING,
        COMMENT,
        SEMICOLON,
        SYMBOL
    }

    /// @param isOpen whether the text ends before the closing quote or the end of the comment
    record Token(Kind kind, int start, int end, boolean isOpen) {}

    static SqlScript of(String text) {
        List<Token> tokens = new ArrayList<>();
        for (int at = 0; at < text.length(); ) {
            if (Character.isWhitespace(text.charAt(at)) || Character.isSpaceChar(text.charAt(at))) {
                at++;
            } else {
                tokens.add(tokenAt(text, at));
                at = tokens.getLast().end();
            }
        }
        return new SqlScript(text, List.copyOf(tokens));
    }

    /// The statements without their semicolons and the comments around them. An unclosed comment is kept, so that the
    /// node reports it.
    List<ScriptStatement> statements() {
        List<ScriptStatement> statements = new ArrayList<>();
        int start = -1;
        int end = -1;
        for (Token token : tokens) {
            if (token.kind() == Kind.SEMICOLON) {
                if (start >= 0) statements.add(new ScriptStatement(text, start, end));
                start = -1;
            } else if (token.kind() != Kind.COMMENT || token.isOpen()) {
                if (start < 0) start = token.start();
                end = token.end();
            }
        }
        if (start >= 0) statements.add(new ScriptStatement(text, start, end));
        return statements;
    }

    /// Whether no statement has been begun and not ended with a semicolon.
    boolean isComplete() {
        for (Token token : tokens.reversed()) {
            if (token.kind() != Kind.COMMENT || token.isOpen()) return token.kind() == Kind.SEMICOLON;
        }
        return true;
    }

    /// The token's text, without the quotes of a name.
    String name(Token token) {
        if (token.kind() != Kind.QUOTED_NAME) return text.substring(token.start(), token.end());
        return text.substring(token.start() + 1, token.end() - (token.isOpen() ? 0 : 1))
                .replace("\"\"", "\"");
    }

    private static Token tokenAt(String text, int start) {
        char first = text.charAt(start);
        if (first == ';') return new Token(Kind.SEMICOLON, start, start + 1, false);
        if (first == '"') return quoted(text, Kind.QUOTED_NAME, start, start, false);
        if (first == '\'') return quoted(text, Kind.STRING, start, start, false);
        if (text.regionMatches(true, start, "e'", 0, 2)) return quoted(text, Kind.STRING, start, start + 1, true);
        if (text.startsWith("--", start)) return run(text, Kind.COMMENT, start, c -> c != '\n' && c != '\r');
        if (text.startsWith("/*", start)) return upTo(Spans.endOfComment(text, start), text, Kind.COMMENT, start);
        if (isWordPart(first)) return run(text, Kind.WORD, start, c -> isWordPart(c) || c == '$');
        Matcher tag = DOLLAR_QUOTE.matcher(text).region(start, text.length());
        if (!tag.lookingAt()) return new Token(Kind.SYMBOL, start, start + 1, false);
        int closing = text.indexOf(tag.group(), tag.end());
        return upTo(closing < 0 ? Spans.OPEN : closing + tag.group().length(), text, Kind.STRING, start);
    }

    private static boolean isWordPart(int c) {
        return Character.isLetterOrDigit(c) || c == '_';
    }

    private static Token run(String text, Kind kind, int start, IntPredicate isPart) {
        int end = start;
        while (end < text.length() && isPart.test(text.charAt(end))) end++;
        return new Token(kind, start, end, false);
    }

    private static Token quoted(String text, Kind kind, int start, int opening, boolean hasEscapes) {
        return upTo(Spans.endOfQuoted(text, opening, hasEscapes), text, kind, start);
    }

    private static Token upTo(int end, String text, Kind kind, int start) {
        return new Token(kind, start, end == Spans.OPEN ? text.length() : end, end == Spans.OPEN);
    }
}
