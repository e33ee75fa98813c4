package io.chronik.tls;

import io.chronik.tls.renewal.CertificateExpiry;

/// Records when the certificates that a node presents expire. Called on any thread.
@FunctionalInterface
public interface CertificateMeter {
    /// Records nothing.
    CertificateMeter NONE = (_, _) -> {};

    /// `shownBy` is a listener's name, or `node` for the certificate from the cluster's settings. Replaces the
    /// previous value for that name.
    void onCertificate(String shownBy, CertificateExpiry expiry);
}
