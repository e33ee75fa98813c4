/// Chooses the types of columns from records and schemas, and converts values to them. Nothing here does I/O.
@NullMarked
package io.chronik.sql.table.columns;

import org.jspecify.annotations.NullMarked;
