/// The Parquet copies in the object store, which each partition's leader keeps.
@NullMarked
package io.chronik.sql.copies.bucket;

import org.jspecify.annotations.NullMarked;
