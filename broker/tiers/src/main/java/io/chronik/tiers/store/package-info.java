/// A node's access to object stores: its own, and those that it was restored from.
@NullMarked
package io.chronik.tiers.store;

import org.jspecify.annotations.NullMarked;
