package io.chronik.tls.renewal;

import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.security.auth.x500.X500Principal;

/// The intermediate CA with which one node renews its own certificate. Its name constraints allow only the node's
/// hosts, and no node accepts a client certificate from it.
///
/// @param model the node's certificate from the cluster's CA, whose key, names and lifetime are copied
public record NodeIssuer(PrivateKey key, X509Certificate certificate, X509Certificate model) {
    /// The common name of every issuer begins with this.
    public static final String NAME = "Chronik issuer of node-";

    /// The attribute of a node's signing request that has its issuer's public key. The OID is a UUID (ITU-T X.667).
    public static final String KEY_ATTRIBUTE = "2.25.59974069287495532198058433204277975808";

    /// The issuer's certificate among those that a node was given.
    public static Optional<X509Certificate> among(List<X509Certificate> certificates) {
        return certificates.stream().filter(NodeIssuer::isIssuer).findFirst();
    }

    public static boolean isIssuer(X509Certificate certificate) {
        return isIssuer(certificate.getSubjectX500Principal());
    }

    /// Whether a node has issued `certificate`. It must have been verified.
    public static boolean hasIssued(X509Certificate certificate) {
        return isIssuer(certificate.getIssuerX500Principal());
    }

    /// Compares the canonical form, as the verification of a chain does.
    private static boolean isIssuer(X500Principal name) {
        return name.getName(X500Principal.CANONICAL).startsWith("cn=" + NAME.toLowerCase(Locale.ROOT));
    }

    /// Whether half of the life of `current` is over, or the clock has been set back to before its beginning.
    public boolean isDue(X509Certificate current, Instant now) {
        Instant end = current.getNotAfter().toInstant();
        if (withinOwnLife(now).isBefore(current.getNotBefore().toInstant())) return true;
        return end.isBefore(end()) && end.isBefore(now.plus(life().dividedBy(2)));
    }

    /// The certificate begins a third of its life before `now`, so that others accept it if this clock is ahead.
    public X509Certificate issue(Instant now) {
        Instant at = withinOwnLife(now);
        return CertificateCopy.signed(
                this, withinOwnLife(at.minus(life().dividedBy(3))), withinOwnLife(at.plus(life())));
    }

    private Duration life() {
        return Duration.between(
                model.getNotBefore().toInstant(), model.getNotAfter().toInstant());
    }

    private Instant end() {
        return certificate.getNotAfter().toInstant();
    }

    private Instant withinOwnLife(Instant time) {
        Instant begun = Collections.max(List.of(time, certificate.getNotBefore().toInstant()));
        return Collections.min(List.of(begun, end()));
    }

    @Override
    public String toString() {
        return certificate.getSubjectX500Principal().toString();
    }
}
