/// The messages between a node and its child. A [Write] and its result also travel between nodes.
@NullMarked
package io.chronik.iceberg.call;

import org.jspecify.annotations.NullMarked;
