package io.chronik.cli.security.tls;

import io.chronik.tls.renewal.NodeIssuer;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// The value of a node's `chronik.tls.certificate`: its chain, followed by its [NodeIssuer] if it may renew. Pure.
record NodeCertificates(List<X509Certificate> all) {
    NodeCertificates {
        all = List.copyOf(all);
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    X509Certificate own() {
        return all.getFirst();
    }

    Optional<X509Certificate> issuer() {
        return NodeIssuer.among(all);
    }

    NodeCertificates withIssuer(X509Certificate issuer) {
        List<X509Certificate> more = new ArrayList<>(all);
        more.add(issuer);
        return new NodeCertificates(more);
    }

    /// Whether the node renews by itself unless the operator says otherwise. A new node does if all `others` do.
    boolean keepsRenewing(Collection<NodeCertificates> others) {
        if (!isEmpty()) return issuer().isPresent();
        List<NodeCertificates> certified =
                others.stream().filter(other -> !other.isEmpty()).toList();
        return !certified.isEmpty()
                && certified.stream().allMatch(other -> other.issuer().isPresent());
    }

    /// Whether they are what `authority` would issue now, and last for longer than `margin`.
    boolean fit(
            CertificateAuthority authority,
            SigningRequest request,
            Collection<String> hosts,
            Instant now,
            Duration margin) {
        return !isEmpty()
                && own().getPublicKey().equals(request.key())
                && issuer().stream().allMatch(issuer -> issuer.getPublicKey().equals(request.issuerKey()))
                && authority.hasSigned(own())
                && CertificateHosts.of(own()).containsAll(hosts)
                && own().getNotAfter().toInstant().isAfter(now.plus(margin));
    }

    /// Whether a node that presents the chain `shown` uses these.
    boolean areBehind(List<X509Certificate> shown) {
        return shown.contains(issuer().orElseGet(this::own));
    }
}
