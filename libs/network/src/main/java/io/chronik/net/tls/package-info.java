/// TLS handshakes on inbound and outbound connections. One port can accept both TLS and plaintext, so that a
/// running cluster can be secured without new ports. Keys and certificates come from outside, through [Encryption]
/// and [OutboundTls].
///
/// Start reading at [TlsDetector], then [TlsHandshake].
@NullMarked
package io.chronik.net.tls;

import org.jspecify.annotations.NullMarked;
