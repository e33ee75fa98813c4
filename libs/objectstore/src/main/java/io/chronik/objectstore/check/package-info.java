/// Tries everything that Chronik needs of a store.
@NullMarked
package io.chronik.objectstore.check;

import org.jspecify.annotations.NullMarked;
