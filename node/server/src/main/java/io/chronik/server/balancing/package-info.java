/// The balancer on a node: it reports the node's disk to the controller, serves the operator's requests, and exposes
/// metrics and health findings. The decisions are in `io.chronik.metadata.controller.balancing`, and the controller
/// runs them in its `BalancerTask`.
///
/// Start reading at [Balancing].
@NullMarked
package io.chronik.server.balancing;

import org.jspecify.annotations.NullMarked;
