package io.chronik.sql.syntax;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Replaces table names and parameters in a statement, and leaves the rest as its user wrote it.
public final class Rewrite {
    private record Edit(int end, String text) {}

    private final StatementText original;
    private final TreeMap<Integer, Edit> edits = new TreeMap<>();

    public Rewrite(StatementText original) {
        this.original = original;
    }

    /// Makes each table name mean the view of the same last name in the given schema.
    public void moveTables(Map<SyntaxNode, String> schemas) {
        // The tree has no place for the name in `TABLE t`, `DESCRIBE t` and `SUMMARIZE t`.
        schemas.forEach((table, schema) -> original.indexOf(table).ifPresent(at -> {
            boolean hasPrefixAlias = original.token(at + 1).is(":");
            moveTable(table, hasPrefixAlias ? at + 2 : at, schema);
        }));
        schemas.forEach((table, schema) -> {
            if (original.indexOf(table).isEmpty()) moveTable(table, findAfterKeyword(table.path()), schema);
        });
    }

    private int findAfterKeyword(List<String> path) {
        for (int at = 1; at < original.size(); at++) {
            if (original.token(at - 1).is("table", "describe", "desc", "summarize", "show")
                    && original.hasPath(at, path)
                    && !edits.containsKey(original.token(at).start())) return at;
        }
        return -1;
    }

    private void moveTable(SyntaxNode table, int first, String schema) {
        List<String> path = table.path();
        if (!original.hasPath(first, path))
            throw QueryRejected.notSupported("cannot use the table " + String.join(".", path)
                    + " as it is written here; write SELECT * FROM " + SqlNames.quoted(path.getLast()));
        replace(first, first + 2 * path.size() - 2, schema + "." + SqlNames.quoted(path.getLast()));
    }

    /// Removes the first `parts` names of a column reference such as `latest.orders.id`.
    public void dropQualifier(SyntaxNode column, int parts) {
        original.indexOf(column).ifPresent(at -> {
            if (original.token(at + 2 * parts - 1).is(".")) replace(at, at + 2 * parts - 1, " ");
        });
    }

    /// Makes a column reference the argument of a macro. Call it after [#dropQualifier].
    public void wrap(SyntaxNode column, String macro) {
        original.indexOf(column).ifPresent(first -> {
            List<String> path = column.texts("column_names");
            if (!original.hasPath(first, path)) return;
            int last = first + 2 * path.size() - 2;
            Edit dropped = edits.get(original.token(first).start());
            int from = dropped == null ? original.token(first).start() : dropped.end();
            replace(
                    first,
                    last,
                    macro + "("
                            + original.text()
                                    .substring(from, original.token(last).end()) + ")");
        });
    }

    /// Replaces `?` or `$1`.
    public void replaceParameter(SyntaxNode parameter, String text) {
        int at = original.indexOf(parameter)
                .orElseThrow(() -> QueryRejected.notSupported("a parameter cannot be used in this place"));
        boolean hasNumber = original.token(at + 1).text().equals(parameter.text("identifier"))
                && original.token(at + 1).start() == original.token(at).end();
        replace(at, hasNumber ? at + 1 : at, text);
    }

    public void replaceConstant(SyntaxNode constant, String text) {
        original.indexOf(constant).ifPresent(at -> replace(at, at, text));
    }

    private void replace(int first, int last, String text) {
        edits.put(original.token(first).start(), new Edit(original.token(last).end(), " " + text + " "));
    }

    public String text() {
        StringBuilder text = new StringBuilder();
        int copied = 0;
        for (var edit : edits.entrySet()) {
            text.append(original.text(), copied, edit.getKey())
                    .append(edit.getValue().text());
            copied = edit.getValue().end();
        }
        return text.append(original.text(), copied, original.text().length()).toString();
    }

    /// The place in the user's text of a char of [#text].
    public String placeOf(int charOffset) {
        int growth = 0;
        for (var entry : edits.entrySet()) {
            int start = entry.getKey();
            Edit edit = entry.getValue();
            if (charOffset < start + growth) break;
            if (charOffset < start + growth + edit.text().length()) return original.placeOf(start);
            growth += edit.text().length() - (edit.end() - start);
        }
        return original.placeOf(charOffset - growth);
    }
}
