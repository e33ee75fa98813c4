package io.chronik.tls;

import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.security.Provider;
import java.util.List;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.PEMEncryptedKeyPair;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.bc.BcPEMDecryptorProvider;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;
import org.bouncycastle.pkcs.PKCSException;
import org.bouncycastle.pkcs.jcajce.JcePKCSPBEInputDecryptorProviderBuilder;
import org.bouncycastle.util.io.pem.PemHeader;
import org.bouncycastle.util.io.pem.PemObject;

/// Converts the private keys that OpenSSL writes and the JDK does not read to unencrypted PKCS8. It is a class of its
/// own so that Bouncy Castle is loaded only for such a key. Bouncy Castle reports damaged input with unchecked
/// exceptions.
final class OpenSslKeys {
    /// Slow to make, and never installed in the JVM.
    private static final class Ciphers {
        static final Provider PROVIDER = new BouncyCastleProvider();
    }

    private OpenSslKeys() {}

    /// PKCS1, SEC1 or OpenSSL's format for DSA. `kind` is the label of the PEM block.
    static byte[] ofTraditional(String kind, byte[] der, String what) throws InvalidKeysException {
        try {
            return ((PEMKeyPair) decode(new PemObject(kind, der)))
                    .getPrivateKeyInfo()
                    .getEncoded();
        } catch (IOException | RuntimeException e) {
            throw new InvalidKeysException(what + " has a damaged " + kind, e);
        }
    }

    /// Like [#ofTraditional], but encrypted as the header `DEK-Info` says.
    static byte[] ofEncryptedTraditional(String kind, String dekInfo, byte[] encrypted, String password, String what)
            throws InvalidKeysException {
        try {
            var headers = List.of(new PemHeader("Proc-Type", "4,ENCRYPTED"), new PemHeader("DEK-Info", dekInfo));
            return ((PEMEncryptedKeyPair) decode(new PemObject(kind, headers, encrypted)))
                    .decryptKeyPair(new BcPEMDecryptorProvider(utf8Bytes(password)))
                    .getPrivateKeyInfo()
                    .getEncoded();
        } catch (IOException | RuntimeException e) {
            throw undecryptable(what, e);
        }
    }

    /// PKCS8 with an encryption that the JDK lacks, such as PBES2 with 3DES or with scrypt.
    static byte[] ofEncryptedPkcs8(byte[] der, String password, String what) throws InvalidKeysException {
        try {
            return new PKCS8EncryptedPrivateKeyInfo(der)
                    .decryptPrivateKeyInfo(new JcePKCSPBEInputDecryptorProviderBuilder()
                            .setProvider(Ciphers.PROVIDER)
                            .build(password.toCharArray()))
                    .getEncoded();
        } catch (IOException | PKCSException | RuntimeException e) {
            throw undecryptable(what, e);
        }
    }

    /// Hands a block that [Pem] has read to Bouncy Castle, whose decoders are reachable only through its parser.
    private static Object decode(PemObject block) throws IOException {
        try (PEMParser decoder = new PEMParser(Reader.nullReader()) {
            @Override
            public PemObject readPemObject() {
                return block;
            }
        }) {
            return decoder.readObject();
        }
    }

    /// OpenSSL derives the key from the password's bytes, and Bouncy Castle takes each character here for one byte.
    private static char[] utf8Bytes(String password) {
        return new String(password.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1).toCharArray();
    }

    private static InvalidKeysException undecryptable(String what, Exception cause) {
        return new InvalidKeysException(
                what + " cannot be decrypted: the password is wrong (ssl.key.password), or the cipher is not supported;"
                        + " `openssl pkcs8 -topk8 -v2 aes256` converts a key to one that is",
                cause);
    }
}
