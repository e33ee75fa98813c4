/// The objects that say which cluster owns a store, whether it is alive, and when the store was taken over.
@NullMarked
package io.chronik.tiers.owner;

import org.jspecify.annotations.NullMarked;
