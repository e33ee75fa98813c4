package io.chronik.postgres.syntax;

import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.SqlState;
import java.util.ArrayList;
import java.util.List;

/// SQL text with its tokens.
public final class SqlText {
    public static final int MAX_TOKENS = 100_000;

    private static final int MAX_PARAMETERS = 65_535;

    private final String source;
    private final List<Token> tokens;

    /// [#after] for each token.
    private final int[] ends;

    private SqlText(String source, List<Token> tokens) {
        this.source = source;
        this.tokens = tokens;
        ends = new int[tokens.size()];
        int[] open = new int[ends.length];
        int depth = 0;
        for (int at = 0; at < ends.length; at++) {
            boolean opens = tokens.get(at).is("(", "[", "{");
            ends[at] = opens ? ends.length : at + 1;
            if (opens) open[depth++] = at;
            else if (depth > 0 && tokens.get(at).is(")", "]", "}")) ends[open[--depth]] = at + 1;
        }
    }

    /// @throws PgError if a string, name or comment does not end
    public static SqlText of(String source) {
        return new SqlText(source, Lexer.tokens(source));
    }

    /// The statements between semicolons, without empty ones.
    public List<SqlText> statements() {
        List<SqlText> statements = new ArrayList<>();
        int first = 0;
        for (int at = 0; at <= size(); at++) {
            if (at < size() && !get(at).is(";")) continue;
            if (at > first) statements.add(new SqlText(source, tokens.subList(first, at)));
            first = at + 1;
        }
        return statements;
    }

    public int size() {
        return tokens.size();
    }

    /// [Token#NONE] outside the text.
    public Token get(int index) {
        return index >= 0 && index < size() ? tokens.get(index) : Token.NONE;
    }

    /// Whether these keywords and symbols start at `index`.
    public boolean has(int index, String... texts) {
        for (int i = 0; i < texts.length; i++) if (!get(index + i).is(texts[i])) return false;
        return true;
    }

    public boolean contains(String... texts) {
        for (int at = 0; at < size(); at++) if (has(at, texts)) return true;
        return false;
    }

    /// The source of the tokens from `first` to `end`, exclusive.
    public String text(int first, int end) {
        int last = Math.min(end, size()) - 1;
        return first > last
                ? ""
                : source.substring(get(first).start(), get(last).end());
    }

    /// The space and comments before a token.
    public String spaceBefore(int index) {
        return index == 0
                ? ""
                : source.substring(get(index - 1).end(), get(index).start());
    }

    /// The index after the token at `index`, or after the whole bracket if it opens one.
    public int after(int index) {
        return index >= 0 && index < size() ? ends[index] : index + 1;
    }

    /// The first of `texts` outside brackets, from `first` on; `end` if there is none.
    public int find(int first, int end, String... texts) {
        int at = first;
        while (at < end && !get(at).is(texts)) at = after(at);
        return Math.min(at, end);
    }

    /// The END of the CASE at `first`; `end` if there is none before it.
    public int endOfCase(int first, int end) {
        int open = 0;
        for (int at = first; at < end; at = after(at)) {
            if (!has(at - 1, ".")) open += has(at, "case") ? 1 : has(at, "end") ? -1 : 0;
            if (open == 0) return at;
        }
        return end;
    }

    /// Whether a clause that comes after FROM starts at `index`.
    public boolean endsClause(int index) {
        return get(index)
                        .is(
                                "where",
                                "group",
                                "having",
                                "order",
                                "limit",
                                "offset",
                                "fetch",
                                "union",
                                "intersect",
                                "except",
                                "qualify")
                || (has(index, "window") && has(index + 2, "as"));
    }

    /// Whether an alias starts at `index`, which follows a table.
    public boolean startsAlias(int index) {
        return get(index).isName()
                && !endsClause(index)
                && !get(index).is("on", "using", "join", "left", "right", "inner", "full", "cross", "natural", "with");
    }

    /// The names without what lies between them, as in `latest."Orders"`.
    public List<String> names() {
        return tokens.stream().filter(Token::isName).map(Token::value).toList();
    }

    /// The highest `$n`.
    public int parameterCount() {
        int count = 0;
        for (Token token : tokens)
            if (token.kind() == Token.Kind.PARAMETER) count = Math.max(count, parameterNumber(token));
        return count;
    }

    public static int parameterNumber(Token parameter) {
        int number = parameter.value().length() > 5 ? 0 : Integer.parseInt(parameter.value());
        if (number < 1 || number > MAX_PARAMETERS)
            throw new PgError(SqlState.SYNTAX_ERROR, "parameters are numbered from $1 to $" + MAX_PARAMETERS);
        return number;
    }

    /// Whether the token at `index` is all that `ANY(...)` or `ALL(...)` holds.
    public boolean isQuantified(int index) {
        return get(index - 2).is("any", "some", "all") && has(index - 1, "(") && has(index + 1, ")");
    }
}
