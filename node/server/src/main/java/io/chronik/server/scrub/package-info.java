/// The scrubber, which finds damage before a consumer does, and the operator's view of it and of repairs.
///
/// [Scrubber] schedules a [ScrubPass] over all local replicas. Where this node leads, it also compares
/// them with the others. Whatever it finds is left to `partitions.repair`
/// (`docs/design/log.md`).
@NullMarked
package io.chronik.server.scrub;

import org.jspecify.annotations.NullMarked;
