/// This node's membership in its cluster. [ClusterDiscovery] finds or bootstraps the cluster at the first start.
/// [ControllerSession] then registers with the controller, sends heartbeats, and requests a controlled shutdown.
///
/// Start reading at [ControllerSession]. Relies on `net.peer` and `quorum`.
@NullMarked
package io.chronik.quorum.membership;

import org.jspecify.annotations.NullMarked;
