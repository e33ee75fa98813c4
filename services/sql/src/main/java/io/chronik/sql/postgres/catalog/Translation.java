package io.chronik.sql.postgres.catalog;

import static java.util.Objects.requireNonNull;

import io.chronik.sql.message.SqlQuery.Argument;
import io.chronik.sql.postgres.syntax.SqlText;
import io.chronik.sql.postgres.syntax.Token;
import io.chronik.sql.postgres.types.ArrayText;
import io.chronik.sql.postgres.types.PgType;
import io.chronik.sql.postgres.types.Scalar;
import io.chronik.sql.postgres.wire.PgError;
import io.chronik.sql.postgres.wire.SqlState;
import io.chronik.sql.syntax.SqlNames;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Rewrites one query for the engine. A query that uses nothing of PostgreSQL's catalog keeps its text.
public final class Translation {
    private static final int MAX_DEPTH = 20;
    private static final int MAX_LENGTH = 2 << 20;
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");
    private static final Map<String, String> TYPES = Map.of(
            "name", "VARCHAR", "jsonb", "JSON", "regclass", "VARCHAR", "regtype", "VARCHAR", "regproc", "VARCHAR");

    public record Result(String text, List<Argument> arguments) {}

    /// Replaces the tokens up to `end`, exclusive.
    private record Replacement(String text, int end) {}

    private final SqlText sql;
    private final SessionFacts session;
    private final Catalog catalog;
    private final Set<String> relations = new TreeSet<>();

    /// For each token, the keyword of the clause that it is directly in; empty within other brackets.
    private final String[] clauses;

    private Translation(SqlText sql, SessionFacts session, Catalog.Topics topics) {
        this.sql = sql;
        this.session = session;
        this.catalog = new Catalog(topics);
        this.clauses = new String[sql.size()];
        Deque<String> outer = new ArrayDeque<>();
        String clause = "";
        for (int at = 0; at < sql.size(); at++) {
            Token token = sql.get(at);
            if (token.is(")", "]", "}") && !outer.isEmpty()) clause = outer.pop();
            if (token.is("select", "from", "where", "group", "having", "order", "limit")) clause = token.value();
            clauses[at] = clause;
            if (!token.is("(", "[", "{")) continue;
            outer.push(clause);
            clause = "";
        }
    }

    /// @param arguments one for each parameter of the query
    public static Result of(SqlText sql, List<Argument> arguments, SessionFacts session, Catalog.Topics topics) {
        return new Translation(sql, session, topics).translate(arguments);
    }

    private Result translate(List<Argument> given) {
        int first = sql.has(0, "with", "recursive") ? 2 : sql.has(0, "with") ? 1 : 0;
        String body = rewrite(first, sql.size(), 0);
        if (relations.isEmpty()) return new Result(first == 0 ? body : sql.text(0, first) + " " + body, given);
        List<Argument> arguments = new ArrayList<>(given);
        Map<String, String> filled = new HashMap<>();
        StringJoiner with =
                new StringJoiner(",\n", first == 2 ? "WITH RECURSIVE " : "WITH ", first == 0 ? "\n" : ",\n");
        for (String relation : relations) {
            String query = PLACEHOLDER
                    .matcher(requireNonNull(Definitions.RELATIONS.get(relation)))
                    .replaceAll(match -> Matcher.quoteReplacement(
                            filled.computeIfAbsent(match.group(1), name -> fill(name, arguments))));
            with.add('"' + relation.substring(relation.indexOf('.') + 1) + "\" AS (" + query + ")");
        }
        return new Result(with + body, arguments);
    }

    private String fill(String placeholder, List<Argument> arguments) {
        if (placeholder.equals("database")) return SqlNames.literal(session.database());
        if (placeholder.equals("user")) return SqlNames.literal(session.user());
        Catalog.Rowset rows = switch (placeholder) {
            case "tables" -> catalog.tables();
            case "columns" -> catalog.columns(NamedTopics.of(sql, arguments, catalog.ids()));
            case "types" -> Catalog.types();
            default -> Catalog.settings(session);
        };
        arguments.add(new Argument(Optional.empty(), Optional.of(rows.json())));
        return rows.subquery(arguments.size());
    }

    private String rewrite(int first, int end, int depth) {
        if (depth > MAX_DEPTH) throw tooComplex();
        StringBuilder text = new StringBuilder();
        for (int at = first; at < end; ) {
            if (at > first) text.append(sql.spaceBefore(at));
            Replacement replacement = replace(at, depth);
            text.append(replacement == null ? sql.text(at, at + 1) : replacement.text());
            at = replacement == null ? at + 1 : replacement.end();
            if (text.length() > MAX_LENGTH) throw tooComplex();
        }
        return text.toString();
    }

    private @Nullable Replacement replace(int at, int depth) {
        Token token = sql.get(at);
        if (token.isString()) return literal(at);
        // Grafana lists the schemas of the search path by using scalar functions as tables.
        if (sql.has(at, "(", "select", "case", "when", "trim", "(", "s", "[", "i", "]")
                && sql.text(at, sql.after(at)).contains("'search_path'"))
            return new Replacement("('public')", sql.after(at));
        if (!token.isName() || sql.has(at - 1, ".")) return null;
        if (isDatabaseQualifier(at)) return new Replacement("", at + 2);
        if (sql.has(at, "operator", "(", "pg_catalog", ".")) return operator(at);
        if (sql.has(at, "collate", "pg_catalog", ".")) return new Replacement("", at + 4);
        boolean isQualified =
                (token.isName("pg_catalog") || token.isName("information_schema")) && sql.has(at + 1, ".");
        int nameAt = isQualified ? at + 2 : at;
        String name = sql.get(nameAt).value();
        if (sql.has(at - 1, "::"))
            return new Replacement(TYPES.getOrDefault(name, sql.text(nameAt, nameAt + 1)), nameAt + 1);
        String relation = isQualified && token.isName("information_schema") ? "information_schema." + name : name;
        boolean isTable = clauses[at].equals("from") && sql.get(at - 1).is("from", "join", ",");
        if ((isQualified || (isTable && !sql.has(at + 1, "."))) && Definitions.RELATIONS.containsKey(relation)) {
            relations.add(relation);
            return new Replacement('"' + name + '"', nameAt + 1);
        }
        boolean isCall = sql.has(nameAt + 1, "(");
        int end = isCall ? -1 : nameAt + 1;
        String expression = isCall
                ? call(name, nameAt + 1, depth)
                : token.is("current_user", "session_user", "current_schema", "current_catalog")
                                && !sql.has(at - 1, "as")
                        ? constant(name)
                        : null;
        if (expression == null)
            return isCall && isQualified && token.isName("pg_catalog") ? new Replacement(name, nameAt + 1) : null;
        if (isCall) end = sql.after(nameAt + 1);
        boolean isColumn = clauses[at].equals("select")
                && sql.get(at - 1).is("select", ",")
                && (end >= sql.size() || sql.get(end).is(",", "from"));
        return new Replacement(isColumn ? expression + " AS \"" + name + '"' : expression, end);
    }

    /// The first part of `database.schema.table`, which the engine does not know.
    private boolean isDatabaseQualifier(int at) {
        Token schema = sql.get(at + 2);
        return clauses[at].equals("from")
                && sql.get(at - 1).is("from", "join", ",")
                && sql.get(at).isName(session.database())
                && sql.has(at + 1, ".")
                && (schema.isName("public") || schema.isName("latest"))
                && sql.has(at + 3, ".");
    }

    private @Nullable Replacement literal(int at) {
        String value = sql.get(at).value();
        int type = sql.has(at + 2, "pg_catalog", ".") ? at + 4 : at + 2;
        String cast = sql.has(at + 1, "::") ? sql.get(type).value() : "";
        if (value.startsWith("{") && sql.isUsedAsArray(at))
            return new Replacement(
                    SqlNames.literal(ArrayText.toEngine(value)) + (cast.isEmpty() ? "::VARCHAR[]" : ""), at + 1);
        if (cast.equals("bytea") && value.matches("\\\\x\\p{XDigit}*+"))
            return new Replacement("unhex('" + value.substring(2) + "')", type + 1);
        if (cast.equals("regproc"))
            return new Replacement(SqlNames.literal(value.replace("pg_catalog.", "")), type + 1);
        return cast.equals("regclass") ? new Replacement(String.valueOf(relationId(value)), type + 1) : null;
    }

    private int relationId(String name) {
        if (name.matches("\\d{1,9}")) return Integer.parseInt(name);
        List<String> parts = nameParts(name);
        if (parts.isEmpty() || Definitions.RELATIONS.containsKey(parts.getLast())) return 0;
        Integer id = catalog.ids().get(parts.getLast());
        if (id == null) throw new PgError(SqlState.UNDEFINED_TABLE, "there is no topic " + name);
        return parts.size() > 1 && parts.getFirst().equals("latest") ? id + 1 : id;
    }

    private static List<String> nameParts(String name) {
        SqlText parts = SqlText.of(name);
        return IntStream.range(0, parts.size())
                .mapToObj(parts::get)
                .filter(Token::isName)
                .map(Token::value)
                .toList();
    }

    /// In PostgreSQL a backslash escapes the wildcards of LIKE, and drivers rely on that.
    private Replacement operator(int at) {
        int end = sql.after(at + 1);
        String operator = sql.text(at + 4, end - 1);
        boolean hasPattern = sql.get(end).isString() || sql.get(end).kind() == Token.Kind.PARAMETER;
        return operator.equals("~~") && hasPattern
                ? new Replacement("LIKE " + sql.text(end, end + 1) + " ESCAPE '\\'", end + 1)
                : new Replacement(" " + operator + " ", end);
    }

    private @Nullable String constant(String function) {
        return switch (function) {
            case "version" -> SqlNames.literal("PostgreSQL " + session.setting("server_version"));
            case "current_database", "current_catalog" -> SqlNames.literal(session.database());
            case "current_user", "session_user" -> SqlNames.literal(session.user());
            case "current_schema" -> "'public'";
            case "pg_backend_pid" -> String.valueOf(session.processId());
            default -> null;
        };
    }

    private @Nullable String call(String function, int open, int depth) {
        if (sql.has(open + 1, ")") && constant(function) != null) return constant(function);
        Token first = sql.get(open + 1);
        boolean isLiteral = first.isString() && sql.get(open + 2).is(",", ")");
        if (isLiteral && function.equals("current_setting")) {
            boolean mayBeMissing =
                    sql.has(open + 3, "true") && !session.settings().containsKey(first.value());
            return mayBeMissing ? "NULL::VARCHAR" : SqlNames.literal(session.setting(first.value()));
        }
        if (isLiteral && function.equals("parse_ident"))
            return nameParts(first.value()).stream()
                    .map(SqlNames::literal)
                    .collect(Collectors.joining(", ", "([", "]::VARCHAR[])"));
        String template = function.equals("format_type") ? formatType() : Definitions.FUNCTIONS.get(function);
        if (template == null) return null;
        int close = sql.after(open) - 1;
        if (!sql.has(close, ")"))
            throw new PgError(SqlState.SYNTAX_ERROR, "the call of " + function + " has no closing bracket");
        int comma = sql.find(open + 1, close, ",");
        return PLACEHOLDER
                .matcher(template)
                .replaceAll(match -> Matcher.quoteReplacement(
                        match.group(1).equals("1")
                                ? rewrite(open + 1, comma, depth + 1)
                                : rewrite(comma + 1, close, depth + 1)));
    }

    private static String formatType() {
        StringBuilder cases = new StringBuilder("(CASE {1}");
        for (PgType type : PgType.all()) {
            String name = type.scalar() != Scalar.NUMERIC || type.isArray()
                    ? SqlNames.literal(type.sqlName())
                    : "'numeric' || if({2} > 0, '(' || (({2} - 4) >> 16) || ',' || (({2} - 4) & 65535) || ')', '')";
            cases.append(" WHEN ").append(type.oid()).append(" THEN ").append(name);
        }
        return cases + " END)";
    }

    private static PgError tooComplex() {
        return new PgError(SqlState.LIMIT_EXCEEDED, "the query is too long, or nests catalog functions too deeply");
    }
}
