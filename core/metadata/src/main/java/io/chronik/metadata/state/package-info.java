/// The one list of what a cluster knows, and of what carries it to another cluster: [StateKind].
@NullMarked
package io.chronik.metadata.state;

import org.jspecify.annotations.NullMarked;
