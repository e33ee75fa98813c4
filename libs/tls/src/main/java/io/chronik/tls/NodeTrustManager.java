package io.chronik.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.function.Consumer;
import javax.net.ssl.X509TrustManager;

/// Trusts a server whose certificate is signed by one of the `authorities` and passes `isNode`, which throws
/// otherwise. It is for clients that cannot inspect the session after the handshake.
record NodeTrustManager(X509TrustManager authorities, Consumer<X509Certificate> isNode) implements X509TrustManager {
    static NodeTrustManager of(KeyMaterial keys, Consumer<X509Certificate> isNode) throws InvalidKeysException {
        return new NodeTrustManager(
                (X509TrustManager) JdkTls.trusting(keys.authorities()).getTrustManagers()[0], isNode);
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
