/// Ranges of offsets, and sets of them.
@NullMarked
package io.chronik.queues.partition.ranges;

import org.jspecify.annotations.NullMarked;
