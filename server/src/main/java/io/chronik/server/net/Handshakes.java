package io.chronik.server.net;

/// What the TLS handshakes of a listener share.
///
/// @param maxMs for the first bytes to arrive
record Handshakes(Encryption encryption, TlsRefusals refusals, long maxMs) {}
