/// Local copies of a table's data files, which SQL reads instead of the log (`docs/design/queries.md`).
@NullMarked
package io.chronik.iceberg.cache;

import org.jspecify.annotations.NullMarked;
