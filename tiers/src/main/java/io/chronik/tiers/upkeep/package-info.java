/// Keeps the objects of a committed copy intact, few, and in the cluster's own store (ADR 0131). The copier runs this
/// work between a partition's uploads. Start with [io.chronik.tiers.upkeep.CopyUpkeep].
@NullMarked
package io.chronik.tiers.upkeep;

import org.jspecify.annotations.NullMarked;
