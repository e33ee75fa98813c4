package io.chronik.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.tls.TestCa.Identity;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The layouts of keystores and PEM files that operators have.
class KeyFilesTest {
    private static final String KEYSTORE = "ssl.keystore.location";
    private static final String TRUSTSTORE = "ssl.truststore.location";

    private final TestCa authority = new TestCa();
    private final Identity node = authority.issue("CN=node");

    @TempDir
    Path directory;

    KeyFilesTest() throws Exception {}

    private static KeyFiles files(Object... pairs) {
        Map<String, String> settings = new HashMap<>();
        for (int i = 0; i < pairs.length; i += 2) settings.put(pairs[i].toString(), pairs[i + 1].toString());
        return new KeyFiles(settings);
    }

    private static KeyMaterial read(Object... pairs) throws InvalidKeysException {
        KeyFiles files = files(pairs);
        return files.material(files.read());
    }

    private Path write(KeyStore store, String password) throws Exception {
        Path file = directory.resolve("store");
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, password.toCharArray());
        }
        return file;
    }

    @ParameterizedTest
    @CsvSource({"JKS,''", "JCEKS,''", "PKCS12,JKS", "JKS,pkcs12", "JCEKS,JKS", "PKCS12,PEM"})
    @Tag("slow")
    void theContentDeterminesTheFormatAndTheKeyMayHaveItsOwnPassword(String actual, String named) throws Exception {
        // Given
        Path store = write(node.store(actual, "of key"), "of store");

        // When
        KeyMaterial keys = read(
                KEYSTORE,
                store,
                "ssl.keystore.type",
                named,
                "ssl.keystore.password",
                "of store",
                "ssl.key.password",
                "of key");

        // Then
        assertThat(keys.key()).isEqualTo(node.keys().getPrivate());
        assertThat(keys.chain()).containsExactly(node.certificate(), authority.certificate());
    }

    @Test
    void everyKeyOfAStoreIsRead() throws Exception {
        // Given
        Identity other = authority.issue("CN=other", "Ed25519");
        KeyStore store = node.store("JKS", "secret");
        store.setCertificateEntry("caroot", authority.certificate());
        store.setKeyEntry(
                "other", other.keys().getPrivate(), "secret".toCharArray(), new Certificate[] {other.certificate()});

        // When
        KeyMaterial keys = read(KEYSTORE, write(store, "secret"), "ssl.keystore.password", "secret");

        // Then
        assertThat(keys.entries())
                .extracting(KeyEntry::certificate)
                .containsExactlyInAnyOrder(node.certificate(), other.certificate());
    }

    @Test
    void aKeyEntryIsTrustedAndAJksTruststoreNeedsNoPassword() throws Exception {
        Path store = write(node.store("JKS", "secret"), "secret");
        assertThat(read(KEYSTORE, store, "ssl.keystore.password", "secret", TRUSTSTORE, store)
                        .authorities())
                .containsExactly(node.certificate());
    }

    @Test
    void keyAndCertificatesMayBeInAnyOrder() throws Exception {
        // Given
        String text = TestCa.pem(new TestCa().certificate(), authority.certificate()) + node.keyPem() + node.chainPem();

        // When
        KeyMaterial keys = read(KEYSTORE, Files.writeString(directory.resolve("all.pem"), text));

        // Then
        assertThat(keys.chain()).containsExactly(node.certificate(), authority.certificate());
    }

    @ParameterizedTest
    @CsvSource({"''", "' '", "\\n"})
    void inlinePemNeedsNoLineBreaks(String lineBreak) throws Exception {
        KeyMaterial keys = read(
                "ssl.keystore.key", node.keyPem().replace("\n", lineBreak),
                "ssl.keystore.certificate.chain", node.chainPem().replace("\n", lineBreak));
        assertThat(keys.certificate()).isEqualTo(node.certificate());
    }

    @Test
    void aSettingThatAnotherOverridesIsReported() throws Exception {
        KeyFiles files =
                files(KEYSTORE, node.writePem(directory.resolve("node.pem")), "ssl.keystore.certificate.chain", "text");
        assertThat(files.overridden(files.read()))
                .containsExactly("ssl.keystore.location is ignored: ssl.keystore.certificate.chain is set");
    }

    @Test
    void eachMistakeNamesTheSettingToCorrect() throws Exception {
        Path store = write(node.store("PKCS12", "of key"), "secret");
        Path pem = node.writePem(directory.resolve("node.pem"));
        Path foreign = Files.writeString(
                directory.resolve("other.key"), authority.issue("CN=other").keyPem());
        Path text = Files.writeString(directory.resolve("text"), "MIIKxQIBAzCC");

        assertRejected("ssl.keystore.password is wrong", KEYSTORE, store, "ssl.keystore.password", "wrong");
        assertRejected("set ssl.key.password", KEYSTORE, store, "ssl.keystore.password", "secret");
        assertRejected("without ssl.truststore.password", KEYSTORE, pem, TRUSTSTORE, store);
        assertRejected("ssl.keystore.type PKCS11 is not supported", KEYSTORE, pem, "ssl.keystore.type", "PKCS11");
        assertRejected("does not match the certificate", KEYSTORE, pem, "chronik.ssl.key.location", foreign);
        assertRejected("is not a PEM, PKCS12, JKS or JCEKS file", KEYSTORE, text);
        assertRejected("is a directory", KEYSTORE, directory);
        assertThatThrownBy(() -> read(KEYSTORE, node.keyPem()))
                .hasMessage("ssl.keystore.location must name a file, but has PEM text");
    }

    @Test
    void aPemKeyThatKafkasClientCannotReadIsRejectedWithTheFix() throws Exception {
        Path pem = authority.issue("CN=ann", "Ed25519").writePem(directory.resolve("ann.pem"));
        assertThatThrownBy(() -> ClientPemKeys.inline(Map.of("ssl.keystore.type", "PEM", KEYSTORE, pem.toString())))
                .hasMessageContaining("ssl.keystore.type=PKCS12");
    }

    private static void assertRejected(String message, Object... settings) {
        assertThatThrownBy(() -> read(settings))
                .isInstanceOf(InvalidKeysException.class)
                .hasMessageContaining(message);
    }
}
