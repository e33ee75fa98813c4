/// The production implementation of `Lane`, the serial executor that owns each piece of mutable state, and the few
/// threads behind all lanes.
///
/// Start reading at [CallerRunsLane], then [Lanes]. [ThreadCounts] sizes the pools by the machine.
@NullMarked
package io.chronik.host.lane;

import org.jspecify.annotations.NullMarked;
