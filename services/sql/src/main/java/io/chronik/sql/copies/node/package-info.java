/// Keeps a node's Parquet copies up to date, and reports on them.
@NullMarked
package io.chronik.sql.copies.node;

import org.jspecify.annotations.NullMarked;
