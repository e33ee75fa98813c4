/// The I/O side of the controller. The decisions themselves are pure functions in `io.chronik.metadata.controller`;
/// this package runs them, proposes their commands to the quorum, and forwards requests when another node is the
/// controller.
///
/// Start reading at [ControllerRequests], which has an entry for each request. [ControllerService] handles them on
/// the controller, and [ForwardingMetadata] on every node. [NodeSupervision] processes heartbeats and fences nodes.
@NullMarked
package io.chronik.quorum.controller;

import org.jspecify.annotations.NullMarked;
