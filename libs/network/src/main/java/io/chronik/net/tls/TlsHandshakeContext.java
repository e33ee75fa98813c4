package io.chronik.net.tls;

/// The state that all TLS handshakes of a listener share.
///
/// @param maxMs how long to wait for the ClientHello
public record TlsHandshakeContext(Encryption encryption, TlsRejections refusals, long maxMs) {}
