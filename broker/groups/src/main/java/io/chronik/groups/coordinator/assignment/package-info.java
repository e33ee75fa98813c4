/// The assignment of partitions to the members of share groups (`docs/design/queues.md`).
@NullMarked
package io.chronik.groups.coordinator.assignment;

import org.jspecify.annotations.NullMarked;
