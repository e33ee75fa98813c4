package io.chronik.tls.renewal;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;

/// The health findings about a node's certificates and CAs that expire soon. Thread-safe.
public final class ExpiryWarnings {
    /// Stands for the certificate from the cluster's settings, beside the names of listeners.
    public static final String NODE = "node";

    private final int nodeId;
    private final Duration ahead;
    private final Map<String, CertificateExpiry> byListener = new ConcurrentSkipListMap<>();

    public ExpiryWarnings(int nodeId, Duration ahead) {
        this.nodeId = nodeId;
        this.ahead = ahead;
    }

    public void onCertificate(String shownBy, CertificateExpiry expiry) {
        byListener.put(shownBy, expiry);
    }

    /// `usesOwn`: whether the certificate from the cluster's settings is in use.
    public List<String> findings(Instant now, boolean usesOwn) {
        Set<String> findings = new LinkedHashSet<>();
        byListener.forEach((shownBy, expiry) -> {
            boolean isOwn = shownBy.equals(NODE);
            if (isOwn && !usesOwn) return;
            if (!expiry.renewsItself() && isNear(expiry.ends(), now))
                findings.add(ofCertificate(shownBy, when(expiry.ends(), now)));
            for (X509Certificate authority : expiry.authorities()) {
                Instant ends = authority.getNotAfter().toInstant();
                if (isNear(ends, now)) findings.add(ofAuthority(authority, isOwn, when(ends, now)));
            }
        });
        return List.copyOf(findings);
    }

    private String ofCertificate(String shownBy, String when) {
        return shownBy.equals(NODE)
                ? "The certificate of node " + nodeId + when + ". Run `chronik security renew`."
                : "The certificate of listener " + shownBy + " on node " + nodeId + when
                        + ". Replace it in that listener's keystore.";
    }

    private String ofAuthority(X509Certificate authority, boolean isOwn, String when) {
        return "The CA certificate "
                + authority.getSubjectX500Principal().getName().replaceAll("\\p{Cntrl}", " ")
                + " on node " + nodeId + when
                + (isOwn
                        ? ". Replace it with `chronik security renew --ca`, and then remove it with --retire."
                        : ". Replace it in the node's keystore and truststore.");
    }

    private boolean isNear(Instant ends, Instant now) {
        return ends.isBefore(now.plus(ahead));
    }

    private static String when(Instant ends, Instant now) {
        return (ends.isBefore(now) ? " expired on " : " expires on ") + LocalDate.ofInstant(ends, ZoneOffset.UTC);
    }
}
