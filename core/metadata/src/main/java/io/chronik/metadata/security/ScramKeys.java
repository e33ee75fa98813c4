package io.chronik.metadata.security;

/// A user's SCRAM credential (RFC 5802) for one mechanism.
public record ScramKeys(SecretBytes salt, SecretBytes storedKey, SecretBytes serverKey, int iterations) {}
