/// Tiered storage, backup and restore.
@NullMarked
package io.chronik.tiers;

import org.jspecify.annotations.NullMarked;
