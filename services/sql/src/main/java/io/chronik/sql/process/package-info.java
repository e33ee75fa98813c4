/// The node's side of the child processes that run DuckDB: their native library, JVM, memory limit and temporary
/// files (`docs/design/queries.md`).
@NullMarked
package io.chronik.sql.process;

import org.jspecify.annotations.NullMarked;
