package io.chronik.postgres.dialect;

import io.chronik.postgres.syntax.SqlText;
import io.chronik.postgres.syntax.Token;
import io.chronik.postgres.wire.PgError;
import io.chronik.postgres.wire.SqlState;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/// Rejects what the engine would accept with another meaning, and what no rewrite can give PostgreSQL's.
final class Unsupported {
    /// The engine takes `PST` for a region with daylight saving time, and `BST` for Bangladesh.
    private static final Pattern ZONE_ABBREVIATION = Pattern.compile("(?i)(?!GMT|UCT|EST|MST|HST)[a-z]{2,3}t");

    private Unsupported() {}

    static void reject(SqlText sql) {
        Set<String> joined = joinedTables(sql);
        for (int at = 0; at < sql.size(); at++) {
            Token token = sql.get(at);
            boolean isZone = sql.has(at - 3, "at", "time", "zone") || sql.has(at - 2, "timezone", "(");
            if (isZone
                    && token.isString()
                    && ZONE_ABBREVIATION.matcher(token.value()).matches())
                throw error("the time zone " + token.value() + " is an abbreviation; use a name such as Europe/London");
            if (sql.has(at, "(") && isRow(sql, at) && isNullTest(sql, sql.after(at)))
                throw error("a row cannot be tested for NULL; test each of its values");
            boolean isTable = token.isName() && joined.contains(token.value()) && !sql.has(at - 1, ".");
            if (isTable && (isNullTest(sql, at + 1) || (sql.has(at - 2, "count", "(") && sql.has(at + 1, ")"))))
                throw error("a whole row of an outer join cannot be tested for NULL, or counted; name a column, as in "
                        + token.value() + ".id");
        }
    }

    private static boolean isNullTest(SqlText sql, int at) {
        return sql.has(at, "is", "null") || sql.has(at, "is", "not", "null");
    }

    private static boolean isRow(SqlText sql, int open) {
        Token before = sql.get(open - 1);
        int close = sql.after(open) - 1;
        return before.is("row")
                || ((!before.isName() || before.is("select", "where", "and", "or", "not", "when", "on", "having"))
                        && !sql.get(open + 1).is("select", "with", "from", "values")
                        && sql.find(open + 1, close, ",") < close);
    }

    /// The names that stand before the ON or USING of an outer join.
    private static Set<String> joinedTables(SqlText sql) {
        Set<String> names = new HashSet<>();
        for (int at = 0; at < sql.size(); at++) {
            if (!sql.has(at, "join") || !sql.get(at - 1).is("left", "full", "outer")) continue;
            String name = "";
            for (int next = at + 1; next < sql.size() && !sql.get(next).is("on", "using", "join", ")"); ) {
                if (sql.get(next).isName()) name = sql.get(next).value();
                next = sql.has(next, "(") ? sql.after(next) : next + 1;
            }
            names.add(name);
        }
        return names;
    }

    private static PgError error(String message) {
        return new PgError(SqlState.FEATURE_NOT_SUPPORTED, message);
    }
}
