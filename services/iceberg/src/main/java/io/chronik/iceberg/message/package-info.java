/// What clients ask a node about Iceberg tables.
@NullMarked
package io.chronik.iceberg.message;

import org.jspecify.annotations.NullMarked;
