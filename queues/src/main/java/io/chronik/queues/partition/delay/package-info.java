/// The index of delayed records by due time. It is not stored, but restored from the log (ADR 0092).
@NullMarked
package io.chronik.queues.partition.delay;

import org.jspecify.annotations.NullMarked;
