/// Iceberg tables on real nodes, as pyiceberg and Spark read them.
@NullMarked
package io.chronik.it.iceberg;

import org.jspecify.annotations.NullMarked;
