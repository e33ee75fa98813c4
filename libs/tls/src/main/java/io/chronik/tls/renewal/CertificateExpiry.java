package io.chronik.tls.renewal;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// When a certificate that a node presents expires, and the CAs that go with it.
///
/// @param authorities the CAs of its chain and its truststore, the first to expire first
public record CertificateExpiry(Instant ends, boolean renewsItself, List<X509Certificate> authorities) {
    /// A larger truststore is a public bundle, in which some unused CA is always about to expire.
    private static final int MAX_CHOSEN = 10;

    /// A CA that has a successor of the same name does not count.
    public static CertificateExpiry of(Instant ends, List<X509Certificate> chain, List<X509Certificate> trusted) {
        Stream<X509Certificate> used = trusted.stream()
                .filter(authority -> trusted.size() <= MAX_CHOSEN
                        || chain.stream()
                                .anyMatch(each ->
                                        each.getIssuerX500Principal().equals(authority.getSubjectX500Principal())));
        Comparator<X509Certificate> byEnd = Comparator.comparing(X509Certificate::getNotAfter);
        List<X509Certificate> authorities = Stream.concat(chain.stream(), used)
                .filter(each -> !each.equals(chain.getFirst()) && !NodeIssuer.isIssuer(each))
                .collect(Collectors.toMap(
                        X509Certificate::getSubjectX500Principal, each -> each, BinaryOperator.maxBy(byEnd)))
                .values()
                .stream()
                .sorted(byEnd)
                .toList();
        return new CertificateExpiry(ends, NodeIssuer.hasIssued(chain.getFirst()), authorities);
    }

    public Optional<Instant> firstAuthorityEnds() {
        return authorities.stream().findFirst().map(first -> first.getNotAfter().toInstant());
    }
}
