/// The measurements of the `sql-*` and `search-*` cases, and their peers: DuckDB on a file, and plain Lucene.
@NullMarked
package io.chronik.bench.query;

import org.jspecify.annotations.NullMarked;
