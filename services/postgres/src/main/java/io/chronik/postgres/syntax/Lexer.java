package io.chronik.postgres.syntax;

import io.chronik.postgres.syntax.Token.Kind;
import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.SqlState;
import io.chronik.sql.syntax.Spans;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// PostgreSQL's tokens, with `standard_conforming_strings` on. Operators other than `::` are single characters.
final class Lexer {
    private static final Pattern DOLLAR_QUOTE = Pattern.compile("\\$(?:[\\p{L}_][\\p{L}\\d_]{0,62})?\\$");
    private static final Pattern NUMBER = Pattern.compile("(?:\\d[\\d_.]*+|\\.\\d++)(?:[eE][+-]?\\d++)?");
    private static final Pattern ESCAPE =
            Pattern.compile("(?s)\\\\(?:([0-7]{1,3})|x(\\p{XDigit}{1,2})|u(\\p{XDigit}{4})|(.))|''");

    private final String text;
    private int at;

    private Lexer(String text) {
        this.text = text;
    }

    static List<Token> tokens(String text) {
        Lexer lexer = new Lexer(text);
        List<Token> tokens = new ArrayList<>();
        while (lexer.skipSpace()) {
            if (tokens.size() == SqlText.MAX_TOKENS)
                throw new PgError(
                        SqlState.LIMIT_EXCEEDED, "the SQL text has more than " + SqlText.MAX_TOKENS + " tokens");
            tokens.add(lexer.next());
        }
        return tokens;
    }

    /// Returns whether a token follows.
    private boolean skipSpace() {
        while (at < text.length()) {
            if (text.startsWith("--", at)) skipWhile(next -> next != '\n' && next != '\r');
            else if (text.startsWith("/*", at)) skipComment();
            else if (Character.isWhitespace(text.charAt(at))) at++;
            else return true;
        }
        return false;
    }

    private void skipComment() {
        at = Spans.endOfComment(text, at);
        if (at == Spans.OPEN) throw unterminated("comment");
    }

    private Token next() {
        int start = at;
        char first = text.charAt(at++);
        if (first == '\'') return token(Kind.STRING, quoted('\'', false).replace("''", "'"), start);
        if (first == '"') return token(Kind.QUOTED_NAME, quoted('"', false).replace("\"\"", "\""), start);
        if ((first == 'e' || first == 'E') && text.startsWith("'", at)) {
            at++;
            return token(Kind.STRING, unescape(quoted('\'', true)), start);
        }
        if (first == '$') return dollar(start);
        Matcher number = NUMBER.matcher(text).region(start, text.length());
        if (number.lookingAt()) {
            at = number.end();
            return token(Kind.NUMBER, text.substring(start, at), start);
        }
        if (isLetter(first)) {
            skipWhile(next -> isLetter(next) || isDigit(next) || next == '$');
            return token(Kind.WORD, lowerCase(text.substring(start, at)), start);
        }
        if (text.startsWith("::", start)) at++;
        return token(Kind.SYMBOL, text.substring(start, at), start);
    }

    /// [String#toLowerCase] takes quadratic time for some letters.
    private static String lowerCase(String word) {
        StringBuilder lower = new StringBuilder(word.length());
        word.codePoints().map(Character::toLowerCase).forEach(lower::appendCodePoint);
        return lower.toString();
    }

    private Token dollar(int start) {
        skipWhile(Lexer::isDigit);
        if (at > start + 1) return token(Kind.PARAMETER, text.substring(start + 1, at), start);
        Matcher quote = DOLLAR_QUOTE.matcher(text).region(start, text.length());
        if (!quote.lookingAt()) return token(Kind.SYMBOL, "$", start);
        int close = text.indexOf(quote.group(), quote.end());
        if (close < 0) throw unterminated("string");
        at = close + quote.group().length();
        return token(Kind.STRING, text.substring(quote.end(), close), start);
    }

    /// The text up to the closing quote, with its escapes.
    private String quoted(char quote, boolean hasBackslashEscapes) {
        int start = at;
        at = Spans.endOfQuoted(text, start - 1, hasBackslashEscapes);
        if (at == Spans.OPEN) throw unterminated(quote == '"' ? "quoted name" : "string");
        return text.substring(start, at - 1);
    }

    private static String unescape(String content) {
        return ESCAPE.matcher(content).replaceAll(escape -> Matcher.quoteReplacement(unescape(escape)));
    }

    private static String unescape(MatchResult escape) {
        for (int group = 1; group <= 3; group++)
            if (escape.group(group) != null)
                return Character.toString(Integer.parseInt(escape.group(group), group == 1 ? 8 : 16));
        if (escape.group(4) == null) return "'";
        int control = "bfnrt".indexOf(escape.group(4));
        return control < 0 ? escape.group(4) : String.valueOf("\b\f\n\r\t".charAt(control));
    }

    private void skipWhile(IntPredicate test) {
        while (at < text.length() && test.test(text.charAt(at))) at++;
    }

    private Token token(Kind kind, String value, int start) {
        return new Token(kind, value, start, at);
    }

    private static boolean isDigit(int character) {
        return character >= '0' && character <= '9';
    }

    private static boolean isLetter(int character) {
        return character == '_' || character > 127 || Character.isLetter(character);
    }

    private static PgError unterminated(String what) {
        return new PgError(SqlState.SYNTAX_ERROR, "the SQL text ends within a " + what);
    }
}
