/// Turns what was read from the log into what a share partition needs: the bounds of batches and, only if a setting
/// needs them, the keys and due times of records.
@NullMarked
package io.chronik.queues.partition.scan;

import org.jspecify.annotations.NullMarked;
