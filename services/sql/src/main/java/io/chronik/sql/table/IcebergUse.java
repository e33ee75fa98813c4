package io.chronik.sql.table;

import io.chronik.admin.schema.LaterVersions;
import io.chronik.admin.schema.SchemaLookup;
import io.chronik.sql.table.columns.ScanColumn;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/// What one use of a topic needs from the topic's Iceberg table.
///
/// @param columns those that the query may need
/// @param isNew whether the query would use a field of this name, and has no column for it
/// @param readsAlike whether the principal may read these schemas, their records fit the query's columns, and it would
///     resolve them on these bases
/// @param isCurrent whether the principal gets the same answer
public record IcebergUse(
        List<ScanColumn> columns,
        Predicate<String> isNew,
        BiPredicate<List<WriterSchema>, Set<LaterVersions.Basis>> readsAlike,
        Predicate<SchemaLookup> isCurrent) {
    /// @param messagePath empty except for Protobuf
    public record WriterSchema(int id, List<Integer> messagePath) {}
}
