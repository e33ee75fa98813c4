package io.chronik.tls;

import io.chronik.host.config.NodeSettings;
import java.net.InetAddress;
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

    KafkaPrincipal principal(SSLSession session, InetAddress peer, String listener) {
        return builder.build(new SslAuthenticationContext(session, peer, listener));
    }
}
