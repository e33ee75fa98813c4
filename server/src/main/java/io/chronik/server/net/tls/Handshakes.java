package io.chronik.server.net.tls;

/// What the TLS handshakes of a listener share.
///
/// @param maxMs for the first bytes to arrive
public record Handshakes(Encryption encryption, TlsRefusals refusals, long maxMs) {}
