package io.chronik.cli.security.tls;

import static java.util.Objects.requireNonNull;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;
import org.jspecify.annotations.Nullable;

/// TLS for the Kafka client of `chronik security renew`, which must reach nodes whose certificates have expired. It
/// verifies such a certificate as of the last moment at which it was valid: chain, key usage and host name.
public final class ExpiredCertificates extends DefaultSslEngineFactory {
    /// Null without a truststore. The cluster's CA is then not trusted, and nothing changes.
    private @Nullable SSLContext lenient;

    static Map<String, Object> acceptedBy(Map<String, Object> client) {
        Map<String, Object> properties = new HashMap<>(client);
        properties.putIfAbsent("ssl.engine.factory.class", ExpiredCertificates.class);
        return properties;
    }

    @Override
    public void configure(Map<String, ?> properties) {
        super.configure(properties);
        if (truststore() == null) return;
        try {
            SSLContext context = SSLContext.getInstance(sslContext().getProtocol());
            context.init(keyManagers(properties), new TrustManager[] {new AsOfLastValid(truststore())}, null);
            lenient = context;
        } catch (GeneralSecurityException e) {
            throw new KafkaException(e);
        }
    }

    private KeyManager[] keyManagers(Map<String, ?> properties) throws GeneralSecurityException {
        if (keystore() == null) return new KeyManager[0];
        Object password = properties.get("ssl.key.password");
        if (password == null) password = properties.get("ssl.keystore.password");
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(
                keystore(), password instanceof Password given ? given.value().toCharArray() : null);
        return factory.getKeyManagers();
    }

    @Override
    public SSLEngine createClientSslEngine(String host, int port, String identification) {
        SSLEngine usual = super.createClientSslEngine(host, port, identification);
        if (lenient == null) return usual;
        SSLEngine engine = lenient.createSSLEngine(host, port);
        engine.setUseClientMode(true);
        engine.setSSLParameters(usual.getSSLParameters());
        return engine;
    }

    private static final class AsOfLastValid extends X509ExtendedTrustManager {
        private final KeyStore trusted;

        AsOfLastValid(KeyStore trusted) {
            this.trusted = trusted;
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            Instant time = Collections.min(
                    List.of(Instant.now(), chain[0].getNotAfter().toInstant()));
            asOf(time).checkServerTrusted(chain, type, requireNonNull(engine));
        }

        private X509ExtendedTrustManager asOf(Instant time) throws CertificateException {
            try {
                PKIXBuilderParameters rules = new PKIXBuilderParameters(trusted, null);
                rules.setRevocationEnabled(false);
                rules.setDate(Date.from(time));
                TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
                factory.init(new CertPathTrustManagerParameters(rules));
                return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
            } catch (GeneralSecurityException e) {
                throw new CertificateException(e);
            }
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            throw unused();
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            throw unused();
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            throw unused();
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            throw unused();
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            throw unused();
        }

        private static CertificateException unused() {
            return new CertificateException("only for the engine of a client");
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
