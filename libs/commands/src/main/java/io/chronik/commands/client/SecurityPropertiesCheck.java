package io.chronik.commands.client;

import io.chronik.host.text.TextFile;
import io.chronik.protocol.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.security.JaasContext;

/// Validates the TLS and SASL properties before a client is created. Kafka clients silently ignore some mistakes
/// and then connect under the wrong identity, and they report others only with a stack trace.
final class SecurityPropertiesCheck {
    private static final String PROTOCOL = "security.protocol";
    private static final int BEGINNING_BYTES = 4_096;

    private final ClientProperties properties;
    private final Map<String, String> values;
    private final List<String> problems = new ArrayList<>();

    private SecurityPropertiesCheck(ClientProperties properties) {
        this.properties = properties;
        this.values = properties.values();
    }

    /// @throws Failure listing each problem and where the property was set, without revealing secrets
    static void of(ClientProperties properties) {
        SecurityPropertiesCheck check = new SecurityPropertiesCheck(properties);
        check.checkProtocol();
        check.checkSasl();
        check.checkStore("truststore", SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG);
        check.checkStore("keystore", SslConfigs.SSL_KEYSTORE_LOCATION_CONFIG);
        if (!check.problems.isEmpty()) throw new Failure(String.join("; ", check.problems));
    }

    /// Without `security.protocol`, the client ignores all other TLS and SASL properties.
    private void checkProtocol() {
        if (values.containsKey(PROTOCOL)) return;
        boolean encrypts = values.containsKey(SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG)
                || values.containsKey(SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG);
        if (values.containsKey(SaslConfigs.SASL_JAAS_CONFIG)) {
            add(SaslConfigs.SASL_JAAS_CONFIG, "has no effect without " + PROTOCOL + "=SASL_SSL; add that property");
        } else if (encrypts) {
            String name = values.containsKey(SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG)
                    ? SslConfigs.SSL_TRUSTSTORE_LOCATION_CONFIG
                    : SslConfigs.SSL_TRUSTSTORE_CERTIFICATES_CONFIG;
            add(
                    name,
                    "has no effect without " + PROTOCOL
                            + "=SSL, or SASL_SSL for password authentication; add one of them");
        }
    }

    private void checkSasl() {
        String jaasConfig = values.get(SaslConfigs.SASL_JAAS_CONFIG);
        if (!values.getOrDefault(PROTOCOL, "").startsWith("SASL_") || jaasConfig == null) return;
        if (!values.containsKey(SaslConfigs.SASL_MECHANISM) && !jaasConfig.contains("Krb5")) {
            add(
                    SaslConfigs.SASL_JAAS_CONFIG,
                    "requires " + SaslConfigs.SASL_MECHANISM + ", for example SCRAM-SHA-512; add that property");
        }
        try {
            var _ = JaasContext.loadClientContext(Map.of(SaslConfigs.SASL_JAAS_CONFIG, new Password(jaasConfig)));
        } catch (IllegalArgumentException | KafkaException e) {
            // The quoted part of the message may contain a piece of the password.
            String cause = String.valueOf(e.getMessage()).replaceAll("'.*'", "a word");
            add(
                    SaslConfigs.SASL_JAAS_CONFIG,
                    cause + "; the expected format is org.apache.kafka.common.security.scram.ScramLoginModule"
                            + " required username=\"ann\" password=\"...\";");
        }
    }

    private void checkStore(String store, String name) {
        String file = values.get(name);
        if (file == null) return;
        String type = "ssl." + store + ".type";
        try {
            boolean isPem = isPem(Path.of(file));
            if (isPem && !values.getOrDefault(type, "JKS").equalsIgnoreCase("PEM")) {
                add(name, file + " is in PEM format; add " + type + "=PEM");
            } else if (!isPem && values.getOrDefault(type, "").equalsIgnoreCase("PEM")) {
                add(name, file + " is not in PEM format, but " + type + " is PEM");
            }
        } catch (IOException e) {
            add(name, String.valueOf(e.getMessage()));
        }
    }

    private static boolean isPem(Path file) throws IOException {
        InputStream opened = TextFile.open(file);
        try (opened) {
            return new String(opened.readNBytes(BEGINNING_BYTES), StandardCharsets.ISO_8859_1).contains("-----BEGIN ");
        }
    }

    private void add(String name, String problem) {
        problems.add(properties.place(name) + ": " + name + ": " + problem);
    }
}
