/// What clients ask a node about Iceberg tables.
@NullMarked
package io.chronik.sql.iceberg.message;

import org.jspecify.annotations.NullMarked;
