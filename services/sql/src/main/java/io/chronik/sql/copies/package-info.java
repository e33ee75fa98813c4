/// Parquet copies of topics (`docs/design/queries.md`).
///
/// | package | runs in | job |
/// |---|---|---|
/// | `plan` | | decides which files are valid, and which to write, evict or upload next |
/// | `disk`, `bucket` | the node | keep the files |
/// | `node` | the node | follows the topics, and tells queries which files they may read |
/// | `child` | a child process | writes files with DuckDB |
/// | `query` | the child of a query | borrows files for one query |
@NullMarked
package io.chronik.sql.copies;

import org.jspecify.annotations.NullMarked;
