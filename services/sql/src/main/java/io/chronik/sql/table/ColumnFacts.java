package io.chronik.sql.table;

import io.chronik.admin.schema.LaterVersions;
import java.util.List;

/// What decides, besides their types, whether the columns of a copy can stand in for those of a query.
///
/// @param hasFields whether the columns are the fields of objects
/// @param lacksFields whether some fields are not columns
/// @param beyondDoubleColumns those with a number that a double would round
/// @param bases the versions by which the records were resolved
public record ColumnFacts(
        boolean hasFields, boolean lacksFields, List<String> beyondDoubleColumns, List<LaterVersions.Basis> bases) {}
