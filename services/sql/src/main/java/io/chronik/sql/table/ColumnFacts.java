package io.chronik.sql.table;

import io.chronik.admin.schema.LaterVersions;
import java.util.List;
import java.util.Optional;

/// What decides, besides their types, whether the columns of a copy can stand in for those of a query.
///
/// @param hasFields whether the columns are the fields of objects
/// @param lacksFields whether some fields are not columns
/// @param beyondDoubleColumns those with a number that a double would round
/// @param bases the versions by which the records were resolved
/// @param marksDeletes empty in older copies, whose [TableColumn#TOMBSTONE] is true only for a null value
public record ColumnFacts(
        boolean hasFields,
        boolean lacksFields,
        List<String> beyondDoubleColumns,
        List<LaterVersions.Basis> bases,
        Optional<Boolean> marksDeletes) {}
