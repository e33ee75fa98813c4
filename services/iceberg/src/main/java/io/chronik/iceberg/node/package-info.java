/// Runs a node's committers and its child, and reports on the tables. Start at [NodeTables].
@NullMarked
package io.chronik.iceberg.node;

import org.jspecify.annotations.NullMarked;
