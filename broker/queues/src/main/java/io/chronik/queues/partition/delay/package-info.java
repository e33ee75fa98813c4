/// The index of delayed records by due time. It is not stored, but restored from the log
/// (`docs/design/queues.md`).
@NullMarked
package io.chronik.queues.partition.delay;

import org.jspecify.annotations.NullMarked;
