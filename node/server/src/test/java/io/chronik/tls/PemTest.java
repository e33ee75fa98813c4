package io.chronik.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.server.security.Corruption;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.PrivateKey;
import java.security.Provider;
import java.security.interfaces.DSAPrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.RSAPrivateKey;
import java.util.List;
import java.util.Random;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.crypto.util.PBKDF2Config;
import org.bouncycastle.crypto.util.PBKDFConfig;
import org.bouncycastle.crypto.util.ScryptConfig;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.MiscPEMGenerator;
import org.bouncycastle.openssl.PEMEncryptor;
import org.bouncycastle.openssl.PKCS8Generator;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.openssl.jcajce.JcePEMEncryptorBuilder;
import org.bouncycastle.operator.OutputEncryptor;
import org.bouncycastle.pkcs.jcajce.JcePKCSPBEOutputEncryptorBuilder;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PemTest {
    private static final String PASSWORD = "secret";
    private static final Provider CIPHERS = new BouncyCastleProvider();

    private final TestCa.Identity node = new TestCa().issue("CN=node");

    PemTest() throws Exception {}

    @Test
    void whatStandsAroundTheBlocksIsPassedOver() throws Exception {
        // Given
        String text =
                "Bag Attributes\r\n  friendlyName: node\r\n" + node.keyPem().replace("\n", "\r\n")
                        + "\r\n-- chain --\r\n" + node.chainPem().replace("\n", "\r\n") + "the end";

        // Then
        assertThat(Pem.key(text, null, "node.pem")).isEqualTo(node.keys().getPrivate());
        assertThat(Pem.certificates(text, "node.pem"))
                .containsExactly(node.certificate(), node.authority().certificate());
    }

    @Test
    void anEncryptedKeyNeedsItsPassword() throws Exception {
        // Given
        String text = node.keyPem(PASSWORD);

        // Then
        assertThat(Pem.key(text, PASSWORD, "key.pem")).isEqualTo(node.keys().getPrivate());
        assertThatThrownBy(() -> Pem.key(text, null, "key.pem"))
                .isInstanceOf(InvalidKeysException.class)
                .hasMessageContaining("no password was given");
        assertThatThrownBy(() -> Pem.key(text, "another", "key.pem"))
                .isInstanceOf(InvalidKeysException.class)
                .hasMessageContaining("the password is wrong");
    }

    @ParameterizedTest
    @CsvSource({"RSA,", "RSA,AES-256-CBC", "EC,", "EC,DES-EDE3-CBC", "DSA,"})
    @Tag("slow")
    void readsOpenSslsTraditionalFormats(String algorithm, @Nullable String cipher) throws Exception {
        // Given
        PrivateKey key = node.authority().issue("CN=node", algorithm).keys().getPrivate();
        String text = "-----BEGIN EC PARAMETERS-----\nBggqhkjOPQMBBw==\n-----END EC PARAMETERS-----\n"
                + traditional(key, cipher);
        assertThat(text).contains("BEGIN " + algorithm + " PRIVATE KEY");

        // Then
        for (String written : List.of(text, text.replace("\n", "\r\n"), text.replace("\n", " ")))
            assertThat(secretOf(Pem.key(written, PASSWORD, "key.pem"))).isEqualTo(secretOf(key));
        if (cipher != null) {
            assertThatThrownBy(() -> Pem.key(text, null, "key.pem")).hasMessageContaining("no password was given");
            assertThatThrownBy(() -> Pem.key(text, "another", "key.pem")).hasMessageContaining("password is wrong");
        }
    }

    private static BigInteger secretOf(PrivateKey key) {
        return switch (key) {
            case RSAPrivateKey rsa -> rsa.getPrivateExponent();
            case ECPrivateKey curve -> curve.getS();
            default -> ((DSAPrivateKey) key).getX();
        };
    }

    /// As OpenSSL writes it: an EC key names its curve.
    private static String traditional(PrivateKey key, @Nullable String cipher) throws Exception {
        PrivateKeyInfo info = PrivateKeyInfo.getInstance(key.getEncoded());
        if (key instanceof ECPrivateKey curve)
            info = new PrivateKeyInfo(
                    info.getPrivateKeyAlgorithm(),
                    new org.bouncycastle.asn1.sec.ECPrivateKey(
                            256, curve.getS(), info.getPrivateKeyAlgorithm().getParameters()));
        PEMEncryptor encryptor = cipher == null
                ? null
                : new JcePEMEncryptorBuilder(cipher).setProvider(CIPHERS).build(PASSWORD.toCharArray());
        return TestCa.pem(new MiscPEMGenerator(info, encryptor).generate());
    }

    @Test
    void readsPkcs8WithEncryptionsThatTheJdkLacks() throws Exception {
        PBKDFConfig pbkdf2 = new PBKDF2Config.Builder().build();
        for (PBKDFConfig derivation : List.of(pbkdf2, new ScryptConfig.Builder(1_024, 8, 1).build())) {
            // Given
            OutputEncryptor encryptor = new JcePKCSPBEOutputEncryptorBuilder(
                            derivation,
                            derivation.equals(pbkdf2) ? PKCS8Generator.DES3_CBC : PKCS8Generator.AES_128_CBC)
                    .setProvider(CIPHERS)
                    .build(PASSWORD.toCharArray());
            String text = TestCa.pem(new JcaPKCS8Generator(node.keys().getPrivate(), encryptor).generate());

            // Then
            assertThat(Pem.key(text, PASSWORD, "key.pem")).isEqualTo(node.keys().getPrivate());
        }
    }

    /// A damaged file is read as what it still says, or refused with its name, never by another exception.
    @Test
    void whateverTheFileHasItGetsAnAnswer() throws Exception {
        int refused = 0;
        PrivateKey key = node.keys().getPrivate();
        for (String text : List.of(
                node.keyPem() + node.chainPem(),
                node.keyPem(PASSWORD),
                traditional(key, null),
                traditional(key, "AES-128-CBC"))) {
            byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
            for (long seed = 0; seed < Corruption.count(100); seed++) {
                String corrupted = new String(Corruption.of(bytes, new Random(seed)), StandardCharsets.ISO_8859_1);
                refused += refusals(corrupted, seed);
            }
        }
        assertThat(refused).isGreaterThan(100);
    }

    private static int refusals(String text, long seed) {
        int refused = 0;
        try {
            Pem.certificates(text, "spoilt.pem");
        } catch (InvalidKeysException e) {
            assertThat(e).as("seed %d", seed).hasMessageContaining("spoilt.pem");
            refused++;
        }
        try {
            Pem.key(text, PASSWORD, "spoilt.pem");
        } catch (InvalidKeysException e) {
            assertThat(e).as("seed %d", seed).hasMessageContaining("spoilt.pem");
            refused++;
        }
        return refused;
    }
}
