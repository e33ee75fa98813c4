package io.chronik.sql.prune;

import io.chronik.sql.syntax.SyntaxNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The relations of a FROM clause, or of one side of a join, that conditions can narrow. Others are left out: a name
/// that one of these has either means that column, or is ambiguous, which DuckDB rejects.
///
/// @param mergesNames whether USING or NATURAL lets an unqualified name mean a column of either side
/// @param isComplete whether no relation was left out
record FromScope(List<Relation> relations, boolean mergesNames, boolean isComplete) {
    static final FromScope UNKNOWN = new FromScope(List.of(), false, false);

    record Relation(String alias, ColumnLineage lineage) {}

    static FromScope of(String alias, ColumnLineage lineage) {
        return new FromScope(List.of(new Relation(alias, lineage)), false, true);
    }

    /// The order of the columns is unknown after a relation that was left out.
    FromScope and(FromScope other, boolean merges) {
        return new FromScope(
                Stream.concat(relations.stream(), other.relations.stream()).toList(),
                merges || mergesNames || other.mergesNames,
                isComplete && other.isComplete);
    }

    List<ColumnLineage.Origin> originsOf(SyntaxNode expression) {
        List<String> names = expression.columnNames();
        if (names.isEmpty() || names.size() > 2 || (names.size() == 1 && mergesNames)) return List.of();
        List<ColumnLineage.Column> found = relations.stream()
                .filter(relation -> names.size() == 1 || relation.alias().equals(names.getFirst()))
                .flatMap(relation -> relation.lineage().find(names.getLast()).stream())
                .toList();
        return found.size() == 1 ? found.getFirst().origins() : List.of();
    }

    /// The columns of `*`, or of `alias.*` if `alias` is not empty.
    ColumnLineage star(String alias) {
        List<Relation> chosen = relations.stream()
                .filter(relation -> alias.isEmpty() || relation.alias().equals(alias))
                .toList();
        if (mergesNames || !isComplete || (!alias.isEmpty() && chosen.size() != 1)) return ColumnLineage.UNKNOWN;
        List<ColumnLineage.Column> columns = new ArrayList<>();
        for (Relation relation : chosen) {
            columns.addAll(relation.lineage().columns());
            if (!relation.lineage().isComplete()) return ColumnLineage.of(columns, false);
        }
        return ColumnLineage.of(columns, true);
    }
}
