/// What the node and a child process that runs DuckDB have in common: their messages, and a query's limits.
@NullMarked
package io.chronik.sql.protocol;

import org.jspecify.annotations.NullMarked;
