/// Returns the records of restored, untiered partitions from the object store to the disks (ADR 0132).
@NullMarked
package io.chronik.tiers.backfill;

import org.jspecify.annotations.NullMarked;
