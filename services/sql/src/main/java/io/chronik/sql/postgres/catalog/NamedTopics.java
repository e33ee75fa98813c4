package io.chronik.sql.postgres.catalog;

import static java.util.Objects.requireNonNull;

import io.chronik.sql.message.SqlQuery.Argument;
import io.chronik.sql.postgres.syntax.SqlText;
import io.chronik.sql.postgres.syntax.Token;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/// Finds the topics whose columns a catalog query asks for, from conditions such as `relname = 'orders'`. The
/// conditions stay in the query, so too many topics only cost time.
final class NamedTopics {
    private NamedTopics() {}

    static List<String> of(SqlText sql, List<Argument> arguments, SortedMap<String, Integer> ids) {
        List<String> values = new ArrayList<>();
        boolean inWhere = false;
        for (int at = 0; at < sql.size(); at++) {
            inWhere |= sql.has(at, "where");
            if (!inWhere) continue;
            if (sql.get(at).is("or", "union") || sql.has(at, "not", "(")) return List.copyOf(ids.keySet());
            int column = sql.has(at + 1, ".") ? at + 2 : at;
            if (sql.get(column).is("relname", "table_name", "attrelid")
                    && sql.get(at - 1).is("where", "and", "quote_ident", "("))
                comparedValue(sql, column + 1, arguments).ifPresent(values::add);
        }
        return ids.keySet().stream()
                .filter(topic -> values.isEmpty()
                        || values.stream().anyMatch(value -> mayName(value, topic, requireNonNull(ids.get(topic)))))
                .toList();
    }

    private static Optional<String> comparedValue(SqlText sql, int afterColumn, List<Argument> arguments) {
        int operator = sql.has(afterColumn, ")") ? afterColumn + 1 : afterColumn;
        boolean isSpelledOut = sql.has(operator, "operator", "(", "pg_catalog", ".", "=", ")")
                || sql.has(operator, "operator", "(", "pg_catalog", ".", "~", "~", ")");
        if (!isSpelledOut && !sql.get(operator).is("=", "like")) return Optional.empty();
        int at = isSpelledOut ? sql.after(operator + 1) : operator + 1;
        Token value = sql.get(at);
        if (sql.get(at + 1).is("|", "+", "-")) return Optional.empty();
        if (value.isString() || value.kind() == Token.Kind.NUMBER) return Optional.of(value.value());
        if (value.kind() != Token.Kind.PARAMETER) return Optional.empty();
        return arguments.get(SqlText.parameterNumber(value) - 1).text();
    }

    /// `value` is an OID, a name that may be quoted or have a schema, or a LIKE pattern.
    private static boolean mayName(String value, String topic, int id) {
        if (value.equals(String.valueOf(id)) || value.equals(String.valueOf(id + 1))) return true;
        String plain = value.replaceAll("[\"\\\\]", "");
        return mayMatch(plain, topic) || mayMatch(plain.replaceFirst("^(public|latest)\\.", ""), topic);
    }

    private static boolean mayMatch(String pattern, String topic) {
        for (int i = 0; i < pattern.length(); i++) {
            if (pattern.charAt(i) == '%') return true;
            if (i == topic.length() || (pattern.charAt(i) != '_' && !pattern.regionMatches(true, i, topic, i, 1)))
                return false;
        }
        return pattern.length() == topic.length();
    }
}
