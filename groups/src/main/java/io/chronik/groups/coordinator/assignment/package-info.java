/// The assignment of partitions to the members of share groups (ADR 0127).
@NullMarked
package io.chronik.groups.coordinator.assignment;

import org.jspecify.annotations.NullMarked;
