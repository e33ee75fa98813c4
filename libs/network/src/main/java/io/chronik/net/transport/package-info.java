/// The Netty event loops, and the connections that this node opens to others. [Dialer] and [OutboundConnection] are
/// interfaces, so that tests can replace the network.
///
/// Start reading at [EventLoops]. Relies on `net.frame` and `net.tls`; `net.peer` builds requests and responses
/// on top.
@NullMarked
package io.chronik.net.transport;

import org.jspecify.annotations.NullMarked;
