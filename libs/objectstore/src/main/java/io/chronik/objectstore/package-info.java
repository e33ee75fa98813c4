/// A small interface to an object store, and its implementations. Start at [ObjectStore].
@NullMarked
package io.chronik.objectstore;

import org.jspecify.annotations.NullMarked;
