package io.chronik.postgres.dialect;

import io.chronik.postgres.syntax.SqlText;
import io.chronik.postgres.syntax.Token;
import io.chronik.sql.syntax.SqlNames;

/// Quotes the names that are keywords only for the engine, such as `at`. Where the engine's own syntax has such a word,
/// it stays a keyword.
public record KeywordNames(SqlText sql) {
    public SqlText quoted() {
        StringBuilder text = new StringBuilder();
        boolean hasChanged = false;
        for (int at = 0; at < sql.size(); at++) {
            Token token = sql.get(at);
            boolean isName =
                    token.kind() == Token.Kind.WORD && SqlNames.OWN_KEYWORDS.contains(token.value()) && !isKeyword(at);
            hasChanged |= isName;
            text.append(sql.spaceBefore(at)).append(isName ? SqlNames.quoted(token.value()) : sql.text(at, at + 1));
        }
        return hasChanged ? SqlText.of(text.toString()) : sql;
    }

    private boolean isKeyword(int at) {
        Token before = sql.get(at - 1);
        Token next = sql.get(at + 1);
        if (before.is(".", "as")) return false;
        return switch (sql.get(at).value()) {
            case "at" -> sql.has(at + 1, "time", "zone") || next.is("(");
            case "by" ->
                before.is("group", "order", "partition")
                        || (next.is("name") && (before.is("union") || sql.has(at - 2, "union")));
            case "anti", "asof", "positional", "semi" ->
                next.is("join", "left", "right", "full", "inner", "semi", "anti");
            case "unpack" -> next.is("(");
            case "lambda" -> hasParameters(at + 1);
            default -> next.is("from") ? startsStatement(at) : startsOperand(at + 1) && !mustBeOperand(at);
        };
    }

    /// Whether a statement starts at this token, as in `(DESCRIBE FROM t)`.
    private boolean startsStatement(int at) {
        return at == 0
                || sql.get(at - 1).is("explain", "analyze")
                || (sql.has(at - 1, "(") && !sql.get(at - 2).is("substring", "trim", "overlay"));
    }

    /// Whether the token must be an operand or a table. A name after it is then its alias.
    private boolean mustBeOperand(int at) {
        return sql.get(at - 1).is("select", "distinct", "from", "join", ",", "+", "-", "/", "%", "|", "=", "<", ">")
                || (sql.has(at - 1, "*") && !sql.get(at - 2).is("select", ",", "."));
    }

    private boolean hasParameters(int first) {
        int at = first;
        while (sql.get(at).isName() && sql.has(at + 1, ",")) at += 2;
        return sql.get(at).isName() && sql.has(at + 1, ":");
    }

    private boolean startsOperand(int at) {
        Token token = sql.get(at);
        if (token.kind() == Token.Kind.SYMBOL) return token.is("(");
        if (token.is("not")) return !sql.get(at + 1).is("in", "between", "like", "ilike", "similar");
        boolean continuesExpression = token.is(
                "and", "or", "is", "isnull", "notnull", "in", "between", "like", "ilike", "similar", "collate", "as",
                "asc", "desc", "nulls", "when", "then", "else", "end", "for", "rows", "range", "groups");
        boolean continuesJoin = token.is("on", "using", "join", "inner", "full", "cross", "natural")
                || (token.is("left", "right") && !sql.has(at + 1, "("));
        return !continuesExpression && !continuesJoin && !sql.endsClause(at) && !sql.has(at, "at", "time", "zone");
    }
}
