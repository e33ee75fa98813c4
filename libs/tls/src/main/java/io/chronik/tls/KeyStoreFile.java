package io.chronik.tls;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.UnrecoverableKeyException;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A keystore or truststore in one of the JDK's formats: PKCS12, JKS or JCEKS.
final class KeyStoreFile {
    private static final Logger LOG = LoggerFactory.getLogger(KeyStoreFile.class);
    private static final int JKS_MAGIC = 0xfeedfeed;
    private static final int JCEKS_MAGIC = 0xcececece;
    /// A DER sequence whose length has the long or the indefinite form.
    private static final int PKCS12_START = 0x308;

    private final KeyStore store;
    private final String location;
    private final String passwordSetting;
    private final @Nullable String password;

    private KeyStoreFile(KeyStore store, String prefix, @Nullable String password) {
        this.store = store;
        this.location = prefix + ".location";
        this.passwordSetting = prefix + ".password";
        this.password = password;
    }

    /// The format, by the first bytes; empty when it is none of the three.
    static Optional<String> typeOf(byte[] content) {
        if (content.length < Integer.BYTES) return Optional.empty();
        int start = ByteBuffer.wrap(content).getInt();
        if (start == JKS_MAGIC) return Optional.of("JKS");
        if (start == JCEKS_MAGIC) return Optional.of("JCEKS");
        return start >>> 20 == PKCS12_START ? Optional.of("PKCS12") : Optional.empty();
    }

    /// `prefix` is `ssl.keystore` or `ssl.truststore`, for messages.
    static KeyStoreFile open(String type, byte[] content, @Nullable String password, String prefix)
            throws InvalidKeysException {
        try {
            return new KeyStoreFile(load(type, content, password), prefix, password);
        } catch (GeneralSecurityException | IOException e) {
            throw new InvalidKeysException(
                    prefix + ".location cannot be opened as " + type + ": "
                            + (e.getCause() instanceof UnrecoverableKeyException
                                    ? prefix + ".password is wrong"
                                    : "the file is damaged, or is not a keystore"),
                    e);
        }
    }

    private static KeyStore load(String type, byte[] content, @Nullable String password)
            throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance(type);
        try {
            store.load(new ByteArrayInputStream(content), (password == null ? "" : password).toCharArray());
        } catch (IOException e) {
            if (password != null) throw e;
            // Without its password, a store still shows the entries that are not encrypted.
            store.load(new ByteArrayInputStream(content), null);
        }
        return store;
    }

    /// Every private key with a certificate that `keyPassword` or the store's password opens; at least one.
    List<KeyEntry> keys(@Nullable String keyPassword) throws InvalidKeysException {
        List<KeyEntry> entries = new ArrayList<>();
        List<String> locked = new ArrayList<>();
        try {
            for (String alias : Collections.list(store.aliases())) {
                Certificate[] chain = store.getCertificateChain(alias);
                if (chain == null || chain.length == 0) continue;
                List<X509Certificate> certificates =
                        Arrays.stream(chain).map(X509Certificate.class::cast).toList();
                Optional<PrivateKey> key = key(alias, keyPassword).or(() -> key(alias, password));
                if (key.isPresent()) entries.add(KeyEntry.of(key.get(), certificates, location));
                else locked.add(alias);
            }
        } catch (GeneralSecurityException e) {
            throw new InvalidKeysException(location + ": the keys cannot be read: " + e.getMessage(), e);
        }
        if (entries.isEmpty())
            throw new InvalidKeysException(
                    locked.isEmpty()
                            ? location + " has no private key with a certificate" + passwordHint()
                            : location + ": the key " + locked.getFirst()
                                    + " cannot be decrypted; set ssl.key.password to its password");
        if (!locked.isEmpty())
            LOG.atWarn()
                    .addKeyValue("aliases", locked)
                    .log("ssl.key.password does not open these keys of ssl.keystore.location; they are not used");
        return entries;
    }

    private Optional<PrivateKey> key(String alias, @Nullable String secret) {
        try {
            return store.getKey(alias, (secret == null ? "" : secret).toCharArray()) instanceof PrivateKey key
                    ? Optional.of(key)
                    : Optional.empty();
        } catch (GeneralSecurityException wrongPassword) {
            return Optional.empty();
        }
    }

    /// The trusted certificates and, as in the JDK, the own certificate of each key entry; at least one.
    List<X509Certificate> trusted() throws InvalidKeysException {
        List<X509Certificate> found = new ArrayList<>();
        try {
            for (String alias : Collections.list(store.aliases()))
                if (store.getCertificate(alias) instanceof X509Certificate certificate) found.add(certificate);
        } catch (GeneralSecurityException e) {
            throw new InvalidKeysException(location + ": the certificates cannot be read: " + e.getMessage(), e);
        }
        if (found.isEmpty())
            throw new InvalidKeysException(location + " has no trusted certificate" + passwordHint()
                    + "; add the CA with `keytool -importcert`, or name its PEM file");
        return found;
    }

    private String passwordHint() {
        return password == null ? " that can be read without " + passwordSetting : "";
    }
}
