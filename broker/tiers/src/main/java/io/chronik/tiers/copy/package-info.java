/// The leader's side of tiered storage and backup (`docs/design/tiered-storage.md`). The
/// [io.chronik.tiers.copy.Copier] follows the partitions that its node leads. For each, the pure `Planner`
/// decides the next step, an `Upload` writes the objects, and a [io.chronik.tiers.copy.CopyCommit] makes them
/// part of the partition's remote log. Nothing here deletes an object.
@NullMarked
package io.chronik.tiers.copy;

import org.jspecify.annotations.NullMarked;
