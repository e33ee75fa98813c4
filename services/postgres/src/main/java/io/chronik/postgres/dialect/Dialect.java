package io.chronik.postgres.dialect;

import io.chronik.postgres.syntax.SqlText;
import io.chronik.postgres.syntax.TablePlaces;
import io.chronik.postgres.syntax.Token;
import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.SqlState;
import io.chronik.sql.message.SqlQuery.Argument;
import io.chronik.sql.syntax.SqlNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Rewrites one query, operand by operand. It knows where an operand ends, but neither its type nor the precedence of
/// operators, and copies what it does not know. [OperatorRewrite] rewrites what lies between the operands.
public final class Dialect {
    private static final int MAX_DEPTH = 200;
    private static final int MAX_LENGTH = 2 << 20;

    /// These never start an operand.
    private static final Set<String> KEYWORDS = Set.of(("all and any as asc between by collate desc distinct else end"
                    + " except from group having ilike in intersect is join lateral like limit not offset on or order"
                    + " select similar some then to union using values when where with")
            .split(" ", -1));

    /// @param arguments those of the query, and then those that the rewrite has added
    public record Rewritten(String text, List<Argument> arguments) {}

    private final SqlText sql;
    private final TablePlaces tables;
    private final List<Argument> arguments;
    private final Casts casts;
    private final Functions functions;
    private final OperatorRewrite operators;
    private final boolean hasDivision;
    private int depth;

    private Dialect(SqlText sql, List<Argument> given, Environment environment) {
        this.sql = sql;
        hasDivision = sql.contains("/");
        tables = new TablePlaces(sql);
        arguments = new ArrayList<>(given);
        casts = new Casts(environment);
        functions = new Functions(environment, casts);
        operators = new OperatorRewrite(sql, arguments);
    }

    /// @param arguments one for each parameter of the query
    public static Rewritten rewrite(SqlText sql, List<Argument> arguments, Environment environment) {
        Unsupported.reject(sql);
        Dialect dialect = new Dialect(sql, arguments, environment);
        return new Rewritten(dialect.range(0, sql.size()).text(), dialect.arguments);
    }

    private Term range(int first, int end) {
        if (++depth > MAX_DEPTH) throw PgError.tooComplex();
        List<Piece> pieces = new ArrayList<>();
        long length = 0;
        for (int at = first; at < end; at = pieces.getLast().end()) {
            Piece piece = primary(at, end);
            while (piece.term().isOperand()
                    && piece.end() < end
                    && piece.term().text().length() <= MAX_LENGTH) {
                Piece longer = postfix(piece, end);
                if (longer == null) break;
                piece = longer;
            }
            pieces.add(piece);
            length += piece.term().text().length();
            checkLength(length);
        }
        depth--;
        return operators.join(pieces);
    }

    private Piece primary(int at, int end) {
        Token token = sql.get(at);
        String text = sql.text(at, at + 1);
        return switch (token.kind()) {
            // The engine has no escapes for code points.
            case STRING ->
                new Piece(
                        at,
                        at + 1,
                        text.contains("\\u")
                                ? Term.string(token.value())
                                : Term.constant(text, Optional.of(token.value()), true));
            case NUMBER -> new Piece(at, at + 1, Term.constant(text, Optional.of(text), false));
            case PARAMETER -> {
                Argument argument = arguments.get(SqlText.parameterNumber(token) - 1);
                yield new Piece(
                        at,
                        at + 1,
                        Term.constant(text, argument.text(), argument.type().isEmpty()));
            }
            case SYMBOL -> token.is("(", "[", "{") ? bracket(at) : new Piece(at, at + 1, Term.syntax(text));
            case WORD, QUOTED_NAME -> word(at, end);
        };
    }

    private Piece bracket(int open) {
        int close = closing(open);
        Term inner = range(open + 1, close);
        String text = sql.text(open, open + 1) + inner.text() + sql.text(close, close + 1);
        return new Piece(open, close + 1, sql.has(open, "(") ? inner.withText(text) : Term.operand(text, "array"));
    }

    private int closing(int open) {
        int close = sql.after(open) - 1;
        if (close == open || !sql.get(close).is(")", "]", "}"))
            throw new PgError(SqlState.SYNTAX_ERROR, "syntax error: a bracket is not closed");
        return close;
    }

    private Piece word(int at, int end) {
        Token token = sql.get(at);
        if (sql.has(at, "at", "time", "zone")) return new Piece(at, at + 3, Term.syntax("AT TIME ZONE"));
        if (sql.has(at, "operator", "(", "pg_catalog", ".")) {
            int close = closing(at + 1);
            String operator = sql.text(at + 4, close);
            return new Piece(at, close + 1, Term.syntax(operator.equals("~~") ? " LIKE " : " " + operator + " "));
        }
        if (token.is("collate")) {
            int name = sql.has(at + 1, "pg_catalog", ".") ? at + 3 : at + 1;
            if (List.of("default", "C", "POSIX").contains(sql.get(name).value()))
                return new Piece(at, name + 1, Term.syntax(""));
        }
        if (token.kind() == Token.Kind.WORD && KEYWORDS.contains(token.value()))
            return new Piece(at, at + 1, Term.syntax(sql.text(at, at + 1)));
        if (sql.has(at - 1, "as")) return path(at);
        if (token.is("x", "b", "n") && sql.get(at + 1).isString())
            return new Piece(at, at + 2, Term.operand(sql.text(at, at + 2), Term.UNNAMED));
        if (token.is("case")) return caseExpression(at, end);
        if (token.is("null")) return new Piece(at, at + 1, Term.constant("NULL", Optional.empty(), false));
        if (token.is("true", "false"))
            return new Piece(at, at + 1, Term.constant(token.value(), Optional.of(token.value()), false));
        if (token.is("array") && sql.get(at + 1).is("[", "(")) {
            Piece elements = bracket(at + 1);
            return new Piece(
                    at, elements.end(), Term.operand("ARRAY" + elements.term().text(), "array"));
        }
        if (sql.has(at, "cast", "(")) return cast(at);
        boolean isQualified =
                (token.isName("pg_catalog") || token.isName("information_schema")) && sql.has(at + 1, ".");
        int name = isQualified ? at + 2 : at;
        if (sql.get(name).isName() && sql.has(name + 1, "(")) return call(at, name);
        if (token.is("current_user", "current_role", "session_user", "current_schema", "current_catalog"))
            return new Piece(
                    at, at + 1, functions.call(token.value(), List.of()).orElseThrow());
        return sql.get(at + 1).isString() && token.is("interval") ? interval(at) : typedLiteralOrPath(at);
    }

    private Piece typedLiteralOrPath(int at) {
        TypeName type = TypeName.at(sql, at);
        if (type.pgType().isEmpty() || !sql.get(type.end()).isString()) return path(at);
        return new Piece(
                at, type.end() + 1, casts.cast(Term.string(sql.get(type.end()).value()), type));
    }

    private Piece interval(int at) {
        int end = sql.get(at + 2).is("year", "month", "day", "hour", "minute", "second") ? at + 3 : at + 2;
        return new Piece(at, end, Term.operand(sql.text(at, end), "interval"));
    }

    private Piece path(int at) {
        int end = at + 1;
        while (sql.has(end, ".") && sql.get(end + 1).isName()) end += 2;
        return new Piece(
                at, end, Term.operand(sql.text(at, end), sql.get(end - 1).value()));
    }

    private Piece caseExpression(int first, int end) {
        int last = sql.endOfCase(first, end);
        if (last == end) throw new PgError(SqlState.SYNTAX_ERROR, "syntax error: a CASE has no END");
        return new Piece(
                first, last + 1, Term.operand("CASE " + range(first + 1, last).text() + " END", "case"));
    }

    private Piece cast(int at) {
        int close = closing(at + 1);
        int as = sql.find(at + 2, close, "as");
        TypeName type = TypeName.at(sql, as + 1);
        if (as == close || type.end() != close) return call(at, at);
        return new Piece(at, close + 1, casts.cast(range(at + 2, as), type));
    }

    private Piece call(int first, int nameAt) {
        String name = sql.get(nameAt).value();
        int close = closing(nameAt + 1);
        List<Term> parts = new ArrayList<>();
        StringBuilder plain = new StringBuilder(sql.text(nameAt, nameAt + 2));
        boolean hasKeywords = sql.get(nameAt).is("extract", "substring", "overlay");
        boolean isQuery = sql.get(nameAt + 2).is("select", "with", "from");
        for (int at = nameAt + 2; at < close; ) {
            int end = isQuery
                    ? close
                    : hasKeywords ? sql.find(at, close, ",", "from", "for", "placing") : sql.find(at, close, ",");
            Term part = range(at, end);
            if (name.equals("substring") && parts.size() == 1 && sql.has(at - 1, "for"))
                parts.add(Term.constant("1", Optional.of("1"), false));
            parts.add(
                    name.equals("extract") && parts.isEmpty()
                            ? Term.string(sql.get(at).value())
                            : part);
            plain.append(part.text()).append(end < close ? " " + sql.text(end, end + 1) + " " : "");
            checkLength(plain.length());
            at = end + 1;
        }
        Piece suffix = aggregateSuffix(close + 1);
        if (tables.isTable(first)) return tableFunction(first, name, parts, plain + ")", close + 1);
        Term term = functions
                .aggregate(name, parts, suffix.term().text())
                .or(() -> suffix.end() == close + 1 ? functions.call(name, parts) : Optional.empty())
                .orElseGet(() -> Term.operand(plain + ")" + suffix.term().text(), columnName(nameAt)));
        // These give PostgreSQL a `numeric` or a float for a `bigint`, so their quotient has a fraction.
        if (hasDivision && sql.get(nameAt).is("sum", "round", "trunc", "sign"))
            term = term.withText("(" + term.text() + " * CAST(1 AS DECIMAL(1,0)))");
        return new Piece(first, suffix.end(), term);
    }

    private String columnName(int function) {
        if (!sql.has(function, "trim")) return sql.get(function).value();
        return sql.has(function + 2, "leading") ? "ltrim" : sql.has(function + 2, "trailing") ? "rtrim" : "btrim";
    }

    /// `WITHIN GROUP`, `FILTER` and `OVER`.
    private Piece aggregateSuffix(int first) {
        StringBuilder text = new StringBuilder();
        int at = first;
        while (sql.has(at, "within", "group", "(") || sql.has(at, "filter", "(") || sql.has(at, "over")) {
            int open = sql.has(at, "within") ? at + 2 : at + 1;
            Piece clause = sql.has(open, "(") ? bracket(open) : path(open);
            text.append(' ')
                    .append(sql.text(at, open))
                    .append(' ')
                    .append(clause.term().text());
            at = clause.end();
        }
        return new Piece(first, at, Term.syntax(text.toString()));
    }

    /// In PostgreSQL any function can be a table, whose one column has the table's alias as its name.
    private Piece tableFunction(int first, String name, List<Term> parts, String plain, int end) {
        int aliasAt = sql.has(end, "as") ? end + 1 : end;
        Token next = sql.get(aliasAt);
        boolean hasAlias = sql.startsAlias(end);
        String alias = SqlNames.quoted(hasAlias ? next.value() : name);
        if (name.equals("generate_series") || name.equals("unnest")) {
            if (!hasAlias || sql.has(aliasAt + 1, "(")) return new Piece(first, end, Term.syntax(plain));
            return new Piece(first, aliasAt + 1, Term.syntax(plain + " AS " + alias + "(" + alias + ")"));
        }
        String implicitAlias = hasAlias ? "" : " AS " + alias;
        if (name.matches("jsonb?_each(_text)?") && parts.size() == 1)
            return new Piece(
                    first,
                    end,
                    Term.syntax("(SELECT key, value" + (name.endsWith("_text") ? " ->> '$' AS value" : "")
                            + " FROM json_each(" + parts.getFirst().text() + "))" + implicitAlias));
        Optional<Term> call = functions.call(name, parts);
        if (call.isEmpty()) return new Piece(first, end, Term.syntax(plain));
        String column = name.contains("_array_elements") ? "value" : name.equals("pg_get_keywords") ? "word" : alias;
        String select = "(SELECT " + call.get().text() + " AS " + column + ")";
        // Where the column has a name of its own, the alias still stands for its value.
        boolean isAliasUsed = hasAlias
                && IntStream.range(0, sql.size())
                        .anyMatch(at -> at != aliasAt && sql.get(at).isName(next.value()) && !sql.has(at + 1, "."));
        if (isAliasUsed && !column.equals(alias))
            select = "(SELECT *, " + column + " AS " + alias + " FROM " + select + ")";
        return new Piece(first, end, Term.syntax(select + implicitAlias));
    }

    /// Null if nothing follows that belongs to the operand.
    private @Nullable Piece postfix(Piece operand, int end) {
        int at = operand.end();
        Term term = operand.term();
        if (sql.has(at, "::") && sql.get(at + 1).isName()) {
            TypeName type = TypeName.at(sql, at + 1);
            return new Piece(operand.first(), type.end(), casts.cast(term, type));
        }
        if (sql.has(at, "[") || (sql.has(at, "(") && sql.has(at - 2, "."))) {
            Piece inner = bracket(at);
            return new Piece(
                    operand.first(),
                    inner.end(),
                    Term.operand(term.text() + inner.term().text(), term.name()));
        }
        if (sql.has(at, ".") && sql.get(at + 1).isName())
            return new Piece(
                    operand.first(),
                    at + 2,
                    Term.operand(
                            term.text() + sql.text(at, at + 2), sql.get(at + 1).value()));
        return jsonOperator(operand, end);
    }

    /// The engine's `->` binds less tightly than a comparison, and it has no `#>`.
    private @Nullable Piece jsonOperator(Piece operand, int end) {
        int at = operand.end();
        if (!sql.get(at).is("-", "#") || !sql.has(at + 1, ">")) return null;
        boolean givesText = sql.has(at + 2, ">");
        int keyAt = givesText ? at + 3 : at + 2;
        if (keyAt >= end || sql.get(keyAt).isName() || sql.has(keyAt, "-")) return null;
        Piece key = primary(keyAt, end);
        if (sql.has(key.end(), "::")) {
            TypeName type = TypeName.at(sql, key.end() + 1);
            key = new Piece(keyAt, type.end(), casts.cast(key.term(), type));
        }
        List<Term> path = sql.has(at, "-") ? List.of(key.term()) : JsonPaths.steps(key.term());
        String text = JsonPaths.extract(operand.term(), path, sql.has(at, "#"), givesText);
        return new Piece(operand.first(), key.end(), Term.operand(text, Term.UNNAMED));
    }

    /// Gives a text that keeps growing a clear error, before it costs the child its heap.
    static void checkLength(long length) {
        if (length > MAX_LENGTH) throw PgError.tooComplex();
    }
}
