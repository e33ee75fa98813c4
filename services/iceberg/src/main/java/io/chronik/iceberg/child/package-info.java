/// The process that runs DuckDB and Iceberg's library for a node's tables.
@NullMarked
package io.chronik.iceberg.child;

import org.jspecify.annotations.NullMarked;
