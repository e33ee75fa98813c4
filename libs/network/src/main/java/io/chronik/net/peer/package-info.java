/// The client side of connections to other nodes. There is one connection per peer and purpose, because responses
/// arrive in request order and a long poll would delay everything after it.
///
/// Start reading at [PeerNetwork], then [PeerLink]. Relies on `net.transport`.
@NullMarked
package io.chronik.net.peer;

import org.jspecify.annotations.NullMarked;
