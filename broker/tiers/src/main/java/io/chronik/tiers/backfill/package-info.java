/// Returns the records of restored, untiered partitions from the object store to the disks
/// (`docs/design/backup.md`).
@NullMarked
package io.chronik.tiers.backfill;

import org.jspecify.annotations.NullMarked;
