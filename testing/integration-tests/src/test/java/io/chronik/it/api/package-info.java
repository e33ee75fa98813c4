/// Checks that a node serves every API version that it advertises, and handles the protocol's pitfalls. Start at
/// [ApiMatrixTest].
@NullMarked
package io.chronik.it.api;

import org.jspecify.annotations.NullMarked;
