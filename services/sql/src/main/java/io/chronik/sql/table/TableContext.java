package io.chronik.sql.table;

import io.chronik.sql.syntax.SqlNames;
import io.chronik.sql.table.scan.LogReads;
import io.chronik.sql.table.scan.ScanFunction;
import java.util.Set;

/// What the tables of one query share.
///
/// @param names those of all columns that the query names, in lower case
/// @param threads how many may read at once
/// @param isQuery false if the columns are for a copy
record TableContext(
        LogReads reads,
        ScanFunction function,
        TableCopies copies,
        QueryCut cut,
        Set<String> names,
        int threads,
        boolean isQuery) {
    boolean isNamed(String field) {
        return names.contains(SqlNames.fold(field));
    }
}
