package io.chronik.sql.syntax;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds how a statement uses its columns and rows.
public final class ColumnUses {
    private static final Set<String> RAW_COLUMNS = Set.of("_value", "_key");
    private static final Pattern READS_JSON = Pattern.compile(
            "->>|(from_json|json_(extract|exists|value|type|keys|array_length|structure|transform|contains|each|tree))\\w*");

    /// These functions return one of their arguments, whatever its type.
    private static final Set<String> KEEPS_TYPE = Set.of(
            "min",
            "max",
            "first",
            "last",
            "any_value",
            "arg_min",
            "arg_max",
            "min_by",
            "max_by",
            "list",
            "array_agg",
            "count",
            "epoch_ns",
            "typeof");

    private ColumnUses() {}

    /// Whether the statement may have its result before it has read all rows.
    public static boolean mayStopEarly(SyntaxNode statement) {
        return statement.all().stream().anyMatch(node -> {
            List<String> modifiers =
                    node.list("modifiers").stream().map(SyntaxNode::type).toList();
            return node.text("subquery_type").equals("EXISTS")
                    || (modifiers.contains("LIMIT_MODIFIER") && !modifiers.contains("ORDER_MODIFIER"));
        });
    }

    /// The references to `_value` and `_key` that a function or an arrow reads as JSON.
    public static List<SyntaxNode> readAsJson(SyntaxNode statement) {
        return jsonArguments(statement).stream()
                .filter(column -> isNamed(column, RAW_COLUMNS))
                .toList();
    }

    /// Casts, subscripts and dots parse it too, depending on types that are unknown here.
    public static boolean mayParseJson(SyntaxNode statement) {
        return !jsonArguments(statement).isEmpty()
                || statement.all().stream()
                        .anyMatch(node -> node.functionName().contains("json")
                                || node.expressionClass().equals("CAST")
                                || node.type().endsWith("_EXTRACT")
                                || node.columnNames().size() > 1);
    }

    /// The expressions that a JSON function or operator parses.
    private static List<SyntaxNode> jsonArguments(SyntaxNode statement) {
        return statement.all().stream()
                .flatMap(node -> node.expressionClass().equals("LAMBDA")
                        ? Stream.of(node.child("lhs"))
                                .filter(_ -> node.text("syntax_type").equals("SINGLE_ARROW"))
                        : READS_JSON.matcher(node.functionName()).matches()
                                ? node.arguments().stream().limit(1)
                                : Stream.of())
                .toList();
    }

    /// The references to columns of these lower-case names that are compared, or that a function computes with.
    public static List<SyntaxNode> operands(SyntaxNode statement, Set<String> names) {
        return statement.all().stream()
                .flatMap(node -> switch (node.expressionClass()) {
                    case "COMPARISON", "BETWEEN", "OPERATOR" -> node.parts().stream();
                    case "FUNCTION" ->
                        KEEPS_TYPE.contains(node.functionName()) ? Stream.<SyntaxNode>of() : node.arguments().stream();
                    default -> Stream.<SyntaxNode>of();
                })
                .filter(column -> isNamed(column, names))
                .toList();
    }

    private static boolean isNamed(SyntaxNode node, Set<String> names) {
        return !node.columnNames().isEmpty()
                && names.contains(node.columnNames().getLast());
    }
}
