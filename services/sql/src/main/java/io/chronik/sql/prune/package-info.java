/// Derives from a query's conditions which partitions, offsets and times it needs of each topic. No I/O.
@NullMarked
package io.chronik.sql.prune;

import org.jspecify.annotations.NullMarked;
