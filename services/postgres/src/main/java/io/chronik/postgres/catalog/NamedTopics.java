package io.chronik.postgres.catalog;

import static java.util.Objects.requireNonNull;

import io.chronik.postgres.dialect.TypeName;
import io.chronik.postgres.syntax.SqlText;
import io.chronik.postgres.syntax.TablePlaces;
import io.chronik.postgres.syntax.Token;
import io.chronik.sql.message.SqlQuery.Argument;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the topics whose columns a catalog query needs, from conditions such as `relname = 'orders'` in each SELECT
/// that reads columns. The conditions stay in the query, so too many topics only cost time.
final class NamedTopics {
    private static final int MAX_DEPTH = 20;

    /// No row of the catalog has a value in these columns, so a comparison with one is never true.
    private static final Set<String> UNUSED =
            Set.of("conrelid", "confrelid", "contype", "indrelid", "prrelid", "reltype");

    private final SqlText sql;
    private final List<Argument> arguments;
    private final SortedMap<String, Integer> ids;
    private final int from;
    private final int end;

    /// The topics for the SELECT whose FROM clause has the token at `table`.
    private NamedTopics(SqlText sql, List<Argument> arguments, SortedMap<String, Integer> ids, int table) {
        this.sql = sql;
        this.arguments = arguments;
        this.ids = ids;
        int first = table;
        for (int depth = 0; first > 0 && !(depth == 0 && sql.has(first, "from")); first--)
            depth = Math.max(0, depth + (sql.has(first, ")") ? 1 : sql.has(first, "(") ? -1 : 0));
        from = first;
        int at = from + 1;
        while (at < sql.size() && !sql.has(at, ")") && (sql.has(at, "where") || !sql.endsClause(at)))
            at = sql.after(at);
        end = at;
    }

    static List<String> of(SqlText sql, List<Argument> arguments, SortedMap<String, Integer> ids) {
        Set<String> topics = new TreeSet<>();
        TablePlaces places = new TablePlaces(sql);
        for (int at = 0; at < sql.size(); at++) {
            if (!places.isTable(at)) continue;
            int name = at;
            while (sql.has(name + 1, ".")) name += 2;
            if (!sql.get(name).isName("pg_attribute") && !sql.get(name).isName("columns")) continue;
            NamedTopics select = new NamedTopics(sql, arguments, ids, at);
            topics.addAll(select.matching(sql.find(select.from, select.end, "where") + 1, select.end, 0));
        }
        return List.copyOf(topics);
    }

    /// The topics for which the condition from `first` to `last`, exclusive, can be true.
    private Set<String> matching(int first, int last, int depth) {
        if (first >= last || depth > MAX_DEPTH) return ids.keySet();
        List<int[]> alternatives = split(first, last, "or");
        if (alternatives.size() == 1 && sql.has(first, "case") && sql.endOfCase(first, last) == last - 1)
            alternatives = split(first + 1, last - 1, "when", "then", "else").stream()
                    .filter(part -> sql.get(part[0] - 1).is("then", "else"))
                    .toList();
        else if (sql.has(first, "(") && sql.after(first) == last && !sql.has(first + 1, "select"))
            return matching(first + 1, last - 1, depth + 1);
        else if (alternatives.size() == 1) return matchingAll(first, last, depth);
        Set<String> topics = new HashSet<>();
        for (int[] part : alternatives) topics.addAll(matching(part[0], part[1], depth + 1));
        return topics;
    }

    private Set<String> matchingAll(int first, int last, int depth) {
        List<int[]> conditions = split(first, last, "and");
        if (conditions.size() == 1) return compared(first, last);
        Set<String> topics = new HashSet<>(ids.keySet());
        for (int[] part : conditions) topics.retainAll(matching(part[0], part[1], depth + 1));
        return topics;
    }

    private List<int[]> split(int first, int last, String... words) {
        List<int[]> parts = new ArrayList<>();
        int start = first;
        for (int at = first; at < last; at = sql.has(at, "case") ? sql.endOfCase(at, last) + 1 : sql.after(at)) {
            if (!sql.get(at).is(words)) continue;
            parts.add(new int[] {start, at});
            start = at + 1;
        }
        parts.add(new int[] {start, last});
        return parts;
    }

    private Set<String> compared(int first, int last) {
        boolean isQuoted = sql.has(first, "quote_ident", "(");
        int start = isQuoted ? first + 2 : first;
        if (sql.has(start, "pg_catalog", ".")) start += 2;
        int column = sql.has(start + 1, ".") ? start + 2 : start;
        int operator = isQuoted ? column + 2 : column + 1;
        boolean isSpelledOut = sql.has(operator, "operator", "(", "pg_catalog", ".", "=", ")")
                || sql.has(operator, "operator", "(", "pg_catalog", ".", "~", "~", ")");
        if (!isSpelledOut && !sql.get(operator).is("=", "like", "in")) return ids.keySet();
        int value = isSpelledOut ? sql.after(operator + 1) : operator + 1;
        boolean isJoin = last == (sql.has(value + 1, ".") ? value + 3 : value + 1)
                && sql.get(last - 1).isName();
        if (isJoin && (isUnused(column) || isUnused(last - 1))) return Set.of();
        Optional<List<String>> values = constants(value, last);
        if (values.isEmpty()) return ids.keySet();
        if (isUnused(column) && !values.get().contains("0")) return Set.of();
        if (!namesTheTopic(column)) return ids.keySet();
        return ids.keySet().stream()
                .filter(topic ->
                        values.get().stream().anyMatch(text -> mayName(text, topic, requireNonNull(ids.get(topic)))))
                .collect(Collectors.toSet());
    }

    private boolean isUnused(int column) {
        return sql.get(column).isName() && UNUSED.contains(sql.get(column).value());
    }

    /// A column of `pg_class` counts only if that is joined to the columns, and a SELECT must read columns only once.
    private boolean namesTheTopic(int column) {
        Token name = sql.get(column);
        int uses = 0;
        boolean isJoined = !sql.has(column - 1, ".") && name.isName("relname");
        for (int at = from; at < end; at++) {
            if ((sql.get(at).isName("pg_attribute") || sql.get(at).isName("columns")) && !sql.has(at + 1, ".")) uses++;
            if (!sql.get(at).isName(sql.get(column - 2).value())
                    || !sql.has(at + 1, ".")
                    || !sql.get(at + 2).isName("oid")) continue;
            int before = sql.has(at - 2, "pg_catalog", ".") ? at - 2 : at;
            int after = at + 4;
            while (sql.has(after + 1, ".")) after += 2;
            isJoined |= (sql.get(before - 2).isName("attrelid") && sql.has(before - 1, "="))
                    || (sql.has(at + 3, "=") && sql.get(after).isName("attrelid"));
        }
        return uses == 1
                && (name.isName("table_name")
                        || name.isName("attrelid")
                        || (isJoined && (name.isName("relname") || name.isName("oid"))));
    }

    /// Empty unless the tokens are only constants, in lists, arrays and casts.
    private Optional<List<String>> constants(int first, int last) {
        List<String> values = new ArrayList<>();
        for (int at = first; at < last; at++) {
            Token token = sql.get(at);
            if (token.is("::")) at = TypeName.at(sql, at + 1).end() - 1;
            else if (token.isString() || token.kind() == Token.Kind.NUMBER) values.add(token.value());
            else if (token.kind() == Token.Kind.PARAMETER)
                arguments.get(SqlText.parameterNumber(token) - 1).text().ifPresent(values::add);
            else if (!token.is("(", ")", "[", "]", ",", "any", "array", "parse_ident", "to_regclass"))
                return Optional.empty();
        }
        // No topic has these characters in its name, so they separate the elements of an array.
        return Optional.of(values.stream()
                .flatMap(value -> Stream.of(value.split("[\\[\\]{}, ]", -1)))
                .toList());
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
