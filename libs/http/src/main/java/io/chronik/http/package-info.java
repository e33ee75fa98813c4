/// The node's HTTP server and the one router that all features share.
///
/// A feature declares [Route]s and adds them to the [Router]. The router handles what routes have in common: path
/// matching, access control, readiness, parameters, JSON responses and error responses. A handler only does its own
/// work, on a virtual thread, and may block.
///
/// The `protocol` package turns bytes into requests and enforces the limits on size, time and connections. The `auth`
/// package identifies the user. Start reading at [Route], then [Router].
@NullMarked
package io.chronik.http;

import org.jspecify.annotations.NullMarked;
