/// What a node remembers of the last quarter of an hour, of itself and of the groups that it coordinates. In memory
/// only. Start at [NodeWatch].
@NullMarked
package io.chronik.server.watch;

import org.jspecify.annotations.NullMarked;
