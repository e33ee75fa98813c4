package io.chronik.tls;

import io.chronik.host.config.NodeSettings;
import io.chronik.tls.renewal.NodeIssuer;
import java.net.InetAddress;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.SslAuthenticationContext;
import org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder;
import org.apache.kafka.common.security.ssl.SslPrincipalMapper;

/// Maps a client certificate to a principal by `ssl.principal.mapping.rules`. It uses Kafka's own classes, so the
/// names are the same as in Kafka. A client without a certificate is anonymous.
final class CertificatePrincipals {
    private final DefaultKafkaPrincipalBuilder builder;

    CertificatePrincipals(NodeSettings ofListener) {
        String rules = ofListener.text("ssl.principal.mapping.rules").orElse("DEFAULT");
        try {
            builder = new DefaultKafkaPrincipalBuilder(null, SslPrincipalMapper.fromRules(rules));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "ssl.principal.mapping.rules " + rules + " cannot be parsed; write rules as"
                            + " RULE:^CN=(.*?),.*$/$1/L,DEFAULT",
                    e);
        }
    }

    /// @throws IllegalArgumentException if a node has issued the certificate, which could name any user in it
    KafkaPrincipal principal(SSLSession session, InetAddress peer, String listener) {
        if (isFromNode(session))
            throw new IllegalArgumentException("a certificate that a node has issued cannot authenticate a client");
        return builder.build(new SslAuthenticationContext(session, peer, listener));
    }

    private static boolean isFromNode(SSLSession session) {
        try {
            return session.getPeerCertificates()[0] instanceof X509Certificate own && NodeIssuer.hasIssued(own);
        } catch (SSLPeerUnverifiedException anonymous) {
            return false;
        }
    }
}
