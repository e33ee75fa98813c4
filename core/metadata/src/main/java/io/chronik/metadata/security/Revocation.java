package io.chronik.metadata.security;

/// Ends those credentials of a user that the cluster does not store. Times are in milliseconds since the epoch.
///
/// @param isBlocked whether the name is rejected whatever its credential
/// @param revokedMs tokens from before this time are rejected
/// @param certificatesBeforeMs so are certificates whose validity starts before this time
/// @param loginEpoch rises whenever logins of the user are ended. A login is stored only in the epoch in which it
///     began, so a node that was cut off cannot bring one back.
public record Revocation(boolean isBlocked, long revokedMs, long certificatesBeforeMs, long loginEpoch) {
    public static final Revocation NONE = new Revocation(false, Long.MIN_VALUE, Long.MIN_VALUE, 0);

    public Revocation withNextLoginEpoch() {
        return new Revocation(isBlocked, revokedMs, certificatesBeforeMs, loginEpoch + 1);
    }

    /// Rejects what either rejects, and keeps this login epoch.
    public Revocation and(Revocation other) {
        return new Revocation(
                isBlocked || other.isBlocked,
                Math.max(revokedMs, other.revokedMs),
                Math.max(certificatesBeforeMs, other.certificatesBeforeMs),
                loginEpoch);
    }

    public boolean rejectsToken(long issuedMs) {
        return isBlocked || issuedMs < revokedMs;
    }

    public boolean rejectsCertificate(long notBeforeMs) {
        return isBlocked || notBeforeMs < certificatesBeforeMs;
    }
}
