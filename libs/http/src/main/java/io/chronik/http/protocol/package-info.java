/// HTTP/1.1 over Netty: turns the bytes of a connection into a [Request], and a [Response] into bytes.
///
/// It enforces the limits on request size, time and connections, and knows nothing about routes or users. It relies on
/// `net` for the socket and TLS. Start reading at [HttpPort], then `HttpConnection`.
@NullMarked
package io.chronik.http.protocol;

import org.jspecify.annotations.NullMarked;
