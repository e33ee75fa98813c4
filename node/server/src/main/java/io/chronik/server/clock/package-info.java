/// The wall clock that a majority of the nodes agrees on, so that one wrong clock deletes nothing
/// (`docs/design/retention.md`). [ClockExchange] reads the clocks of other nodes, and [ClusterClock] derives
/// the time from them.
@NullMarked
package io.chronik.server.clock;

import org.jspecify.annotations.NullMarked;
