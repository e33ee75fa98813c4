/// Compacted topics on three real nodes, one of which is away for longer than `delete.retention.ms`.
@NullMarked
package io.chronik.it.absence;

import org.jspecify.annotations.NullMarked;
