package io.chronik.admin;

import java.util.Locale;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.jspecify.annotations.Nullable;

/// Words for a TLS handshake that failed. What the Java runtime says of it is for those who know its sources. Pure.
final class TlsFailure {
    private static final String ALERT = "received fatal alert: ";

    private TlsFailure() {}

    static String reason(SslAuthenticationException error) {
        String detail = innermost(error);
        String lower = detail.toLowerCase(Locale.ROOT);
        if (lower.contains("certification path") || lower.contains("path building") || lower.contains("trust anchor"))
            return "the node's certificate is not from an authority that this client trusts; ssl.truststore.location"
                    + " must name the file with the cluster's, authority.pem of `chronik security init`";
        if (lower.contains("no name matching") || lower.contains("subject alternative"))
            return "the node's certificate is for other names than the one that was connected to: " + detail;
        if (lower.contains("notafter") || lower.contains("expired on"))
            return "the node's certificate has ended: `chronik security renew` makes a new one; " + detail;
        if (lower.contains("notbefore"))
            return "the node's certificate is not valid yet; are the clocks right? " + detail;
        if (lower.contains("unrecognized ssl message") || lower.contains("plaintext connection"))
            return "there is no TLS at this address; security.protocol must be PLAINTEXT or SASL_PLAINTEXT there";
        int alert = lower.indexOf(ALERT);
        if (alert >= 0) return alert(lower.substring(alert + ALERT.length()));
        return "TLS failed: " + detail;
    }

    /// What the other side said (RFC 8446, 6.2).
    private static String alert(String name) {
        return switch (name) {
            case "certificate_required", "bad_certificate" ->
                "the node wants to see a certificate of this client, from an authority that the node trusts:"
                        + " ssl.keystore.location must name the file with one (" + name + ")";
            case "unknown_ca", "certificate_unknown", "access_denied" ->
                "the node does not take this client's certificate: it is not from an authority that the node trusts ("
                        + name + ")";
            case "certificate_expired" -> "this client's certificate has ended (" + name + ")";
            default -> "the node refuses TLS with this client: " + name;
        };
    }

    private static String innermost(Throwable error) {
        String detail = String.valueOf(error.getMessage());
        for (@Nullable Throwable cause = error.getCause(); cause != null; cause = cause.getCause())
            if (cause.getMessage() != null) detail = cause.getMessage();
        return detail.lines().findFirst().orElse("");
    }
}
