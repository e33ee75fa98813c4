package io.chronik.protocol;

import java.util.Locale;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.jspecify.annotations.Nullable;

/// Explains a failed TLS handshake in terms that a user can act on, which the JDK's messages do not. Pure.
final class TlsFailure {
    private static final String ALERT = "received fatal alert: ";

    private TlsFailure() {}

    static String reason(SslAuthenticationException error) {
        String detail = innermost(error);
        String lower = detail.toLowerCase(Locale.ROOT);
        if (lower.contains("certification path") || lower.contains("path building") || lower.contains("trust anchor"))
            return "the node's certificate is not signed by a CA that this client trusts; set"
                    + " ssl.truststore.location to the cluster's CA certificate, such as authority.pem from"
                    + " `chronik security init`; with single sign-on, add it to the --ca-file of `chronik login`";
        if (lower.contains("no name matching") || lower.contains("subject alternative"))
            return "the node's certificate does not match the host name that this client connected to: " + detail;
        if (lower.contains("notafter") || lower.contains("expired on"))
            return "the node's certificate has expired; rotate it with `chronik security renew`, or replace it if it"
                    + " is from a keystore of your own: " + detail;
        if (lower.contains("notbefore"))
            return "the node's certificate is not valid yet; check the clocks of both machines: " + detail;
        if (lower.contains("unrecognized ssl message") || lower.contains("plaintext connection"))
            return "this listener does not use TLS; set security.protocol to PLAINTEXT or SASL_PLAINTEXT";
        int alert = lower.indexOf(ALERT);
        if (alert >= 0) return alert(lower.substring(alert + ALERT.length()));
        return "TLS handshake failed: " + detail;
    }

    /// Explains an alert from the node (RFC 8446, section 6.2).
    private static String alert(String name) {
        return switch (name) {
            case "certificate_required", "bad_certificate" ->
                "the node requires a client certificate signed by a CA that it trusts; set"
                        + " ssl.keystore.location to a file with one (" + name + ")";
            case "unknown_ca", "certificate_unknown", "access_denied" ->
                "the node rejected this client's certificate: it is not signed by a CA that the node trusts (" + name
                        + ")";
            case "certificate_expired" -> "this client's certificate has expired (" + name + ")";
            default -> "the node rejected the TLS handshake: " + name;
        };
    }

    private static String innermost(Throwable error) {
        String detail = String.valueOf(error.getMessage());
        for (@Nullable Throwable cause = error.getCause(); cause != null; cause = cause.getCause())
            if (cause.getMessage() != null) detail = cause.getMessage();
        return detail.lines().findFirst().orElse("");
    }
}
