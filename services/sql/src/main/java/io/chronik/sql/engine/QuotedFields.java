package io.chronik.sql.engine;

import io.chronik.sql.message.SqlError;
import io.chronik.sql.syntax.Lexeme;
import io.chronik.sql.syntax.QueryRejected;
import io.chronik.sql.syntax.SqlNames;
import io.chronik.sql.syntax.StatementText;
import io.chronik.sql.syntax.SyntaxNode;
import io.chronik.sql.syntax.TableReferences;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Makes a quoted name mean the field that is spelled so. DuckDB ignores case even in quotes, so the fields `t` and `T`
/// are the columns `t` and `T_1`, and `"T"` has to become `"T_1"`. Where it could also mean something else, the query
/// is rejected.
final class QuotedFields {
    private static final Pattern SUFFIX = Pattern.compile("_\\d+$");

    /// One use of a topic.
    ///
    /// @param columns the name of each column, by that of its field
    record Table(String alias, Map<String, String> columns) {}

    private final StatementText text;
    private final List<SyntaxNode> nodes;
    private final Set<String> quotedNames = new TreeSet<>();

    /// The lower-case alias before each token that names a column, or an empty one, by the token's index.
    private final Map<Integer, String> qualifiers = new TreeMap<>();

    /// The indexes of all names in column references, which include tables and nested fields.
    private final Set<Integer> inReferences = new HashSet<>();

    private final Map<String, Integer> aliasCounts = new HashMap<>();

    /// @param schemaNames how many names of a column reference precede its table's
    QuotedFields(StatementText text, SyntaxNode statement, ToIntFunction<List<String>> schemaNames) {
        this.text = text;
        nodes = statement.all();
        for (SyntaxNode node : nodes) {
            if (node.expressionClass().isEmpty()) aliasCounts.merge(TableReferences.aliasOf(node), 1, Integer::sum);
        }
        for (SyntaxNode node : nodes) {
            List<String> path = node.texts("column_names");
            int first = text.indexOf(node).orElse(-1);
            if (!path.isEmpty() && text.hasPath(first, path))
                addReference(first, node.columnNames(), schemaNames.applyAsInt(node.columnNames()));
        }
        for (int at = 0; at < text.size(); at++) {
            if (isQuoted(at)) quotedNames.add(text.token(at).text());
            if (text.token(at).is("using", "exclude") && text.token(at + 1).is("(")) addList(at + 2);
            if (text.token(at).is("]") && text.token(at + 1).is(".")) inReferences.add(at + 2);
            if (text.token(at).is(".") && text.token(at + 1).is("*")) inReferences.add(at - 1);
        }
    }

    private void addReference(int first, List<String> names, int table) {
        for (int i = 0; i < names.size(); i++) inReferences.add(first + 2 * i);
        if (names.size() > 1 && aliasCounts.containsKey(names.get(table)))
            qualifiers.put(first + 2 * table + 2, names.get(table));
        else qualifiers.put(first, "");
    }

    /// The tree has no places for the names in such a list.
    private void addList(int first) {
        for (int at = first;
                text.token(at - 1).is("(", ",") && text.token(at + 1).is(",", ")");
                at += 2) addReference(at, List.of(text.token(at).text()), 0);
    }

    /// Whether a column, such as `T_1`, may hold a field that the statement quotes.
    boolean mayMean(String column) {
        return quotedNames.contains(SUFFIX.matcher(column).replaceFirst(""));
    }

    /// Whether a quoted column is known only in another spelling, so that unread records may have the right one.
    boolean lacksSpelling(List<Table> tables) {
        Set<String> known = new HashSet<>();
        tables.forEach(table -> known.addAll(table.columns.keySet()));
        Set<String> folded = known.stream().map(SqlNames::fold).collect(Collectors.toSet());
        nodes.forEach(node -> known.add(node.text("alias")));
        return qualifiers.keySet().stream()
                .filter(this::isQuoted)
                .map(at -> text.token(at).text())
                .anyMatch(name -> !known.contains(name) && folded.contains(SqlNames.fold(name)));
    }

    /// The statement with the names of the columns.
    String resolve(List<Table> tables) {
        Set<String> clashing = new HashSet<>();
        for (Table table : tables) {
            table.columns.forEach((field, column) -> {
                if (field.equals(column)) return;
                clashing.add(SqlNames.fold(field));
                if (quotedNames.contains(field) && (hasUnknownUse(field) || isHidden(field)))
                    throw ambiguous(field, tables);
            });
        }
        StringBuilder resolved = new StringBuilder();
        int copied = 0;
        for (var place : qualifiers.entrySet()) {
            Lexeme name = text.token(place.getKey());
            if (!isQuoted(place.getKey()) || !clashing.contains(SqlNames.fold(name.text()))) continue;
            resolved.append(text.text(), copied, name.start())
                    .append(SqlNames.quoted(columnOf(name.text(), candidates(place.getValue(), tables))));
            copied = name.end();
        }
        return resolved.append(text.text(), copied, text.text().length()).toString();
    }

    private List<Table> candidates(String qualifier, List<Table> tables) {
        List<Table> named =
                tables.stream().filter(table -> table.alias.equals(qualifier)).toList();
        // A subquery can have the columns of any topic.
        return !named.isEmpty() && named.size() == aliasCounts.getOrDefault(qualifier, 0) ? named : tables;
    }

    private static String columnOf(String name, List<Table> tables) {
        Set<String> columns = new HashSet<>();
        for (Table table : tables) {
            int spellings = spellings(name, table.columns.keySet()).size();
            if (spellings > 1 && !table.columns.containsKey(name)) throw ambiguous(name, tables);
            if (spellings > 0) columns.add(table.columns.getOrDefault(name, name));
        }
        if (columns.size() > 1) throw ambiguous(name, tables);
        return columns.stream().findFirst().orElse(name);
    }

    /// Whether the name is anywhere but in a column reference, a table's name or an alias.
    private boolean hasUnknownUse(String name) {
        long written = IntStream.range(0, text.size())
                .filter(at -> !inReferences.contains(at))
                .mapToObj(text::token)
                .filter(token ->
                        token.kind() != Lexeme.Kind.STRING && token.text().equals(name))
                .count();
        List<String> known = new ArrayList<>();
        for (SyntaxNode node : nodes) {
            if (node.expressionClass().isEmpty()) known.addAll(List.of(node.text("alias"), node.text("table_name")));
            node.list("select_list").forEach(item -> known.add(item.text("alias")));
        }
        return written != known.stream().filter(name::equals).count();
    }

    /// Whether a reference may reach another column that a SELECT has given the name of the field, or of its column.
    private boolean isHidden(String name) {
        List<SyntaxNode> references = nodes.stream()
                .filter(node -> node.columnNames().contains(SqlNames.fold(name)))
                .toList();
        for (SyntaxNode select : nodes) {
            List<SyntaxNode> items = select.list("select_list");
            if (items.stream().anyMatch(item -> item.text("alias").equals(name))) {
                // In these clauses, a column wins over an alias.
                var clauses = Stream.of("from_table", "where_clause", "cte_map").map(select::child);
                if (!areWithin(references, Stream.concat(items.stream(), clauses))) return true;
            }
            // DuckDB renames the second `t` of a subquery to `t_1`.
            if (mayRepeat(select, name) && !areWithin(references, Stream.of(select))) return true;
        }
        return false;
    }

    private boolean mayRepeat(SyntaxNode select, String name) {
        List<SyntaxNode> items = select.list("select_list");
        long stars = items.stream()
                .filter(item -> item.expressionClass().equals("STAR"))
                .count();
        long named = otherSpellings(select, name);
        if (stars > 0 && select.child("from_table").type().equals("JOIN"))
            named +=
                    nodes.stream().mapToLong(node -> otherSpellings(node, name)).sum();
        return named > 0 && named + stars > 1;
    }

    /// How many items of a SELECT have the name in another case.
    private static long otherSpellings(SyntaxNode select, String name) {
        List<String> names = select.list("select_list").stream()
                .map(item -> item.has("alias") || !item.has("column_names")
                        ? item.text("alias")
                        : item.texts("column_names").getLast())
                .filter(other -> !other.equals(name))
                .toList();
        return spellings(name, names).size();
    }

    private static boolean areWithin(List<SyntaxNode> references, Stream<SyntaxNode> parts) {
        return parts.flatMap(part -> part.all().stream())
                .collect(Collectors.toSet())
                .containsAll(references);
    }

    private static List<String> spellings(String name, Collection<String> names) {
        String folded = SqlNames.fold(name);
        return names.stream()
                .filter(other -> SqlNames.fold(other).equals(folded))
                .toList();
    }

    private boolean isQuoted(int at) {
        return text.token(at).kind() == Lexeme.Kind.QUOTED_NAME;
    }

    private static QueryRejected ambiguous(String name, List<Table> tables) {
        Set<String> choices = new TreeSet<>();
        for (Table table : tables) {
            for (String field : spellings(name, table.columns.keySet()))
                choices.add(table.columns.get(field) + " for the field " + field + " of " + table.alias);
        }
        return new QueryRejected(
                SqlError.Kind.INVALID,
                "the name " + SqlNames.quoted(name) + " is ambiguous here, because fields differ only in case; write "
                        + String.join(", or ", choices) + ", and give aliases other names");
    }
}
