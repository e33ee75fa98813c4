package io.chronik.sql.syntax;

import io.chronik.sql.message.SqlError;

/// A statement as a query and what to do with it. DuckDB has no syntax tree for `EXPLAIN`, and its `SHOW TABLES` knows
/// no topics, so these are recognized here.
///
/// @param query without `EXPLAIN` and final semicolons. Spaces stand in for what was removed, so that errors point to
///     the right place.
public record UserStatement(Action action, StatementText query) {
    public enum Action {
        RUN,
        EXPLAIN,
        EXPLAIN_ANALYZE
    }

    private static final String TABLES =
            "SELECT table_name AS name FROM information_schema.tables" + " WHERE table_schema = 'main' ORDER BY name";
    private static final String ALL_TABLES = "SELECT table_catalog AS database, table_schema AS schema, table_name AS"
            + " name, list(column_name ORDER BY ordinal_position) AS column_names, list(data_type ORDER BY"
            + " ordinal_position) AS column_types, false AS temporary FROM information_schema.columns"
            + " WHERE table_schema = 'main' GROUP BY ALL ORDER BY name";

    public static UserStatement of(String text) {
        if (text.indexOf('\0') >= 0)
            throw new QueryRejected(SqlError.Kind.SYNTAX, "the query contains a NUL character");
        StatementText all = new StatementText(text);
        int first = 0;
        int end = all.size();
        while (all.token(first).is(";")) first++;
        while (all.token(end - 1).is(";")) end--;
        if (first >= end) throw new QueryRejected(SqlError.Kind.SYNTAX, "the query is empty");
        for (int at = first; at < end; at++) {
            if (all.token(at).is(";"))
                throw QueryRejected.notSupported("a query must be exactly one statement; send them one at a time");
        }
        Action action = Action.RUN;
        if (all.token(first).is("explain") && first + 1 < end) {
            boolean isAnalyzed = all.token(first + 1).is("analyze", "analyse") && first + 2 < end;
            action = isAnalyzed ? Action.EXPLAIN_ANALYZE : Action.EXPLAIN;
            first += isAnalyzed ? 2 : 1;
        }
        return new UserStatement(action, new StatementText(query(all, first, end)));
    }

    private static String query(StatementText all, int first, int end) {
        int start = all.token(first).start();
        String query = all.text().substring(start, all.token(end - 1).end());
        if (all.token(first).is("show", "describe", "desc") && end - first > 1) {
            Lexeme next = all.token(first + 1);
            boolean isShow = all.token(first).is("show");
            boolean isOfSchema = end - first == 4
                    && all.token(first + 2).is("from")
                    && all.token(first + 3).is("main", "public", "latest");
            if (isShow && next.is("tables") && (end - first == 2 || isOfSchema)) return TABLES;
            if (isShow && next.is("all") && all.token(first + 2).is("tables") && end - first == 3) return ALL_TABLES;
            if (isOneName(all, first + 1, end) && !next.is("all", "databases", "schemas", "variables"))
                return "DESCRIBE SELECT * FROM " + query.substring(next.start() - start);
        }
        return all.text().substring(0, start).replaceAll("[^\\n]", " ") + query;
    }

    private static boolean isOneName(StatementText all, int first, int end) {
        for (int at = first; at < end; at += 2)
            if (!all.token(at).isName() || (at + 1 < end && !all.token(at + 1).is("."))) return false;
        return (end - first) % 2 == 1;
    }
}
