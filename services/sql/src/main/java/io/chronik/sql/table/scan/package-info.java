/// Reads records from the log, for samples and for the table function.
@NullMarked
package io.chronik.sql.table.scan;

import org.jspecify.annotations.NullMarked;
