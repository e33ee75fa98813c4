package io.chronik.sql.syntax;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Tells for each table name in a statement whether it means a CTE or something outside of the statement.
public final class TableReferences {
    /// One place that names something outside of the statement.
    ///
    /// @param query the SELECT in whose FROM clause it is
    public record Use(SyntaxNode table, SyntaxNode query) {
        /// The alias in lower case.
        public String alias() {
            return aliasOf(table);
        }
    }

    /// The CTEs that are visible at some place, from the innermost outwards.
    private record Scope(
            String name,
            SyntaxNode definition,
            boolean isRecursion,
            @Nullable Scope outer) {}

    private final List<Use> uses = new ArrayList<>();
    private final Map<SyntaxNode, SyntaxNode> definitions = new HashMap<>();
    private final Set<String> mentioned = new HashSet<>();
    private final Set<String> possibleRows = new HashSet<>();

    public TableReferences(SyntaxNode statement) {
        visit(statement, statement, null);
        for (SyntaxNode node : statement.all()) {
            List<String> names = node.columnNames();
            mentioned.addAll(names);
            if (!names.isEmpty()) possibleRows.add(names.getLast());
            node.texts("using_columns").forEach(name -> mentioned.add(SqlNames.fold(name)));
            // In `country.upper()`, the column looks like the function's schema.
            if (node.has("function_name") && node.path().size() > 1) {
                List<String> owner = node.path().stream()
                        .limit(node.path().size() - 1)
                        .map(SqlNames::fold)
                        .toList();
                mentioned.addAll(owner);
                possibleRows.add(owner.getLast());
            }
        }
    }

    private void visit(SyntaxNode node, SyntaxNode outerQuery, @Nullable Scope outer) {
        SyntaxNode query = node.isQuery() ? node : outerQuery;
        Scope scope = outer;
        for (SyntaxNode cte : node.ctes()) {
            visit(cte.child("value"), query, scope);
            scope = new Scope(SqlNames.fold(cte.text("key")), cte.child("value"), false, scope);
        }
        if (node.type().equals("BASE_TABLE")) resolve(node, query, scope);
        for (SyntaxNode part : node.parts()) {
            boolean isRecursion = node.type().equals("RECURSIVE_CTE_NODE") && part.equals(node.child("right"));
            visit(
                    part,
                    query,
                    isRecursion ? new Scope(SqlNames.fold(node.text("cte_name")), node, true, scope) : scope);
        }
    }

    private void resolve(SyntaxNode table, SyntaxNode query, @Nullable Scope innermost) {
        List<String> path = table.path().stream().map(SqlNames::fold).toList();
        for (Scope scope = innermost; scope != null; scope = scope.outer()) {
            if (path.equals(List.of(scope.name()))
                    || (scope.isRecursion() && path.equals(List.of("recurring", scope.name())))) {
                if (!scope.isRecursion()) definitions.put(table, scope.definition());
                return;
            }
        }
        uses.add(new Use(table, query));
    }

    /// The name by which columns refer to a part of a FROM clause, in lower case.
    public static String aliasOf(SyntaxNode table) {
        return SqlNames.fold(table.has("alias") ? table.text("alias") : table.text("table_name"));
    }

    public List<Use> uses() {
        return uses;
    }

    /// The CTE that a table name means. Empty for a recursive CTE's reference to itself.
    public Optional<SyntaxNode> definitionOf(SyntaxNode table) {
        return Optional.ofNullable(definitions.get(table));
    }

    /// The lower-case names in all column references.
    public Set<String> mentionedNames() {
        return mentioned;
    }

    /// The lower-case names of all columns that the statement may need of a table, and some others. Empty if it may
    /// need columns without naming them.
    public Optional<Set<String>> columnsOf(Use use) {
        if (use.table().has("column_name_alias") || possibleRows.contains(use.alias())) return Optional.empty();
        for (SyntaxNode node : use.query().withoutSubqueries()) {
            if (isOrderByAll(node, use.query())) continue;
            if (Set.of("STAR", "POSITIONAL_REFERENCE").contains(node.expressionClass())
                    || node.type().equals("PIVOT")
                    || node.text("ref_type").equals("NATURAL")) return Optional.empty();
        }
        return Optional.of(mentioned);
    }

    /// DuckDB parses the `ALL` as `COLUMNS(*)`, but there it means the columns of the result.
    private static boolean isOrderByAll(SyntaxNode node, SyntaxNode query) {
        return node.expressionClass().equals("STAR")
                && node.isSet("columns")
                && node.parts().isEmpty()
                && Stream.of("exclude_list", "qualified_exclude_list", "relation_name")
                        .noneMatch(node::has)
                && query.list("modifiers").stream()
                        .map(modifier -> modifier.list("orders"))
                        .anyMatch(orders -> orders.size() == 1
                                && orders.getFirst().child("expression").equals(node));
    }
}
