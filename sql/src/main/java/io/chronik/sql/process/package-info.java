/// The node's side of the child processes that run DuckDB: their native library, JVM, memory limit and temporary
/// files (ADR 0110).
@NullMarked
package io.chronik.sql.process;

import org.jspecify.annotations.NullMarked;
