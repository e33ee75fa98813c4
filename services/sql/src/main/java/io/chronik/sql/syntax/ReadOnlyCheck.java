package io.chronik.sql.syntax;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/// Rejects a syntax tree unless it only reads tables. It looks at every node, wherever it is, and rejects kinds of
/// nodes that it does not know, so that a new version of DuckDB opens nothing unnoticed.
public final class ReadOnlyCheck {
    public static final String ONLY_QUERIES =
            "SQL can only read topics, with SELECT, DESCRIBE, SUMMARIZE, EXPLAIN and SHOW TABLES";

    private static final Set<String> NODES = Set.of(
            "SELECT_NODE",
            "SET_OPERATION_NODE",
            "RECURSIVE_CTE_NODE",
            "BASE_TABLE",
            "SUBQUERY",
            "JOIN",
            "EXPRESSION_LIST",
            "EMPTY",
            "PIVOT",
            "DISTINCT_MODIFIER",
            "ORDER_MODIFIER",
            "LIMIT_MODIFIER",
            "LIMIT_PERCENT_MODIFIER",
            "ORDER_DEFAULT",
            "ASCENDING",
            "DESCENDING");

    /// Each computes its rows from its arguments, or lists facts that are the same in every DuckDB.
    private static final Set<String> TABLE_FUNCTIONS = Set.of(
            "range",
            "generate_series",
            "unnest",
            "json_each",
            "json_tree",
            "repeat",
            "repeat_row",
            "duckdb_keywords",
            "pg_timezone_names",
            "icu_calendar_names");

    /// These functions read settings or the catalog, show the generated SQL, write, or bind SQL that is hidden in a
    /// string.
    private static final Set<String> DENIED_FUNCTIONS = Set.of(
            "current_setting",
            "current_query",
            "getenv",
            "getvariable",
            "json_serialize_plan",
            "json_serialize_sql",
            "json_deserialize_sql",
            "write_log",
            "nextval",
            "currval",
            "setval",
            "stats",
            "format_type",
            "get_block_size",
            "pg_get_viewdef",
            "pg_get_constraintdef");

    private static final List<String> PRIVATE_PREFIXES = List.of("chronik_", "__");
    private static final Pattern RESERVED_CTE = Pattern.compile("[/\\\\:]|^(duckdb|pragma|sqlite)_");

    private ReadOnlyCheck() {}

    /// @throws QueryRejected with the first thing that is not allowed
    public static void check(SyntaxNode statement) {
        for (SyntaxNode node : statement.all()) {
            if (node.has("function_name")) checkFunction(node.functionName());
            node.ctes().forEach(cte -> checkCte(cte.text("key")));
            if (!node.expressionClass().isEmpty() || node.type().isEmpty()) continue;
            switch (node.type()) {
                case "TABLE_FUNCTION" -> checkTableFunction(node.child("function"));
                case "SHOW_REF" -> {
                    if (!node.has("query") || !Set.of("DESCRIBE", "SUMMARY").contains(node.text("show_type")))
                        throw QueryRejected.notSupported("this form of SHOW is not supported: " + ONLY_QUERIES);
                }
                default -> {
                    if (!NODES.contains(node.type()))
                        throw QueryRejected.notSupported(
                                node.type().replaceFirst("(_QUERY)?_NODE$", "") + " is not supported: " + ONLY_QUERIES);
                }
            }
            if (node.has("at_clause"))
                throw QueryRejected.notSupported("AT is not supported; use a condition on _timestamp or _offset");
        }
    }

    private static void checkFunction(String name) {
        if (DENIED_FUNCTIONS.contains(name) || PRIVATE_PREFIXES.stream().anyMatch(name::startsWith))
            throw QueryRejected.notSupported("the function " + name + " is not allowed: SQL can only read topics");
    }

    private static void checkTableFunction(SyntaxNode function) {
        if (TABLE_FUNCTIONS.contains(function.functionName())) return;
        throw QueryRejected.notSupported("the table function " + function.functionName()
                + " is not allowed: SQL can only read topics, not files, URLs or settings");
    }

    /// If DuckDB did not take a name for a CTE where [TableReferences] does, it would look for a file or a system view.
    private static void checkCte(String name) {
        if (RESERVED_CTE.matcher(SqlNames.fold(name)).find())
            throw QueryRejected.notSupported("a CTE cannot have the name " + SqlNames.quoted(name)
                    + ", which looks like a path or a system view; choose another");
    }
}
