package io.chronik.metadata.security;

/// Ends those credentials of a user that the cluster does not store. Times are in milliseconds since the epoch.
///
/// @param isBlocked whether the name is rejected whatever its credential
/// @param revokedMs tokens from before this time are rejected
/// @param certificatesBeforeMs so are certificates whose validity starts before this time
public record Revocation(boolean isBlocked, long revokedMs, long certificatesBeforeMs) {
    public static final Revocation NONE = new Revocation(false, Long.MIN_VALUE, Long.MIN_VALUE);

    public boolean rejectsToken(long issuedMs) {
        return isBlocked || issuedMs < revokedMs;
    }

    public boolean rejectsCertificate(long notBeforeMs) {
        return isBlocked || notBeforeMs < certificatesBeforeMs;
    }
}
