package io.chronik.postgres.syntax;

import io.chronik.sql.syntax.SqlNames;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Finds the places in a query where a table, a subquery or a table function starts, and which names there mean a CTE.
public final class TablePlaces {
    private final SqlText sql;
    private final BitSet tables = new BitSet();
    private final BitSet ctes = new BitSet();

    /// What is known within one pair of brackets.
    private static final class Scope {
        final Set<String> cteNames = new HashSet<>();
        boolean isOfKeywordCall;
        boolean inFrom;
        boolean inWith;
        boolean isRecursive;

        /// The CTE whose definition is being read. Unless it is recursive, its name counts only afterwards.
        String pendingCte = "";
    }

    public TablePlaces(SqlText sql) {
        this.sql = sql;
        Deque<Scope> scopes = new ArrayDeque<>(List.of(new Scope()));
        for (int at = 0; at < sql.size(); at++) {
            Token token = sql.get(at);
            String name = SqlNames.fold(token.value());
            if (tables.get(at) && scopes.stream().anyMatch(scope -> scope.cteNames.contains(name))) ctes.set(at);
            if (token.is("(", "[", "{")) scopes.push(open(at));
            else if (token.is(")", "]", "}") && scopes.size() > 1) scopes.pop();
            else if (!sql.get(at - 1).is(".", "as") || token.is("select", "from")) visit(at, scopes.getFirst());
        }
    }

    public boolean isTable(int at) {
        return tables.get(at);
    }

    public boolean isCte(int at) {
        return ctes.get(at) && !sql.has(at + 1, ".");
    }

    private Scope open(int at) {
        Scope scope = new Scope();
        scope.isOfKeywordCall = sql.get(at - 1).is("extract", "substring", "trim", "overlay");
        scope.inFrom = tables.get(at);
        if (scope.inFrom) expectTable(at + 1);
        return scope;
    }

    private void visit(int at, Scope scope) {
        Token token = sql.get(at);
        if (scope.inWith && token.is(",", "select", "from", "values", "table")) {
            scope.cteNames.add(scope.pendingCte);
            scope.inWith = token.is(",");
            if (scope.inWith) define(at + 1, scope);
        }
        boolean startsQuery = at == 0 || sql.get(at - 1).is("(", "explain", "analyze", "describe", "summarize");
        if (token.is("with") && startsQuery) {
            scope.inWith = true;
            scope.inFrom = false;
            scope.isRecursive = sql.has(at + 1, "recursive");
            define(scope.isRecursive ? at + 2 : at + 1, scope);
        } else if (token.is("from")) {
            boolean isComparison =
                    sql.has(at - 1, "distinct") && sql.get(at - 2).is("is", "not");
            if (scope.isOfKeywordCall || isComparison || sql.has(0, "show")) return;
            scope.inFrom = true;
            expectTable(at + 1);
        } else if (token.is("table")
                || (scope.inFrom && token.is("join", ","))
                || (startsQuery && token.is("describe", "desc", "summarize", "pivot", "unpivot"))) {
            expectTable(at + 1);
        } else if (token.is("select", "values") || sql.endsClause(at)) {
            scope.inFrom = false;
        }
    }

    private void define(int at, Scope scope) {
        scope.pendingCte = SqlNames.fold(sql.get(at).value());
        if (scope.isRecursive) scope.cteNames.add(scope.pendingCte);
    }

    private void expectTable(int first) {
        int at = sql.has(first, "lateral") ? first + 1 : sql.has(first + 1, ":") ? first + 2 : first;
        if (!sql.get(at).is("select", "with", "values", "from", "table", "describe", "summarize", "pivot", "unpivot"))
            tables.set(at);
    }
}
