/// The Parquet copies in a node's data directory.
@NullMarked
package io.chronik.sql.copies.disk;

import org.jspecify.annotations.NullMarked;
