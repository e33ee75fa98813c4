package io.chronik.host.config.sasl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.host.config.sasl.JaasEntry.Malformed;
import io.chronik.server.security.Corruption;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.JaasContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JaasEntryTest {
    private static final String[] PARTS = {
        "org.apache.kafka.common.security.plain.PlainLoginModule",
        "required",
        "OPTIONAL",
        "user_a",
        "=",
        ";",
        "\"",
        "'",
        " ",
        "\n",
        "a b",
        "\\\"",
        "\\n",
        "\\101",
        "//",
        "/*",
        "*/",
        "/",
        "12",
        "-",
        "x=\"y\"",
        "user_b=\"p;=w\"",
        " required ",
        "#"
    };

    @Test
    void readsWhatKafkasFilesHave() throws Malformed {
        // When
        JaasEntry text = JaasEntry.parse("""
                org.apache.kafka.common.security.plain.PlainLoginModule required
                  username="admin" password='a"b'  // for other brokers
                  user_admin="a;b=\\"c\\"" user_alice=plain;
                """);

        // Then
        assertThat(text.module()).endsWith("PlainLoginModule");
        assertThat(text.options()).containsEntry("user_admin", "a;b=\"c\"").containsEntry("user_alice", "plain");
        assertThat(text).asString().doesNotContain("a;b");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                      | names no login module
        Module                  | `required` must follow
        Module user_a="x";      | `required` must follow
        Module required a="x"   | it must end with a semicolon
        Module required a;      | option 1 has no =
        Module required a=;     | option 1 has no value
        Module required a="x" = | the name of an option is missing
        Module required; x      | nothing may follow
        """)
    void saysWhatIsWrong(String text, String expected) {
        assertThatThrownBy(() -> JaasEntry.parse(text)).hasMessageContaining(expected);
    }

    /// Parts of such texts in any order: what Kafka takes is read the same, and what it does not take is refused.
    @Test
    @Tag("slow")
    void readsWhatKafkaReads() {
        int taken = 0;
        for (long seed = 0; seed < Corruption.count(20_000); seed++) {
            String text = text(new Random(seed));
            Optional<JaasEntry> kafkas = kafkas(text);
            assertThat(ours(text)).as("seed " + seed + ": " + text).isEqualTo(kafkas);
            if (kafkas.isPresent()) taken++;
        }
        assertThat(taken).isGreaterThan(1_000);
    }

    private static String text(Random random) {
        StringBuilder text = new StringBuilder("Module required user_x=\"1\" ");
        for (int i = random.nextInt(6); i > 0; i--) text.append(PARTS[random.nextInt(PARTS.length)]);
        return random.nextInt(4) == 0 ? text.toString() : text.append(" ;").toString();
    }

    private static Optional<JaasEntry> ours(String text) {
        try {
            return Optional.of(JaasEntry.parse(text));
        } catch (Malformed malformed) {
            return Optional.empty();
        }
    }

    private static Optional<JaasEntry> kafkas(String text) {
        try {
            AppConfigurationEntry entry = JaasContext.loadServerContext(
                            new ListenerName("x"), "PLAIN", Map.of("plain.sasl.jaas.config", new Password(text)))
                    .configurationEntries()
                    .getFirst();
            if (entry.getOptions().containsKey(null)) return Optional.empty(); // Kafka takes options without a name.
            Map<String, String> options = new HashMap<>();
            entry.getOptions().forEach((name, value) -> options.put(name, (String) value));
            return Optional.of(new JaasEntry(entry.getLoginModuleName(), options));
        } catch (RuntimeException refused) {
            return Optional.empty();
        }
    }
}
