/// Carries the Raft client's requests to other nodes, and explains to the operator why there is no controller.
/// Relies on `net.peer` for connections and on `quorum.address` for routing.
///
/// Start reading at [PeerRaftChannel]. [RoutedTransport] and [MeteredTransport] wrap it.
@NullMarked
package io.chronik.quorum.transport;

import org.jspecify.annotations.NullMarked;
