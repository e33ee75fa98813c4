package io.chronik.commands.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.protocol.Failure;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecurityPropertiesCheckTest {
    private static final String LOGIN = "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule"
            + " required username=\"ann\" password=\"geheim-ü\";\n";

    @TempDir
    private Path directory;

    @Test
    void aJaasConfigIsReadInAnyCommonEncoding() throws IOException {
        String text = "security.protocol=SASL_PLAINTEXT\r\nsasl.mechanism=SCRAM-SHA-512\r\n" + LOGIN;
        for (Charset encoding : List.of(UTF_8, UTF_16LE, UTF_16BE))
            for (String mark : List.of("", "\ufeff"))
                assertThat(read((mark + text).getBytes(encoding)).values().get("sasl.jaas.config"))
                        .as(encoding + mark)
                        .contains("password=\"geheim-ü\"");
        assertThatThrownBy(() -> read(text.getBytes(ISO_8859_1)))
                .isInstanceOf(Failure.class)
                .hasMessageContaining("line 3 is not in UTF-8; save the file as UTF-8")
                .hasMessageNotContaining("geheim");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        LOGIN                                                       | line 1: sasl.jaas.config: has no effect without security.protocol=SASL_SSL
        ssl.truststore.location=/a                                  | line 1: ssl.truststore.location: has no effect without security.protocol=SSL
        security.protocol=SASL_SSL;LOGIN                            | line 2: sasl.jaas.config: requires sasl.mechanism, for example SCRAM-SHA-512
        security.protocol=SASL_SSL;sasl.mechanism=PLAIN;sasl.jaas.config=a.B required x="1" | line 3: sasl.jaas.config: JAAS config entry not terminated by semi-colon; the expected format
        security.protocol=SASL_SSL;sasl.mechanism=PLAIN;sasl.jaas.config=a.B required password=a b geheim | Value not specified for key a word in JAAS config; the expected format
        security.protocol=SSL;ssl.truststore.location=/none         | line 2: ssl.truststore.location: /none: there is no such file
        security.protocol=SSL;ssl.truststore.location=PEM           | is in PEM format; add ssl.truststore.type=PEM
        security.protocol=SSL;ssl.keystore.type=PEM;ssl.keystore.location=OTHER | is not in PEM format, but ssl.keystore.type is PEM
        sasl.username=ann                                           | line 1: sasl.username is not a Kafka client property; use sasl.jaas.config
        ssl.ca.location=/a                                          | line 1: ssl.ca.location is not a Kafka client property; use ssl.truststore.location
        """)
    void aMistakeIsReportedWithItsLine(String lines, String problem) throws IOException {
        Path pem = Files.writeString(directory.resolve("a.pem"), "# mine\n-----BEGIN CERTIFICATE-----\n");
        Path other = Files.write(directory.resolve("a.jks"), new byte[] {-2, -19, -2, -19});
        String text = lines.replace(";", "\n")
                .replace("LOGIN", LOGIN.strip())
                .replace("PEM\n", "PEM\n")
                .replaceFirst("location=PEM", "location=" + pem)
                .replaceFirst("location=OTHER", "location=" + other);
        assertThatThrownBy(() -> SecurityPropertiesCheck.of(read(text.getBytes(UTF_8))))
                .isInstanceOf(Failure.class)
                .hasMessageContaining(problem)
                .hasMessageNotContaining("geheim");
    }

    @Test
    void validPropertiesPass() throws IOException {
        Path pem = Files.writeString(directory.resolve("a.pem"), "-----BEGIN CERTIFICATE-----\n");
        String text = "security.protocol=SASL_SSL\nsasl.mechanism=SCRAM-SHA-512\nssl.truststore.type=PEM\n"
                + "ssl.truststore.location=" + pem + "\n" + LOGIN;
        ClientProperties properties = read(text.getBytes(UTF_8));
        assertThatCode(() -> SecurityPropertiesCheck.of(properties)).doesNotThrowAnyException();
        assertThatCode(() -> SecurityPropertiesCheck.of(new ClientProperties())).doesNotThrowAnyException();
    }

    private ClientProperties read(byte[] content) throws IOException {
        ClientProperties properties = new ClientProperties();
        properties.readFile(Files.write(directory.resolve("client.properties"), content));
        return properties;
    }
}
