package io.chronik.server.net.tls;

/// What the TLS handshakes of a listener share.
///
/// @param maxMs for the first bytes to arrive
public record TlsHandshakeContext(Encryption encryption, TlsRejections refusals, long maxMs) {}
