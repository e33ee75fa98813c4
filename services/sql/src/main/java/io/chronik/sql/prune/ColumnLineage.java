package io.chronik.sql.prune;

import io.chronik.sql.syntax.SqlNames;
import io.chronik.sql.table.ScanBounds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// What is certain about the columns of a table, subquery or CTE.
///
/// @param columns the first columns, with distinct lower-case names
/// @param isComplete whether there are no more
record ColumnLineage(List<Column> columns, boolean isComplete) {
    static final ColumnLineage UNKNOWN = new ColumnLineage(List.of(), false);

    enum Axis {
        PARTITION,
        OFFSET,
        TIMESTAMP
    }

    /// One evaluation of a use of a topic. A use in a CTE has one for each reference to the CTE.
    static final class Scan {
        ScanBounds bounds = ScanBounds.ALL;
    }

    /// A column is a copy of this axis of the scan's records. Leaving out a record removes only rows that have its
    /// values, and adds only rows that have NULL for all axes of the scan, as an outer join does.
    record Origin(Scan scan, Axis axis) {}

    /// @param origins several after `UNION ALL`, all with one axis
    record Column(String name, List<Origin> origins) {}

    /// Keeps the columns up to the first repeated name, from which on DuckDB makes up names.
    static ColumnLineage of(List<Column> columns, boolean isComplete) {
        Set<String> names = new HashSet<>();
        List<Column> distinct =
                columns.stream().takeWhile(column -> names.add(column.name())).toList();
        return new ColumnLineage(distinct, isComplete && distinct.size() == columns.size());
    }

    static ColumnLineage ofTopic(Scan scan, List<String> names) {
        List<Column> columns = new ArrayList<>();
        for (String name : names) {
            List<Origin> origins = switch (name) {
                case "_partition" -> List.of(new Origin(scan, Axis.PARTITION));
                case "_offset" -> List.of(new Origin(scan, Axis.OFFSET));
                case "_timestamp" -> List.of(new Origin(scan, Axis.TIMESTAMP));
                default -> List.of();
            };
            columns.add(new Column(SqlNames.fold(name), origins));
        }
        return of(columns, true);
    }

    Optional<Column> find(String name) {
        return columns.stream().filter(column -> column.name().equals(name)).findFirst();
    }

    /// The lineage after a renaming, as in `FROM t AS u(a, b)`.
    ColumnLineage renamed(List<String> names) {
        if (names.isEmpty()) return this;
        List<Column> renamed = new ArrayList<>(columns);
        for (int i = 0; i < Math.min(names.size(), columns.size()); i++)
            renamed.set(
                    i, new Column(SqlNames.fold(names.get(i)), columns.get(i).origins()));
        return of(renamed, isComplete);
    }

    /// `UNION ALL`. A column loses its origins unless both sides have the same axis, because its type might change.
    ColumnLineage followedBy(ColumnLineage other) {
        List<Column> merged = new ArrayList<>();
        for (int i = 0; i < Math.min(columns.size(), other.columns.size()); i++) {
            List<Origin> left = columns.get(i).origins();
            List<Origin> right = other.columns.get(i).origins();
            boolean isSame = !left.isEmpty()
                    && !right.isEmpty()
                    && left.getFirst().axis() == right.getFirst().axis();
            merged.add(new Column(
                    columns.get(i).name(),
                    isSame ? Stream.concat(left.stream(), right.stream()).toList() : List.of()));
        }
        return new ColumnLineage(merged, isComplete && merged.size() == columns.size());
    }
}
