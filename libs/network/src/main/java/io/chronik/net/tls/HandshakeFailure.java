package io.chronik.net.tls;

import io.chronik.host.isolation.Causes;
import io.netty.handler.ssl.SslHandshakeTimeoutException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Translates the many TLS handshake errors of the JDK and BoringSSL into a reason that an operator can act on.
public final class HandshakeFailure {
    /// Lowercase fragments of exception messages, with their reasons. The first match wins.
    private static final List<Map.Entry<String, String>> MESSAGES = List.of(
            Map.entry(
                    "peer_did_not_return_a_certificate",
                    "a client certificate is required, but the peer sent none from a trusted CA"),
            Map.entry(
                    "empty client certificate chain",
                    "a client certificate is required, but the peer sent none from a trusted CA"),
            Map.entry("certificate_required", "the peer requires a client certificate"),
            Map.entry("unknown_ca", "the peer does not trust the CA of our certificate"),
            Map.entry("certificate_expired", "the peer reports that our certificate has expired"),
            Map.entry("certificate_unknown", "the peer rejected our certificate"),
            Map.entry("certificate unknown", "the peer rejected our certificate"),
            Map.entry("bad_certificate", "the peer rejected our certificate"),
            Map.entry("bad certificate", "the peer rejected our certificate"),
            Map.entry("unable to find valid certification path", "the certificate is not signed by a trusted CA"),
            Map.entry("signature does not match", "the certificate is not signed by a trusted CA"),
            Map.entry("signature check failed", "the certificate is not signed by a trusted CA"),
            Map.entry("path does not chain", "the certificate is not signed by a trusted CA"),
            Map.entry("alert_internal_error", "the peer rejected our certificate; its log says why"),
            Map.entry("unsupported_protocol", "no TLS version in common"),
            Map.entry("protocol_version", "no TLS version in common"),
            Map.entry("client requested protocol", "no TLS version in common"),
            Map.entry("supported protocol versions", "no TLS version in common"),
            Map.entry("no_shared_cipher", "no cipher in common"),
            Map.entry("no cipher suites in common", "no cipher in common"),
            Map.entry("no subject alternative", "the certificate does not match the host name"),
            Map.entry("no name matching", "the certificate does not match the host name"),
            Map.entry("wrong_version_number", "the peer does not use TLS"),
            Map.entry("http_request", "the peer sent plaintext HTTP"));

    private HandshakeFailure() {}

    public static String reason(@Nullable Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String known = known(cause);
            if (known != null) return known;
        }
        return failure == null ? "unknown" : "TLS failed: " + root(failure);
    }

    private static @Nullable String known(Throwable cause) {
        // The JDK prefixes the name of the alert in parentheses, even when this side sent the alert.
        String message =
                String.valueOf(cause.getMessage()).toLowerCase(Locale.ROOT).replaceFirst("^\\([a-z_]+\\) ", "");
        for (Map.Entry<String, String> one : MESSAGES) if (message.contains(one.getKey())) return one.getValue();
        return switch (cause) {
            case CertificateExpiredException _ -> "the certificate has expired";
            case CertificateNotYetValidException _ -> "the certificate is not valid yet; compare the clocks";
            case SslHandshakeTimeoutException _ -> "the TLS handshake timed out";
            case ClosedChannelException _ -> "the peer closed the connection during the TLS handshake";
            case CertPathValidatorException path
            when path.getCause() == null -> "the certificate is not accepted: " + path.getMessage();
            case CertPathBuilderException _
            when cause.getCause() == null -> "the certificate is not signed by a trusted CA";
            default -> null;
        };
    }

    private static String root(Throwable failure) {
        return String.valueOf(Causes.root(failure).getMessage()).replaceAll("\\p{Cntrl}", " ");
    }
}
