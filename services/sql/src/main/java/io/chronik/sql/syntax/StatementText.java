package io.chronik.sql.syntax;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A statement as tokens, to find the extent of names and the end of the statement. Confinement does not rely on these
/// tokens: DuckDB's own parser checks the text that runs.
public final class StatementText {
    private static final Pattern DOLLAR_QUOTE = Pattern.compile("\\$([A-Za-z_\\P{ASCII}][\\w\\P{ASCII}]*+)?\\$");

    private final String text;
    private final List<Lexeme> tokens = new ArrayList<>();
    private final Map<Integer, Integer> tokensByByteOffset = new HashMap<>();

    /// Unicode spaces between tokens become plain ones. DuckDB would do that too, and so move the places in its tree.
    public StatementText(String original) {
        char[] chars = original.toCharArray();
        for (int at = 0; at < chars.length; ) {
            if (isSpace(chars[at])) {
                if (chars[at] > 127) chars[at] = ' ';
                at++;
            } else if (original.startsWith("--", at)) {
                while (at < chars.length && chars[at] != '\n' && chars[at] != '\r') blank(chars, at++);
            } else if (original.startsWith("/*", at)) {
                int end = Spans.endOfComment(original, at);
                while (at < (end == Spans.OPEN ? chars.length : end)) blank(chars, at++);
            } else {
                tokens.add(tokenAt(original, at));
                at = tokens.getLast().end();
            }
        }
        text = new String(chars);
        int bytes = 0;
        for (int i = 0; i < tokens.size(); i++) {
            bytes += text.substring(token(i - 1).start(), token(i).start()).getBytes(UTF_8).length;
            tokensByByteOffset.put(bytes, i);
        }
    }

    private static void blank(char[] chars, int at) {
        if (chars[at] > 127 && isSpace(chars[at])) chars[at] = ' ';
    }

    private static boolean isSpace(char c) {
        return c == ' '
                || (c >= '\t' && c <= '\r')
                || (c >= 0x2000 && c <= 0x200F)
                || c == 0xA0
                || c == 0x202F
                || c == 0x205F
                || c == 0x2060
                || c == 0x3000
                || c == 0xFEFF;
    }

    private static Lexeme tokenAt(String text, int start) {
        char first = text.charAt(start);
        if (first == '"') return quoted(Lexeme.Kind.QUOTED_NAME, text, start, start, false);
        if (first == '\'') return quoted(Lexeme.Kind.STRING, text, start, start, false);
        if ((first == 'e' || first == 'E') && text.startsWith("'", start + 1))
            return quoted(Lexeme.Kind.STRING, text, start, start + 1, true);
        if (first == '$') {
            Matcher tag = DOLLAR_QUOTE.matcher(text).region(start, text.length());
            if (tag.lookingAt()) {
                int close = text.indexOf(tag.group(), tag.end());
                int end = close < 0 ? text.length() : close + tag.group().length();
                return new Lexeme(Lexeme.Kind.STRING, text.substring(tag.end(), close < 0 ? end : close), start, end);
            }
        }
        if (first == '$' || !isWordPart(first))
            return new Lexeme(Lexeme.Kind.SYMBOL, String.valueOf(first), start, start + 1);
        int end = start;
        while (end < text.length() && isWordPart(text.charAt(end))) end++;
        return new Lexeme(Lexeme.Kind.WORD, text.substring(start, end), start, end);
    }

    private static boolean isWordPart(char c) {
        return c > 127 ? !isSpace(c) : Character.isLetterOrDigit(c) || c == '_' || c == '$';
    }

    private static Lexeme quoted(Lexeme.Kind kind, String text, int start, int opening, boolean hasEscapes) {
        char quote = text.charAt(opening);
        StringBuilder value = new StringBuilder();
        for (int at = opening + 1; at < text.length(); at++) {
            char c = text.charAt(at);
            boolean hasNext = at + 1 < text.length();
            if (hasNext && ((hasEscapes && c == '\\') || (c == quote && text.charAt(at + 1) == quote))) at++;
            else if (c == quote) return new Lexeme(kind, value.toString(), start, at + 1);
            value.append(text.charAt(at));
        }
        return new Lexeme(kind, value.toString(), start, text.length());
    }

    public String text() {
        return text;
    }

    public int size() {
        return tokens.size();
    }

    public Lexeme token(int index) {
        return index >= 0 && index < tokens.size() ? tokens.get(index) : Lexeme.NONE;
    }

    /// The index of the token with which a node starts.
    public OptionalInt indexOf(SyntaxNode node) {
        Integer index = tokensByByteOffset.get(node.byteOffset().orElse(-1));
        return index == null ? OptionalInt.empty() : OptionalInt.of(index);
    }

    /// Whether the tokens from `first` on are these names, with dots between them.
    public boolean hasPath(int first, List<String> path) {
        for (int part = 0; part < path.size(); part++) {
            Lexeme name = token(first + 2 * part);
            if (!name.isName() || !name.text().equals(path.get(part))) return false;
            if (token(first + 2 * part + 1).is(".") != (part < path.size() - 1)) return false;
        }
        return true;
    }

    /// Such as `line 2, column 7`.
    public String placeOf(int charOffset) {
        String before = text.substring(0, Math.clamp(charOffset, 0, text.length()));
        long line = before.chars().filter(c -> c == '\n').count() + 1;
        return "line " + line + ", column " + (before.length() - before.lastIndexOf('\n'));
    }

    /// Converts one of DuckDB's places, which count bytes.
    public static int charOffset(String text, int byteOffset) {
        byte[] bytes = text.getBytes(UTF_8);
        return new String(bytes, 0, Math.clamp(byteOffset, 0, bytes.length), UTF_8).length();
    }
}
