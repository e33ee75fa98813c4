package io.chronik.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/// The JDK's TLS contexts and trust managers for keys and certificates that have been read already.
public final class JdkTls {
    /// The stores never leave memory, so their password protects nothing.
    private static final String PASSWORD = "memory";

    private JdkTls() {}

    /// Of several entries, it chooses one for each handshake: by the key types that the peer supports, the server name
    /// that it asks for, and validity. A single one is used whatever its chain is signed with, as in Kafka.
    static SSLContext context(List<KeyEntry> entries, TrustManager[] trust) throws InvalidKeysException {
        try {
            KeyStore store = emptyStore();
            for (KeyEntry entry : entries)
                store.setKeyEntry(
                        "key " + store.size(),
                        entry.key(),
                        PASSWORD.toCharArray(),
                        entry.chain().toArray(X509Certificate[]::new));
            KeyManagerFactory factory = KeyManagerFactory.getInstance(entries.size() > 1 ? "PKIX" : "SunX509");
            factory.init(store, PASSWORD.toCharArray());
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(factory.getKeyManagers(), trust, null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new InvalidKeysException(
                    "the JDK cannot use the keys of ssl.keystore.location: " + e.getMessage(), e);
        }
    }

    /// Without `authorities`, it trusts the JVM's default truststore.
    static TrustManagerFactory trusting(List<X509Certificate> authorities) throws InvalidKeysException {
        try {
            KeyStore store = emptyStore();
            for (X509Certificate each : authorities) store.setCertificateEntry("authority " + store.size(), each);
            TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
            factory.init(authorities.isEmpty() ? null : store);
            return factory;
        } catch (GeneralSecurityException | IOException e) {
            throw new InvalidKeysException("the JDK cannot use the trusted certificates: " + e.getMessage(), e);
        }
    }

    /// JKS, because the key manager reads the key in every handshake, and PKCS12 would derive a key each time.
    private static KeyStore emptyStore() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        return store;
    }

    /// A context for a client without a certificate, which trusts only `authorities`.
    public static SSLContext ofClient(List<X509Certificate> authorities) throws InvalidKeysException {
        return context(List.of(), trusting(authorities).getTrustManagers());
    }
}
