/// The decisions about Parquet copies. No I/O, threads or clock.
@NullMarked
package io.chronik.sql.copies.plan;

import org.jspecify.annotations.NullMarked;
