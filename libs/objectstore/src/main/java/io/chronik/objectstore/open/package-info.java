/// Chooses the implementation for a store's URL.
@NullMarked
package io.chronik.objectstore.open;

import org.jspecify.annotations.NullMarked;
