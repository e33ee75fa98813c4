package io.chronik.tls;

import io.chronik.tls.renewal.CertificateExpiry;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/// The keys that one end of a connection authenticates with, and the CAs that it trusts.
///
/// @param entries at least one; several when a keystore has several aliases
/// @param authorities the trusted CAs; empty for the JVM's default truststore
public record KeyMaterial(List<KeyEntry> entries, List<X509Certificate> authorities) {
    public KeyMaterial {
        entries = List.copyOf(entries);
        authorities = List.copyOf(authorities);
    }

    public KeyMaterial(PrivateKey key, List<X509Certificate> chain, List<X509Certificate> authorities) {
        this(List.of(new KeyEntry(key, chain)), authorities);
    }

    /// The key of the first entry, like [#chain] and [#certificate].
    public PrivateKey key() {
        return entries.getFirst().key();
    }

    public List<X509Certificate> chain() {
        return entries.getFirst().chain();
    }

    X509Certificate certificate() {
        return entries.getFirst().certificate();
    }

    /// When the first key type is left without a valid certificate. An old one beside its successor does not matter.
    public Instant expiry() {
        return Collections.min(entries.stream()
                .collect(Collectors.toMap(
                        KeyEntry::algorithm,
                        entry -> entry.certificate().getNotAfter().toInstant(),
                        BinaryOperator.maxBy(Comparator.<Instant>naturalOrder())))
                .values());
    }

    CertificateExpiry expiries() {
        return CertificateExpiry.of(expiry(), chain(), authorities);
    }

    @Override
    public String toString() {
        return "KeyMaterial of " + certificate().getSubjectX500Principal();
    }
}
