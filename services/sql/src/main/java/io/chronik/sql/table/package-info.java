/// Makes a topic a DuckDB table: chooses its columns, and feeds its records to a table function. Start with
/// [io.chronik.sql.table.TopicTables].
@NullMarked
package io.chronik.sql.table;

import org.jspecify.annotations.NullMarked;
