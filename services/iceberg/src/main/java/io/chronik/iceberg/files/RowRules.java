package io.chronik.iceberg.files;

import io.chronik.iceberg.columns.Columns;

/// How records become rows.
///
/// @param isLatest whether a record that deletes its key needs no values
/// @param keepsRaw whether a row keeps its raw value even if its columns give the record back
record RowRules(Columns columns, boolean isLatest, boolean keepsRaw) {}
