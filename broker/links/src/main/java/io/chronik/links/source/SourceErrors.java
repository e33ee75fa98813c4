package io.chronik.links.source;

import java.util.Locale;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.IllegalSaslStateException;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedSaslMechanismException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/// Explains the Kafka client's exceptions in one line that an operator can act on. Pure.
public final class SourceErrors {
    private static final int MAX_DETAIL_LENGTH = 300;
    private static final int MAX_CAUSES = 16;
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

    private SourceErrors() {}

    /// The result contains none of `source`'s secrets.
    public static String describe(Throwable failure, SourceConfig source) {
        String detail = detail(failure, source);
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++, cause = cause.getCause()) {
            String explanation = explain(cause, detail, source);
            if (!explanation.isEmpty()) return explanation;
        }
        return "cannot use the source " + source + ": " + detail;
    }

    /// Empty for an exception that only wraps another, or has no better explanation than its message.
    private static String explain(Throwable cause, String detail, SourceConfig source) {
        String subject = "the source " + source.bootstrapServers();
        return switch (cause) {
            case SourceFailure _, InvalidSourceConfig _ -> String.valueOf(cause.getMessage());
            case SslAuthenticationException _ -> "the TLS handshake with " + subject + " failed: " + tls(detail);
            case UnsupportedSaslMechanismException _ ->
                subject + " does not offer the link's sasl.mechanism: " + detail;
            case IllegalSaslStateException _ ->
                subject + " does not use SASL on this port; set security.protocol to "
                        + (source.usesTls() ? "SSL" : "PLAINTEXT") + ", or use its SASL port";
            case AuthenticationException _ ->
                subject + " rejected the link's credentials (" + source.summary() + "); correct them: " + detail;
            case AuthorizationException _ ->
                subject + " denied the link's user access; grant the missing ACL there: " + detail;
            case UnsupportedVersionException _ -> subject + " is too old for this request: " + detail;
            case TimeoutException _, NetworkException _, java.util.concurrent.TimeoutException _ ->
                subject + " is unreachable or did not respond in time; check that it runs, and that its advertised"
                        + " listeners can be reached from every node";
            default ->
                String.valueOf(cause.getMessage()).contains(ALLOWED_URLS)
                        ? "the node may not call the OAuth token endpoint; list its URL in the system property "
                                + ALLOWED_URLS + " on every node"
                        : "";
        };
    }

    private static String tls(String detail) {
        String lower = detail.toLowerCase(Locale.ROOT);
        if (lower.contains("certification path") || lower.contains("trust anchor"))
            return "its certificate is not signed by a CA that the link trusts; add the CA to the link's trust store";
        if (lower.contains("no name matching") || lower.contains("subject alternative"))
            return "its certificate does not match its host name: " + detail;
        if (lower.contains("certificate_required") || lower.contains("bad_certificate"))
            return "it requires a client certificate from a CA that it trusts; give the link a key store with one";
        if (lower.contains("unrecognized ssl message") || lower.contains("plaintext connection"))
            return "this port does not use TLS; set security.protocol to PLAINTEXT or SASL_PLAINTEXT";
        return detail;
    }

    /// The innermost message, which the source may have written: one short line without control characters.
    private static String detail(Throwable failure, SourceConfig source) {
        String detail = failure.getClass().getSimpleName();
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++, cause = cause.getCause()) {
            if (cause.getMessage() != null) detail = cause.getMessage();
        }
        String line = source.withoutSecrets(detail).replaceAll("\\p{Cc}+", " ").strip();
        return line.length() <= MAX_DETAIL_LENGTH ? line : line.substring(0, MAX_DETAIL_LENGTH) + "...";
    }
}
