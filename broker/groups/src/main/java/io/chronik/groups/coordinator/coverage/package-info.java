/// Keeps a state for every partition of a share group's topics (`docs/design/queues.md`). Start with
/// [io.chronik.groups.coordinator.coverage.CoveredPartitions].
@NullMarked
package io.chronik.groups.coordinator.coverage;

import org.jspecify.annotations.NullMarked;
