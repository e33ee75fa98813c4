package io.chronik.cli.security.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;

/// Certificates for tests elsewhere.
public final class Certificates {
    private Certificates() {}

    public static X509Certificate endingAt(Instant end) {
        Instant now = end.minus(Duration.ofDays(1));
        return CertificateAuthority.make("c", now)
                .client("x", now, Duration.ofDays(1))
                .certificate();
    }
}
