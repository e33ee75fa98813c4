package io.chronik.sql.postgres.catalog;

import io.chronik.sql.postgres.syntax.SqlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Recognizes queries about things that topics never have, such as indexes, triggers and policies. Clients write
/// them with syntax that only PostgreSQL has, but their result is known to have no rows.
public final class EmptyResults {
    private static final int MAX_DEPTH = 8;

    private EmptyResults() {}

    /// The names of the columns, if the query has no rows.
    public static Optional<List<String>> columns(SqlText sql) {
        if (!isEmpty(sql, 0, sql.size(), 0)) return Optional.empty();
        List<String> names = new ArrayList<>();
        int from = sql.find(0, sql.size(), "from");
        for (int first = 1; first < from; ) {
            int end = sql.find(first, from, ",");
            if (sql.has(end - 1, "*")) return Optional.empty();
            names.add(sql.get(end - 1).isName() ? sql.get(end - 1).value() : "?column?");
            first = end + 1;
        }
        return Optional.of(names);
    }

    private static boolean isEmpty(SqlText sql, int first, int end, int depth) {
        if (depth > MAX_DEPTH || !sql.has(first, "select")) return false;
        int union = sql.find(first, end, "union");
        if (union < end && !isEmpty(sql, sql.has(union + 1, "all") ? union + 2 : union + 1, end, depth + 1))
            return false;
        int from = sql.find(first, union, "from");
        int where = sql.find(from, union, "where", "group", "order", "limit");
        if (hasAggregate(sql, first, from) || sql.find(from, where, "right", "full") < where) return false;
        for (int at = from; at < where; at = sql.after(at)) {
            boolean isInner = sql.get(at).is("from", ",")
                    || (sql.has(at, "join") && !sql.get(at - 1).is("left", "outer", "anti"));
            if (!isInner) continue;
            int name = sql.has(at + 1, "pg_catalog", ".") ? at + 3 : at + 1;
            if (sql.get(name).isName()
                    && Definitions.isAlwaysEmpty(sql.get(name).value())
                    && !sql.has(name + 1, ".")) return true;
            if (sql.has(name, "(") && isEmpty(sql, name + 1, sql.after(name) - 1, depth + 1)) return true;
        }
        return false;
    }

    /// An aggregate has a row even without input. One in a subquery does not count.
    private static boolean hasAggregate(SqlText sql, int first, int end) {
        for (int at = first; at < end; at = sql.has(at, "(", "select") ? sql.after(at) : at + 1) {
            boolean isAggregate = sql.get(at).is("count", "sum", "min", "max", "avg", "bool_and", "bool_or", "every")
                    || sql.get(at).value().endsWith("_agg");
            if (isAggregate && sql.has(at + 1, "(")) return true;
        }
        return false;
    }
}
