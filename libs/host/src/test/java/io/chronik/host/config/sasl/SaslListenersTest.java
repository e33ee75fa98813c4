package io.chronik.host.config.sasl;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.host.config.ConfigProblem;
import io.chronik.host.config.NodeSettings;
import io.chronik.host.config.loader.NodeConfigLoader;
import io.chronik.host.config.loader.StartFlags;
import io.chronik.metadata.config.KafkaConfigCatalog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// JAAS files, JAAS options and security settings are honoured, reported or rejected.
class SaslListenersTest {
    private static final KafkaConfigCatalog CATALOG = new KafkaConfigCatalog();
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required ";
    private static final String BEARER =
            "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required ";
    private static final String JWKS = "sasl.oauthbearer.jwks.endpoint.url=";
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";

    private final Properties system = new Properties();
    private final List<String> settings = new ArrayList<>(List.of(
            "listeners=A://127.0.0.1:1,B://127.0.0.1:2,C://127.0.0.1:3",
            "listener.security.protocol.map=A:SASL_PLAINTEXT,B:SASL_PLAINTEXT,C:SASL_PLAINTEXT",
            "sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512"));

    @TempDir
    Path directory;

    private void jaasFile(String text) throws IOException {
        system.setProperty(
                JaasFile.PROPERTY,
                Files.writeString(directory.resolve("jaas.conf"), text).toString());
    }

    private SaslListeners read(String... more) {
        List<String> all = new ArrayList<>(settings);
        all.addAll(List.of(more));
        return SaslListeners.read(new NodeConfigLoader(CATALOG).load(null, Map.of(), all, StartFlags.NONE), system);
    }

    private static SaslConfig of(SaslListeners sasl, String listener) {
        return requireNonNull(sasl.configs().get(listener));
    }

    private void enableTokens() {
        settings.addAll(List.of(
                "sasl.enabled.mechanisms=OAUTHBEARER",
                JWKS + "https://issuer/keys",
                "sasl.oauthbearer.expected.issuer=issuer",
                "sasl.oauthbearer.expected.audience=kafka"));
    }

    @Test
    void theSettingWinsOverTheListenersSectionAndThatOverKafkaServer() throws IOException {
        // Given
        jaasFile("""
                // Sections for other programs are skipped.
                Client { org.apache.zookeeper.server.auth.DigestLoginModule required user_zk="z"; };
                KafkaServer {
                  %s;
                  %s user_ann="first";
                  %s user_ann="second" user_bob="b";
                };
                b.KafkaServer { %s user_of_b="b"; };
                c.KafkaServer { %s user_of_c="c"; };
                """.formatted(SCRAM, PLAIN, PLAIN, PLAIN, PLAIN));

        // When
        SaslListeners sasl = read("listener.name.c.plain.sasl.jaas.config=" + PLAIN + "user_set=\"s\";");

        // Then
        assertThat(of(sasl, "A").plainUsers()).isEqualTo(Map.of("ann", "first", "bob", "b"));
        assertThat(of(sasl, "B").plainUsers()).isEqualTo(Map.of("of_b", "b"));
        assertThat(of(sasl, "C").plainUsers()).isEqualTo(Map.of("set", "s"));
        assertThat(sasl.notices()).singleElement().asString().contains("c.KafkaServer", "takes precedence");
    }

    @Test
    void aPlaceholderInTheFileIsASystemProperty() throws IOException {
        jaasFile("KafkaServer { " + PLAIN + "user_ann=\"${java.version}\"; };");
        assertThat(of(read(), "A").plainUsers()).containsEntry("ann", System.getProperty("java.version"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        user_a="${env:HIDDEN}"; };                 | line 2 has a ${...} placeholder
        user_a="${HIDDEN}"; };                     | line 2 has a ${...} placeholder
        user_a="${{HIDDEN}}"; };                   | option user_a has a ${...} placeholder
        user_a "HIDDEN"; };                        | line 2: expected =
        user_a="HIDDEN"; }                         | it is malformed
        user_a="HIDDEN"; com.example.Ldap required; }; | com.example.Ldap: Chronik loads no login modules
        """)
    void aBadFileIsRejectedWithoutQuotingAPassword(String rest, String message) throws IOException {
        jaasFile("KafkaServer {\n" + PLAIN + rest);
        assertThatThrownBy(this::read)
                .isInstanceOf(ConfigProblem.class)
                .hasMessageContainingAll("jaas.conf", message)
                .hasMessageNotContaining("HIDDEN");
    }

    @Test
    void aMissingFileIsRejectedOnlyWhereItWouldBeUsed() {
        system.setProperty(JaasFile.PROPERTY, directory.resolve("none").toString());
        assertThatThrownBy(this::read).hasMessageContainingAll(JaasFile.PROPERTY, "there is no such file");

        settings.clear();
        assertThat(read().notices()).singleElement().asString().startsWith(JaasFile.PROPERTY + " is ignored");
    }

    @Test
    void whatHasNoEffectInTheFileIsReported() throws IOException {
        // Given
        jaasFile("""
                KafkaServer {
                  %s username="admin" password="HIDDEN" user_admin="HIDDEN";
                  %s user_bob="HIDDEN";
                  %s;
                  com.sun.security.auth.module.Krb5LoginModule required useKeyTab=true;
                };
                B.KafkaServer { %s; };
                """.formatted(PLAIN, SCRAM, BEARER, PLAIN));

        // Then
        assertThat(String.join("\n", read().notices()))
                .contains(
                        "password, username are ignored",
                        "user_bob is ignored: only PLAIN has users",
                        "OAuthBearerLoginModule is ignored on listener A",
                        "Chronik has no Kerberos",
                        "section B.KafkaServer")
                .doesNotContain("HIDDEN");
    }

    @Test
    void theTlsOptionsOfOauthBearerComeFromTheSettingOrTheFile() throws IOException {
        // Given
        enableTokens();
        jaasFile("KafkaServer { " + BEARER + "ssl.truststore.location=\"file.pem\"; };");

        // When
        SaslListeners sasl = read("listener.name.b.oauthbearer.sasl.jaas.config=" + BEARER
                + "ssl.truststore.password=\"HIDDEN\" ssl.endpoint.identification.algorithm=\"\";");

        // Then
        assertThat(requireNonNull(of(sasl, "A").bearer()).keysTls())
                .isEqualTo(Map.of("ssl.truststore.location", "file.pem"));
        SaslConfig.Bearer ofB = requireNonNull(of(sasl, "B").bearer());
        assertThat(ofB.keysTls()).isEqualTo(Map.of("ssl.truststore.password", "HIDDEN"));
        assertThat(ofB).asString().doesNotContain("HIDDEN");
        assertThat(sasl.notices()).anyMatch(line -> line.contains("is always verified"));
    }

    @Test
    void aRequiredScopeIsNotDroppedSilently() {
        enableTokens();
        assertThatThrownBy(() -> read("listener.name.a.oauthbearer.sasl.jaas.config=" + BEARER
                        + "unsecuredValidatorRequiredScope=\"kafka\";"))
                .hasMessageContaining("does not check scopes");
    }

    @Test
    void kafkasAllowListsAreEnforced() throws IOException {
        enableTokens();
        system.setProperty(ALLOWED_URLS, "https://other/keys, https://issuer/keys");
        assertThat(of(read(), "A").bearer()).isNotNull();
        assertThatThrownBy(() -> read(JWKS + "https://third/keys")).hasMessageContaining(ALLOWED_URLS);

        jaasFile("KafkaServer { " + BEARER + "; };");
        system.setProperty("org.apache.kafka.allowed.login.modules", "com.example.Other");
        assertThatThrownBy(this::read).hasMessageContaining("org.apache.kafka.allowed.login.modules");
    }

    @Test
    void keysComeOverPlainHttpOnlyFromAListedUrl() {
        // Given
        NodeSettings own = new NodeSettings(
                CATALOG,
                Map.of(
                        "sasl.enabled.mechanisms", "OAUTHBEARER",
                        "sasl.oauthbearer.jwks.endpoint.url", "http://key_cloak:8080/certs",
                        "sasl.oauthbearer.allow.unverified.issuer", "true",
                        "sasl.oauthbearer.allow.unverified.audience", "true"));
        List<String> unlisted = new ArrayList<>();
        List<String> listed = new ArrayList<>();

        // When
        new SaslConfigParser(own, "A", system, unlisted, new ArrayList<>()).read(false, JaasFile.NONE);
        system.setProperty(ALLOWED_URLS, "http://key_cloak:8080/certs");
        new SaslConfigParser(own, "A", system, listed, new ArrayList<>()).read(false, JaasFile.NONE);

        // Then
        assertThat(unlisted).singleElement().asString().contains("uses http://", ALLOWED_URLS);
        assertThat(listed).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        SASL_PLAINTEXT | ssl.truststore.location=x                         | no listener uses SSL or SASL_SSL
        SASL_SSL       | sasl.jaas.config=x                                | needs a listener and a mechanism
        SASL_SSL       | ssl.client.auth=required                          | set listener.name.a.ssl.client.auth
        SASL_PLAINTEXT | listener.name.a.ssl.keystore.location=x           | the listener's protocol is SASL_PLAINTEXT
        SASL_SSL       | listener.name.a.plain.ssl.client.auth=required    | take no mechanism
        SASL_SSL       | listener.name.controller.ssl.client.auth=none     | nodes always authenticate
        SASL_SSL       | sasl.oauthbearer.expected.issuer=x                | OAUTHBEARER is not in
        SASL_PLAINTEXT | listener.name.a.plain.sasl.jaas.config=x          | PLAIN is not in
        SSL            | listener.name.a.sasl.enabled.mechanisms=PLAIN     | does not use SASL
        PLAINTEXT      | sasl.enabled.mechanisms=PLAIN                     | until `chronik security init` has run
        """)
    void aSettingThatAppliesToNoListenerIsReported(String protocol, String setting, String reason) {
        // Given
        settings.clear();
        settings.addAll(List.of("listeners=A://127.0.0.1:1", "listener.security.protocol.map=A:" + protocol));
        if (protocol.endsWith("SSL")) settings.add("ssl.keystore.location=node.pem");

        // Then
        assertThat(read(setting).notices())
                .singleElement()
                .asString()
                .startsWith(setting.substring(0, setting.indexOf('=')) + " is ignored")
                .contains(reason);
    }

    @Test
    void settingsThatNameKafkasOwnClassesAreAccepted() {
        enableTokens();
        String kafka = "org.apache.kafka.common.security.";
        SaslListeners sasl = read(
                "sasl.jaas.config=" + PLAIN + "user_ann=\"pw\";",
                "sasl.login.callback.handler.class=" + kafka + "oauthbearer.OAuthBearerLoginCallbackHandler",
                "listener.name.a.principal.builder.class=" + kafka + "authenticator.DefaultKafkaPrincipalBuilder",
                "listener.name.a.oauthbearer.sasl.oauthbearer.jwt.validator.class=" + kafka
                        + "oauthbearer.BrokerJwtValidator",
                "listener.name.a.oauthbearer.sasl.server.callback.handler.class=" + kafka
                        + "oauthbearer.secured.OAuthBearerValidatorCallbackHandler",
                "listener.name.b.sasl.enabled.mechanisms=PLAIN");
        assertThat(of(sasl, "A").bearer()).isNotNull();
        assertThat(of(sasl, "B").plainUsers())
                .as("as in Kafka, the line needs a prefix")
                .isEmpty();
    }
}
