package io.chronik.sql.table;

import io.chronik.admin.schema.LaterVersions;
import io.chronik.admin.schema.SchemaLookup;
import java.util.List;
import java.util.Optional;

/// What decides, besides their types, whether the columns of a copy can stand in for those of a query.
///
/// @param hasFields whether the columns are the fields of objects
/// @param lacksFields whether some fields are not columns
/// @param beyondDoubleColumns those with a number that a double would round
/// @param bases the versions by which the records were resolved
/// @param marksDeletes empty in older copies, whose [TableColumn#TOMBSTONE] is true only for a null value
/// @param schemas empty if no record has named a schema, and in older copies
public record ColumnFacts(
        boolean hasFields,
        boolean lacksFields,
        List<String> beyondDoubleColumns,
        List<LaterVersions.Basis> bases,
        Optional<Boolean> marksDeletes,
        Optional<Schemas> schemas) {
    /// @param subjects a [digest][LaterVersions#digest], by which the node notices that its copies are outdated
    /// @param lookups by which a query decides whether it may read this one
    public record Schemas(String subjects, List<SchemaLookup> lookups) {}
}
