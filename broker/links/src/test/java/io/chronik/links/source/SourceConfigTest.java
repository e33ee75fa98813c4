package io.chronik.links.source;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.security.JaasContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SourceConfigTest {
    private static final String ADDRESS = "kafka-1:9092";
    private static final String SECRET = "S3cr3tValue";
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule";
    private static final String ENTRY = PLAIN + " required username=\"alice\" password=\"" + SECRET + "\";";
    private static final int ROUNDS = 2_000 * Integer.getInteger("test.scale", 1);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "metric.reporters                   | a.Reporter | metric.reporters is not a property",
                "config.providers                   | file       | does not load classes or config providers",
                "sasl.login.class                   | a.Login    | does not load classes",
                "ssl.engine.factory.class           | a.Factory  | does not load classes",
                "sasl.login.callback.handler.class  | a.Handler  | applies only to OAUTHBEARER",
                "security.providers                 | a.Provider | security.providers is not a property",
                "ssl.truststore.location            | ca.pem     | does not read files on the nodes",
                "ssl.keystore.type                  | PKCS11     | must be PEM",
                "ssl.keystore.key                   | key        | needs both",
                "sasl.mechanisms                    | PLAIN      | did you mean sasl.mechanism",
                "sasl.mechanism                     | GSSAPI     | must be one of PLAIN",
                "sasl.password                      | other      | are both set",
                "security.protocol                  | TLS        | security.protocol has an invalid value",
                "security.protocol                  | SSL        | has no effect with security.protocol=SSL",
                "request.timeout.ms                 | soon       | request.timeout.ms has an invalid value",
                "bootstrap.servers                  | other:9092 | differs from the link's source address",
                "S3cr3tValue                        | ;          | may be part of a password",
                "sasl.jaas.config | a.OtherLoginModule required password=\"S3cr3tValue\"; | must name the login module",
            })
    void aPropertyThatIsUnsafeOrHasNoEffectIsRejected(String name, String value, String message) {
        Map<String, String> properties = plain(ENTRY);
        properties.put(name, value);

        assertThatThrownBy(() -> SourceConfig.of(ADDRESS, properties))
                .isInstanceOf(InvalidSourceConfig.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining(SECRET);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "sasl.oauthbearer.token.endpoint.url | file:///token     | an http or https URL",
                "sasl.login.callback.handler.class   | a.Handler         | a link loads no other class",
                "sasl.oauthbearer.assertion.file     | assertion.jwt     | is not a property",
                "sasl.jaas.config | org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required"
                        + " ssl.truststore.location=\"ca.jks\"; | unknown option",
            })
    void oauthReadsNoFileAndLoadsNoOtherClass(String name, String value, String message) {
        Map<String, String> properties = new HashMap<>(Map.of(
                "security.protocol", "SASL_SSL",
                "sasl.mechanism", "OAUTHBEARER",
                "sasl.oauthbearer.token.endpoint.url", "https://issuer.example/token",
                "sasl.oauthbearer.client.credentials.client.id", "link",
                "sasl.oauthbearer.client.credentials.client.secret", SECRET));
        assertThat(SourceConfig.of(ADDRESS, properties).summary()).isEqualTo("SASL_SSL, OAUTHBEARER as link");
        properties.put(name, value);

        assertThatThrownBy(() -> SourceConfig.of(ADDRESS, properties)).hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "kafka", "kafka:0", ":9092", "kafka:9092,", "a:99999", "alice:S3cr3tValue@kafka:9092"})
    void anInvalidAddressIsRejectedWithoutQuotingIt(String address) {
        assertThatThrownBy(() -> SourceConfig.of(address, Map.of()))
                .hasMessageContaining("write HOST:PORT")
                .hasMessageNotContaining(SECRET);
    }

    @Test
    void noDescriptionContainsThePassword() {
        SourceConfig config = SourceConfig.of(ADDRESS + ", [::1]:9093", plain(ENTRY));

        assertThat(config).hasToString("kafka-1:9092,[::1]:9093 (SASL_SSL, PLAIN as alice)");
        assertThat(SourceErrors.describe(new KafkaException("cannot parse\n" + SECRET), config))
                .endsWith("cannot parse [hidden]");
    }

    @Test
    void anyPasswordReachesKafkasLoginModuleUnchanged() {
        Random random = new Random(1);
        String alphabet = "\"\\';= \n\r\t/*${}017anéЖ€";
        for (int round = 0; round < ROUNDS / 10; round++) {
            StringBuilder password = new StringBuilder();
            for (int left = 1 + random.nextInt(12); left > 0; left--)
                password.append(alphabet.charAt(random.nextInt(alphabet.length())));
            Map<String, String> properties = Map.of(
                    "security.protocol", "SASL_SSL",
                    "sasl.mechanism", "PLAIN",
                    "sasl.username", "alice",
                    "sasl.password", password.toString());

            assertThat(Map.<String, Object>copyOf(
                            parsedByKafka(SourceConfig.of(ADDRESS, properties)).getOptions()))
                    .isEqualTo(Map.of("username", "alice", "password", password.toString()));
        }
    }

    @Test
    void aDamagedJaasEntryIsRejectedWithoutThePasswordOrParsesInKafka() {
        Random random = new Random(2);
        String alphabet = "\"\\';= \n/*x1";
        int rejected = 0;
        for (int round = 0; round < ROUNDS; round++) {
            StringBuilder entry = new StringBuilder(ENTRY);
            int at = PLAIN.length() - 3 + random.nextInt(ENTRY.length() - PLAIN.length() + 3);
            if (random.nextBoolean()) entry.deleteCharAt(at);
            else entry.insert(at, alphabet.charAt(random.nextInt(alphabet.length())));
            try {
                SourceConfig config = SourceConfig.of(ADDRESS, plain(entry.toString()));
                assertThat(parsedByKafka(config).getLoginModuleName()).isEqualTo(PLAIN);
            } catch (InvalidSourceConfig invalid) {
                assertThat(invalid.getMessage()).doesNotContain(SECRET.substring(0, 4), SECRET.substring(6));
                rejected++;
            }
        }
        assertThat(rejected).isBetween(ROUNDS / 4, ROUNDS - 1);
    }

    private static AppConfigurationEntry parsedByKafka(SourceConfig config) {
        Object entry = new AdminClientConfig(config.clientProperties("test")).getPassword("sasl.jaas.config");
        return JaasContext.loadClientContext(Map.of("sasl.jaas.config", requireNonNull(entry)))
                .configurationEntries()
                .getFirst();
    }

    private static Map<String, String> plain(String entry) {
        return new HashMap<>(
                Map.of("security.protocol", "SASL_SSL", "sasl.mechanism", "PLAIN", "sasl.jaas.config", entry));
    }
}
