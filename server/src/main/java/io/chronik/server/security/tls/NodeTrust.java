package io.chronik.server.security.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.function.Consumer;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/// Believes a server whom the `authorities` have signed and `isNode` does not throw about: for clients that cannot
/// look at a session after its handshake.
record NodeTrust(X509TrustManager authorities, Consumer<X509Certificate> isNode) implements X509TrustManager {
    static NodeTrust of(KeyMaterial keys, Consumer<X509Certificate> isNode)
            throws GeneralSecurityException, IOException {
        KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
        trusted.load(null, null);
        for (X509Certificate each : keys.authorities())
            trusted.setCertificateEntry("authority " + trusted.size(), each);
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(trusted);
        return new NodeTrust((X509TrustManager) factory.getTrustManagers()[0], isNode);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        authorities.checkServerTrusted(chain, type);
        try {
            isNode.accept(chain[0]);
        } catch (IllegalArgumentException other) {
            throw new CertificateException(other.getMessage(), other);
        }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("for clients only");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.getAcceptedIssuers();
    }
}
