/// The holds of queues (`docs/design/retention.md`): which jobs and dead letters retention and compaction
/// must leave. Start at [io.chronik.queues.retention.QueueHolds].
@NullMarked
package io.chronik.queues.retention;

import org.jspecify.annotations.NullMarked;
