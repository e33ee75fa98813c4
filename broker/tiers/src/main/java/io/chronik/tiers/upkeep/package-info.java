/// Keeps the objects of a committed copy intact, few, and in the cluster's own store
/// (`docs/design/tiered-storage.md`). The copier runs this work between a partition's uploads. Start with
/// [io.chronik.tiers.upkeep.CopyUpkeep].
@NullMarked
package io.chronik.tiers.upkeep;

import org.jspecify.annotations.NullMarked;
