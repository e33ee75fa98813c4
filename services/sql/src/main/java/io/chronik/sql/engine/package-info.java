/// Runs one query over topics in a DuckDB database of its own (`docs/design/queries.md`). Only child
/// processes load this package.
@NullMarked
package io.chronik.sql.engine;

import org.jspecify.annotations.NullMarked;
