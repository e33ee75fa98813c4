/// The typed columns of a table, and how records change them. No I/O. Start at [Columns].
@NullMarked
package io.chronik.iceberg.columns;

import org.jspecify.annotations.NullMarked;
