/// The only types that the tests' class loader and the node's class loader share: see [Hosted]. Not a public API.
@NullMarked
package io.chronik.junit.bridge;

import org.jspecify.annotations.NullMarked;
