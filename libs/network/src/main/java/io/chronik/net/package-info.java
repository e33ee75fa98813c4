/// The network layer, as request handlers see it: a [ClientRequest] on a [ClientConnection], handled by a
/// [RequestHandler]. Security plugs in through [ConnectionAuthenticator] and [ConnectionAdmission]. Everything that
/// a peer can grow has a limit in [NetworkSettings].
///
/// This package holds only interfaces and settings. The implementation is in its subpackages:
///
/// - `listener` accepts connections, parses requests and sends responses in request order. Start reading there.
/// - `frame` splits bytes into frames, within a memory budget.
/// - `response` encodes responses, with zero-copy file slices.
/// - `tls` runs the TLS handshakes.
/// - `transport` has the event loops and the outbound connections.
@NullMarked
package io.chronik.net;

import org.jspecify.annotations.NullMarked;
