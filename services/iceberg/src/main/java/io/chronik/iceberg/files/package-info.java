/// Writes and reads a table's Parquet files with DuckDB, in the child. Start at [FileWriter].
@NullMarked
package io.chronik.iceberg.files;

import org.jspecify.annotations.NullMarked;
