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
import java.util.function.Function;
import java.util.function.Predicate;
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
    private static final Set<String> STRUCT_BUILDERS = Set.of("struct_pack", "struct_insert", "struct_update");

    /// One use of a topic.
    ///
    /// @param columns the name of each column, by that of its field
    record Table(String alias, List<String> path, Map<String, String> columns) {
        String columnOf(String field) {
            return columns.getOrDefault(field, field);
        }
    }

    private final StatementText text;
    private final List<SyntaxNode> nodes;
    private final Set<String> quotedNames = new TreeSet<>();

    /// The lower-case alias before each token that names a column, or an empty one, by the token's index.
    private final Map<Integer, String> qualifiers = new TreeMap<>();

    /// The indexes of all names in column references, which include tables and nested fields.
    private final Set<Integer> inReferences = new HashSet<>();

    private final Map<String, Integer> aliasCounts = new HashMap<>();

    /// The aliases that also name columns, such as `r(a, b)`.
    private final Set<String> renamingAliases = new HashSet<>();

    private final ToIntFunction<List<String>> schemaNames;

    /// Each alias of a table or a column, each table's name, and each `table` of `table.*`.
    private final List<String> labels = new ArrayList<>();

    /// Whether columns may become the members of a struct, as in `SELECT r FROM topic r`.
    private boolean packsColumns;

    /// @param schemaNames how many names of a column reference precede its table's
    QuotedFields(StatementText text, SyntaxNode statement, ToIntFunction<List<String>> schemaNames) {
        this.text = text;
        this.schemaNames = schemaNames;
        nodes = statement.all();
        visit(statement, List.of());
        for (int at = 0; at < text.size(); at++) {
            if (isQuoted(at)) quotedNames.add(text.token(at).text());
            if (text.token(at).is("using", "exclude") && text.token(at + 1).is("(")) addList(at + 2);
            if (text.token(at).is("]") && text.token(at + 1).is(".")) inReferences.add(at + 2);
        }
    }

    /// @param outer the lower-case aliases of the tables that are in scope
    private void visit(SyntaxNode node, List<String> outer) {
        node.ctes().forEach(cte -> visit(cte, outer));
        List<String> scope = new ArrayList<>(outer);
        if (node.expressionClass().isEmpty()) {
            aliasCounts.merge(TableReferences.aliasOf(node), 1, Integer::sum);
            if (node.has("column_name_alias")) renamingAliases.add(TableReferences.aliasOf(node));
            labels.addAll(List.of(node.text("alias"), node.text("table_name")));
            scope.remove(TableReferences.aliasOf(node));
        }
        for (SyntaxNode table : node.child("from_table").withoutSubqueries()) {
            String alias = TableReferences.aliasOf(table);
            if (table.expressionClass().isEmpty() && !alias.isEmpty()) scope.add(alias);
        }
        node.list("select_list").forEach(item -> labels.add(item.text("alias")));
        if (scope.contains(SqlNames.fold(node.text("relation_name")))) labels.add(node.text("relation_name"));
        packsColumns |= packs(node, scope);
        List<String> path = node.texts("column_names");
        int first = text.indexOf(node).orElse(-1);
        if (!path.isEmpty() && text.hasPath(first, path)) addReference(first, node.columnNames(), scope);
        for (SyntaxNode part : node.parts()) visit(part, scope);
    }

    private static boolean packs(SyntaxNode node, List<String> scope) {
        if (node.isSet("columns") || STRUCT_BUILDERS.contains(node.functionName())) return true;
        // In `r.first()`, the row looks like the function's schema.
        List<String> names = node.has("function_name") && node.path().size() == 2
                ? List.of(SqlNames.fold(node.path().getFirst()))
                : node.columnNames();
        return names.size() == 1 && isTable(names.getFirst(), scope);
    }

    private void addReference(int first, List<String> names, List<String> scope) {
        for (int i = 0; i < names.size(); i++) inReferences.add(first + 2 * i);
        int table = schemaNames.applyAsInt(names);
        if (names.size() > 1 && isTable(names.get(table), scope))
            qualifiers.put(first + 2 * table + 2, names.get(table));
        else qualifiers.put(first, "");
    }

    /// DuckDB makes up an alias for a subquery that has none.
    private static boolean isTable(String name, List<String> scope) {
        return scope.contains(name) || name.startsWith("unnamed_subquery");
    }

    /// The tree has no places for the names in such a list.
    private void addList(int first) {
        for (int at = first;
                text.token(at - 1).is("(", ",") && text.token(at + 1).is(",", ")");
                at += 2) addReference(at, List.of(text.token(at).text()), List.of());
    }

    /// Whether a column, such as `T_1`, may hold a field that the statement quotes.
    boolean mayMean(String column) {
        return quotedNames.contains(SUFFIX.matcher(column).replaceFirst(""));
    }

    /// Whether a quoted column is known only in another spelling, so that unread records may have the right one.
    boolean lacksSpelling(List<Table> tables) {
        Set<String> aliases = nodes.stream()
                .filter(node ->
                        node.has("alias") && node.all().stream().noneMatch(part -> part.mentions(node.text("alias"))))
                .map(node -> node.text("alias"))
                .collect(Collectors.toSet());
        for (int at = 0; at < text.size(); at++) {
            String name = text.token(at).text();
            boolean mayBeField = (isQuoted(at) && qualifiers.containsKey(at)) || mayBePackedColumn(at);
            if (!mayBeField || aliases.contains(name)) continue;
            for (Table table : candidates(qualifiers.getOrDefault(at, ""), tables)) {
                if (!table.columns.containsKey(name)
                        && !spellings(name, table.columns.keySet()).isEmpty()) return true;
            }
        }
        return false;
    }

    /// The statement with the names of the columns.
    String resolve(List<Table> tables) {
        Set<String> clashing = new HashSet<>();
        for (Table table : tables) {
            table.columns.forEach((field, column) -> {
                if (field.equals(column)) return;
                clashing.add(SqlNames.fold(field));
                if (mayMiss(field, column, tables)) throw ambiguous(field, tables);
            });
        }
        Map<Integer, String> columns = new HashMap<>();
        StringBuilder resolved = new StringBuilder();
        int copied = 0;
        for (var place : qualifiers.entrySet()) {
            Lexeme name = text.token(place.getKey());
            if (!isQuoted(place.getKey()) || !clashing.contains(SqlNames.fold(name.text()))) continue;
            String column = columnOf(name.text(), candidates(place.getValue(), tables));
            columns.put(place.getKey(), column);
            resolved.append(text.text(), copied, name.start()).append(SqlNames.quoted(column));
            copied = name.end();
        }
        rejectRepeatedNames(tables, columns);
        return resolved.append(text.text(), copied, text.text().length()).toString();
    }

    /// Whether the name of a field whose column has a suffix is in a place where replacing it is not enough.
    private boolean mayMiss(String field, String column, List<Table> tables) {
        for (int at = 0; at < text.size(); at++) {
            if (text.token(at).text().equals(field) && (mayBePackedColumn(at) || mayBeStruct(at, tables))) return true;
        }
        if (!quotedNames.contains(field))
            return !spellings(field, quotedNames).isEmpty() && isHidden(field, field::equals);
        Predicate<String> isTaken =
                name -> name.equals(field) || SqlNames.fold(name).equals(SqlNames.fold(column));
        return hasUnknownUse(isTaken) || isHidden(field, isTaken);
    }

    /// Whether this may be a packed column, as in `x."T"`, `x['T']` or `struct_extract(x, 'T')`, where only the type of
    /// `x` tells.
    private boolean mayBePackedColumn(int at) {
        if (!packsColumns || qualifiers.containsKey(at)) return false;
        return isQuoted(at)
                ? text.token(at - 1).is(".")
                : text.token(at).kind() == Lexeme.Kind.STRING
                        && text.token(at - 1).is("[", ",");
    }

    /// If the table `t` has no column `x`, DuckDB looks for `"T".x` in the column `t`.
    private boolean mayBeStruct(int at, List<Table> tables) {
        String alias = qualifiers.getOrDefault(at + 2, "");
        if (!isQuoted(at) || alias.isEmpty()) return false;
        return !isTopic(alias, tables)
                || candidates(alias, tables).stream()
                        .anyMatch(table -> spellings(text.token(at + 2).text(), table.columns.values())
                                .isEmpty());
    }

    /// @param columns the new names, by the index of their token
    private void rejectRepeatedNames(List<Table> tables, Map<Integer, String> columns) {
        if (quotedNames.isEmpty()) return;
        Map<String, Long> spellingCounts = Stream.concat(
                        IntStream.range(0, text.size())
                                .mapToObj(at -> text.token(at).text()),
                        tables.stream().flatMap(table -> table.columns.keySet().stream()))
                .distinct()
                .collect(Collectors.groupingBy(SqlNames::fold, Collectors.counting()));
        Function<SyntaxNode, String> nameOfItem = item -> item.has("alias") || !item.has("column_names")
                ? item.text("alias")
                : columns.getOrDefault(
                        lastToken(item), item.texts("column_names").getLast());
        Map<String, String> fieldsByColumn = new HashMap<>();
        tables.forEach(table -> table.columns.forEach((field, column) -> fieldsByColumn.put(column, field)));
        for (String name : quotedNames) {
            String field = fieldsByColumn.getOrDefault(name, name);
            if (spellingCounts.getOrDefault(SqlNames.fold(field), 0L) < 2) continue;
            List<SyntaxNode> uses = nodes.stream()
                    .filter(node ->
                            node.mentions(name) && !isTopic(qualifiers.getOrDefault(lastToken(node), ""), tables))
                    .toList();
            if (new RepeatedName(field, nodes.getFirst(), tables, nameOfItem).misleads(uses))
                throw ambiguous(field, tables);
        }
    }

    /// The last token of a column reference; otherwise -1.
    private int lastToken(SyntaxNode node) {
        int first = text.indexOf(node).orElse(-1);
        return first < 0 || !node.has("column_names")
                ? -1
                : first + 2 * (node.columnNames().size() - 1);
    }

    /// Whether only topics have the alias, with their own names for the columns.
    private boolean isTopic(String alias, List<Table> tables) {
        long count = tables.stream().filter(table -> table.alias.equals(alias)).count();
        return count > 0 && count == aliasCounts.getOrDefault(alias, 0) && !renamingAliases.contains(alias);
    }

    /// A subquery or a struct can have the columns of any topic.
    private List<Table> candidates(String qualifier, List<Table> tables) {
        return isTopic(qualifier, tables) && !packsColumns
                ? tables.stream().filter(table -> table.alias.equals(qualifier)).toList()
                : tables;
    }

    private static String columnOf(String name, List<Table> tables) {
        Set<String> columns = new HashSet<>();
        for (Table table : tables) {
            int spellings = spellings(name, table.columns.keySet()).size();
            if (spellings > 1 && !table.columns.containsKey(name)) throw ambiguous(name, tables);
            if (spellings > 0) columns.add(table.columnOf(name));
        }
        if (columns.size() > 1) throw ambiguous(name, tables);
        String column = columns.stream().findFirst().orElse(name);
        // Another topic can have a field `t_1`.
        if (!column.equals(name)
                && tables.stream()
                        .anyMatch(table ->
                                !spellings(column, table.columns.keySet()).isEmpty())) throw ambiguous(name, tables);
        return column;
    }

    /// Whether such a name is anywhere but in a column reference, a table's name or an alias.
    private boolean hasUnknownUse(Predicate<String> isName) {
        long written = IntStream.range(0, text.size())
                .filter(at -> !inReferences.contains(at))
                .mapToObj(text::token)
                .filter(token -> token.kind() != Lexeme.Kind.STRING && isName.test(token.text()))
                .count();
        return written != labels.stream().filter(isName).count();
    }

    /// Whether a reference may reach another column that a SELECT has given the name of the field, or of its column.
    private boolean isHidden(String name, Predicate<String> isAlias) {
        List<SyntaxNode> references = nodes.stream()
                .filter(node -> node.columnNames().contains(SqlNames.fold(name)))
                .toList();
        for (SyntaxNode select : nodes) {
            List<SyntaxNode> items = select.list("select_list");
            if (items.stream().anyMatch(item -> isAlias.test(item.text("alias")))) {
                // In these clauses, a column wins over an alias.
                var clauses = Stream.of("from_table", "where_clause", "cte_map").map(select::child);
                if (!areWithin(references, Stream.concat(items.stream(), clauses))) return true;
            }
        }
        return false;
    }

    private static boolean areWithin(List<SyntaxNode> references, Stream<SyntaxNode> parts) {
        return parts.flatMap(part -> part.all().stream())
                .collect(Collectors.toSet())
                .containsAll(references);
    }

    static List<String> spellings(String name, Collection<String> names) {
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
                "the name " + SqlNames.quoted(name) + " is ambiguous here, because names differ only in case; "
                        + (choices.size() < 2
                                ? ""
                                : "in the SELECT that reads the topic, write " + String.join(", or ", choices)
                                        + ", and ")
                        + "use aliases that differ from these names in more than case");
    }
}
