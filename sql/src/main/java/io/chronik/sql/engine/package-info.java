/// Runs one query over topics in a DuckDB database of its own (ADR 0107). Only child processes load this package.
@NullMarked
package io.chronik.sql.engine;

import org.jspecify.annotations.NullMarked;
