/// The child process that writes Parquet copies, and its messages.
@NullMarked
package io.chronik.sql.copies.child;

import org.jspecify.annotations.NullMarked;
