package io.chronik.sql.prune;

import io.chronik.sql.syntax.SqlNames;
import io.chronik.sql.syntax.SyntaxNode;
import io.chronik.sql.syntax.TableReferences;
import io.chronik.sql.table.ScanBounds;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Follows conditions from WHERE and ON through joins, subqueries and CTEs down to the uses of topics. The conditions
/// stay in the query, so bounds that are too wide only cost time. Whatever is not understood sets no bounds.
public final class Pruning {
    /// CTEs that refer to each other twice would take exponential time.
    private static final int MAX_STEPS = 20_000;
    private static final Set<String> ROW_KEEPING_MODIFIERS = Set.of("ORDER_MODIFIER", "DISTINCT_MODIFIER");
    /// These functions can make several columns of one item of a select list.
    private static final Set<String> EXPANDING_FUNCTIONS = Set.of("unnest", "unlist");

    /// What pruning needs to know beyond the statement.
    public interface Facts {
        /// The columns that a table name has in this query, in order. Empty if it is not a topic.
        Optional<List<String>> columnsOf(SyntaxNode table);

        /// Whether a topic of the query has a column or a nested field of this lower-case name.
        boolean mayHaveField(String name);

        /// A literal for the value of a parameter.
        Optional<String> parameter(String identifier);

        /// Computes [Constant#valueSql] for each, in the query's transaction. Those that fail are left out.
        Map<Constant, BigDecimal> evaluate(List<Constant> constants);
    }

    private final TableReferences references;
    private final Facts facts;
    private final ConstantPrinter printer;
    private final Map<Constant, BigDecimal> values;
    private final Set<Constant> missing = new LinkedHashSet<>();
    private final Map<SyntaxNode, List<ColumnLineage.Scan>> scans = new HashMap<>();
    private int steps;

    private Pruning(SyntaxNode statement, TableReferences references, Facts facts, Map<Constant, BigDecimal> values) {
        this.references = references;
        this.facts = facts;
        this.values = values;
        printer = new ConstantPrinter(facts::parameter, name -> facts.mayHaveField(name) || statement.defines(name));
        visit(statement);
    }

    /// The bounds for each table name that is a topic. One that is missing needs all records.
    public static Map<SyntaxNode, ScanBounds> boundsOf(SyntaxNode statement, TableReferences references, Facts facts) {
        // The first pass finds the constants, so that one query can compute them all.
        Pruning pruning = new Pruning(statement, references, facts, Map.of());
        if (!pruning.missing.isEmpty())
            pruning = new Pruning(statement, references, facts, facts.evaluate(List.copyOf(pruning.missing)));
        if (pruning.steps > MAX_STEPS) return new HashMap<>();
        Map<SyntaxNode, ScanBounds> bounds = new HashMap<>();
        pruning.scans.forEach((table, all) -> bounds.put(
                table, BoundsAlgebra.any(all.stream().map(scan -> scan.bounds).toList())));
        return bounds;
    }

    /// Every table name must be reached through here or [#from], so that each of its evaluations has a scan.
    private void visit(SyntaxNode node) {
        if (node.isQuery()) query(node);
        else if (node.type().equals("BASE_TABLE")) from(node);
        else node.parts().forEach(this::visit);
    }

    private void visitExcept(SyntaxNode node, List<SyntaxNode> done) {
        node.parts().stream().filter(part -> !done.contains(part)).forEach(this::visit);
    }

    private ColumnLineage query(SyntaxNode query) {
        if (++steps > MAX_STEPS) return ColumnLineage.UNKNOWN;
        ColumnLineage lineage = ColumnLineage.UNKNOWN;
        if (query.type().equals("SELECT_NODE")) {
            lineage = select(query);
        } else if (query.text("setop_type").equals("UNION") && query.isSet("setop_all")) {
            lineage = query.list("children").stream()
                    .map(this::query)
                    .reduce(ColumnLineage::followedBy)
                    .orElse(lineage);
            visitExcept(query, query.list("children"));
        } else {
            visitExcept(query, List.of());
        }
        boolean keepsRows = query.list("modifiers").stream()
                .allMatch(each -> ROW_KEEPING_MODIFIERS.contains(each.type()) && !each.has("distinct_on_targets"));
        return keepsRows ? lineage : ColumnLineage.UNKNOWN;
    }

    private ColumnLineage select(SyntaxNode select) {
        FromScope scope = from(select.child("from_table"));
        visitExcept(select, List.of(select.child("from_table")));
        // USING SAMPLE comes before WHERE.
        if (select.has("sample")) return ColumnLineage.UNKNOWN;
        narrow(scope, scope, select.child("where_clause"));
        boolean combinesRows = Stream.of("group_expressions", "group_sets", "having", "qualify")
                        .anyMatch(select::has)
                || !select.text("aggregate_handling").equals("STANDARD_HANDLING")
                || select.withoutSubqueries().stream()
                        .anyMatch(node -> node.expressionClass().equals("WINDOW"));
        return combinesRows ? ColumnLineage.UNKNOWN : project(select.list("select_list"), scope);
    }

    private static ColumnLineage project(List<SyntaxNode> items, FromScope scope) {
        List<ColumnLineage.Column> columns = new ArrayList<>();
        for (SyntaxNode item : items) {
            ColumnLineage part = project(item, scope);
            columns.addAll(part.columns());
            if (!part.isComplete()) return ColumnLineage.of(columns, false);
        }
        return ColumnLineage.of(columns, true);
    }

    private static ColumnLineage project(SyntaxNode item, FromScope scope) {
        if (item.expressionClass().equals("STAR")) {
            boolean isPlain =
                    !item.isSet("columns") && item.parts().isEmpty() && !item.has("exclude_list") && !item.has("alias");
            return isPlain ? scope.star(SqlNames.fold(item.text("relation_name"))) : ColumnLineage.UNKNOWN;
        }
        boolean expands = item.withoutSubqueries().stream()
                .anyMatch(node ->
                        node.expressionClass().equals("STAR") || EXPANDING_FUNCTIONS.contains(node.functionName()));
        if (expands || (!item.has("alias") && item.columnNames().isEmpty())) return ColumnLineage.UNKNOWN;
        String name = item.has("alias")
                ? SqlNames.fold(item.text("alias"))
                : item.columnNames().getLast();
        return new ColumnLineage(List.of(new ColumnLineage.Column(name, scope.originsOf(item))), true);
    }

    private FromScope from(SyntaxNode table) {
        FromScope scope = switch (table.type()) {
            case "BASE_TABLE" -> named(table, table(table));
            case "SUBQUERY" -> named(table, query(table.child("subquery").child("node")));
            case "JOIN" -> join(table);
            default -> {
                visitExcept(table, List.of());
                yield FromScope.UNKNOWN;
            }
        };
        return table.has("sample") ? FromScope.UNKNOWN : scope;
    }

    private static FromScope named(SyntaxNode table, ColumnLineage lineage) {
        return FromScope.of(TableReferences.aliasOf(table), lineage.renamed(table.texts("column_name_alias")));
    }

    private ColumnLineage table(SyntaxNode table) {
        Optional<SyntaxNode> cte = references.definitionOf(table);
        if (cte.isPresent())
            return query(cte.get().child("query_node")).renamed(cte.get().texts("aliases"));
        Optional<List<String>> columns = facts.columnsOf(table);
        if (columns.isEmpty() || ++steps > MAX_STEPS) return ColumnLineage.UNKNOWN;
        ColumnLineage.Scan scan = new ColumnLineage.Scan();
        scans.computeIfAbsent(table, _ -> new ArrayList<>()).add(scan);
        return ColumnLineage.ofTopic(scan, columns.get());
    }

    private FromScope join(SyntaxNode join) {
        FromScope left = from(join.child("left"));
        FromScope right = from(join.child("right"));
        visitExcept(join, List.of(join.child("left"), join.child("right")));
        String form = join.text("ref_type");
        String kind = join.text("join_type");
        boolean merges = form.equals("NATURAL") || join.has("using_columns");
        if (join.has("alias")) return FromScope.UNKNOWN;
        // Which row of the right side is the nearest depends on the others.
        if (form.equals("ASOF") && Set.of("INNER", "LEFT").contains(kind)) return left.and(FromScope.UNKNOWN, merges);
        if (!Set.of("REGULAR", "CROSS", "NATURAL").contains(form)) return FromScope.UNKNOWN;
        FromScope both = left.and(right, merges);
        // ON does not remove rows of a side that the join preserves.
        if (Set.of("INNER", "SEMI", "RIGHT").contains(kind)) narrow(left, both, join.child("condition"));
        if (Set.of("INNER", "SEMI", "LEFT", "ANTI").contains(kind)) narrow(right, both, join.child("condition"));
        return switch (kind) {
            case "INNER", "LEFT", "RIGHT", "FULL" -> both;
            case "SEMI", "ANTI" -> left;
            default -> FromScope.UNKNOWN;
        };
    }

    private void narrow(FromScope side, FromScope visible, SyntaxNode condition) {
        if (condition.type().isEmpty()) return;
        side.relations().stream()
                .flatMap(relation -> relation.lineage().columns().stream())
                .flatMap(column -> column.origins().stream())
                .map(ColumnLineage.Origin::scan)
                .distinct()
                .forEach(scan -> scan.bounds = BoundsAlgebra.every(List.of(
                        scan.bounds, new ConditionBounds(visible, scan, this::valueOf).bounds(condition, true))));
    }

    private Optional<BigDecimal> valueOf(SyntaxNode expression, Constant.Unit unit) {
        return printer.print(expression).flatMap(sql -> {
            if (unit == Constant.Unit.NUMBER && sql.matches("-?\\d+")) return Constant.parse(sql);
            Constant constant = new Constant(sql, unit);
            if (!values.containsKey(constant)) missing.add(constant);
            return Optional.ofNullable(values.get(constant));
        });
    }
}
