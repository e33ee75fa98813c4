/// The HTTP port: /metrics, /livez, /readyz, /v1/metadata/digest, and the console as a `Site`.
///
/// `HttpConnection` turns bytes into requests; `HttpServer` finds the client behind a proxy, and the page.
@NullMarked
package io.chronik.server.http;

import org.jspecify.annotations.NullMarked;
