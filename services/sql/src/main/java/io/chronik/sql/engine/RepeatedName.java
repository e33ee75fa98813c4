package io.chronik.sql.engine;

import io.chronik.sql.syntax.SqlNames;
import io.chronik.sql.syntax.SyntaxNode;
import io.chronik.sql.syntax.TableReferences;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds where a quoted name may read the wrong one of several columns that have it in any case. Of a subquery's `t`
/// and `T`, DuckDB gives the name to the first and calls the second `T_1`, which in turn displaces a column `T_1`.
final class RepeatedName {
    private final String name;
    private final SyntaxNode statement;
    private final TableReferences references;
    private final List<QuotedFields.Table> tables;
    private final Function<SyntaxNode, String> nameOfItem;
    private final boolean hasSuffix;

    /// Assumed where the names depend on types, as for `unnest`. Empty if the topics have only one spelling.
    private final List<String> worstCase;

    private final Map<SyntaxNode, List<String>> found = new HashMap<>();

    /// @param nameOfItem the name of the column that an item of a SELECT makes
    RepeatedName(
            String name,
            SyntaxNode statement,
            List<QuotedFields.Table> tables,
            Function<SyntaxNode, String> nameOfItem) {
        this.name = name;
        this.statement = statement;
        this.tables = tables;
        this.nameOfItem = nameOfItem;
        references = new TableReferences(statement);
        hasSuffix = tables.stream().anyMatch(table -> !table.columnOf(name).equals(name));
        List<String> columns = tables.stream()
                .flatMap(table -> spellings(table.columns().values()).stream())
                .distinct()
                .sorted(Comparator.comparing(name::equals))
                .toList();
        worstCase = hasSuffix || columns.size() > 1 ? columns : List.of();
    }

    /// @param uses the nodes that have the name
    boolean misleads(List<SyntaxNode> uses) {
        return statement.all().stream()
                .anyMatch(node -> (node.isQuery() && readsOwnColumn(node))
                        || derivedTables(node)
                                .anyMatch(table -> displaces(table) && !new HashSet<>(table.all()).containsAll(uses)));
    }

    private static Stream<SyntaxNode> derivedTables(SyntaxNode node) {
        boolean isDerived = node.expressionClass().isEmpty()
                && (node.has("alias") || Set.of("SUBQUERY", "PIVOT").contains(node.type()));
        if (isDerived) return Stream.of(node);
        Stream<SyntaxNode> ctes = node.ctes().stream().map(cte -> cte.child("value"));
        return node.type().equals("RECURSIVE_CTE_NODE") ? Stream.concat(ctes, Stream.of(node.child("left"))) : ctes;
    }

    private boolean displaces(SyntaxNode table) {
        return hasSuffix ? columnsOf(table).size() > 1 : columnsOf(table).indexOf(name) > 0;
    }

    /// ORDER BY prefers the query's own columns, and other clauses fall back on them.
    private boolean readsOwnColumn(SyntaxNode query) {
        List<String> aliases = spellings(query.list("select_list").stream()
                .map(item -> item.text("alias"))
                .toList());
        if (hasSuffix
                || Set.copyOf(aliases.isEmpty() ? columnsOf(query) : aliases).size() < 2) return false;
        return (columnsOf(query.child("from_table")).isEmpty() ? List.of(query) : query.list("modifiers"))
                .stream()
                        .flatMap(clause -> clause.withoutSubqueries().stream())
                        .anyMatch(node -> node.texts("column_names").equals(List.of(name)));
    }

    /// The spellings that the columns of a query or a table may have: that of the first, then each later one once.
    private List<String> columnsOf(SyntaxNode node) {
        List<String> known = found.get(node);
        if (known != null) return known;
        List<String> all = new ArrayList<>();
        if (!worstCase.isEmpty()) {
            all.addAll(spellings(node.texts("column_name_alias")));
            all.addAll(spellings(node.texts("aliases")));
        }
        switch (node.type()) {
            case "SELECT_NODE" ->
                node.list("select_list").forEach(item -> all.addAll(ofItem(item, node.child("from_table"))));
            case "BASE_TABLE" ->
                all.addAll(references.definitionOf(node).map(this::columnsOf).orElseGet(() -> ofTopic(node)));
            case "JOIN" -> {
                all.addAll(columnsOf(node.child("left")));
                if (hasSuffix || spellings(node.texts("using_columns")).isEmpty())
                    all.addAll(columnsOf(node.child("right")));
            }
            case "PIVOT" -> {
                all.addAll(columnsOf(node.child("source")));
                all.addAll(worstCase);
            }
            // A subquery, a CTE or a set operation has the names of its first query.
            default ->
                node.parts().stream()
                        .map(this::columnsOf)
                        .filter(columns -> !columns.isEmpty())
                        .findFirst()
                        .ifPresent(all::addAll);
        }
        List<String> columns = Stream.concat(
                        all.stream().limit(1), all.stream().skip(1).distinct())
                .toList();
        found.put(node, columns);
        return columns;
    }

    private List<String> ofTopic(SyntaxNode use) {
        return tables.stream()
                .filter(table -> table.path().equals(use.path()))
                .findFirst()
                .map(table -> spellings(table.columns().values()))
                .orElse(worstCase);
    }

    private List<String> ofItem(SyntaxNode item, SyntaxNode from) {
        List<String> all = new ArrayList<>(spellings(List.of(nameOfItem.apply(item))));
        if (item.expressionClass().equals("POSITIONAL_REFERENCE")) all.addAll(worstCase);
        for (SyntaxNode part : item.withoutSubqueries()) {
            if (Set.of("unnest", "unlist").contains(part.functionName())) {
                // With an option such as `recursive`, it can flatten several structs.
                part.arguments().forEach(_ -> all.addAll(worstCase));
            }
            if (!part.expressionClass().equals("STAR")) continue;
            if (item.has("alias") || !part.list("rename_list").isEmpty()) all.addAll(worstCase);
            if (!hasSuffix && !spellings(part.texts("exclude_list")).isEmpty()) continue;
            String alias = SqlNames.fold(part.text("relation_name"));
            all.addAll(from.withoutSubqueries().stream()
                    .filter(table ->
                            alias.isEmpty() || TableReferences.aliasOf(table).equals(alias))
                    .findFirst()
                    .map(this::columnsOf)
                    .orElse(worstCase));
        }
        return all;
    }

    private List<String> spellings(Collection<String> names) {
        return QuotedFields.spellings(name, names);
    }
}
