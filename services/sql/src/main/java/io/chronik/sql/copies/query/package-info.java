/// How the child process of a query finds and holds the Parquet copies that it may read.
@NullMarked
package io.chronik.sql.copies.query;

import org.jspecify.annotations.NullMarked;
