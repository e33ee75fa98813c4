package io.chronik.host.config.loader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.chronik.host.config.ConfigProblem;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.validation.DynamicConfigValidator;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.config.ConfigChange;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.config.Placeholder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.MatchResult;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.ConfigTransformer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigProvidersTest {
    private static final String PACKAGE = "org.apache.kafka.common.config.provider.";
    private static final String SECRET = "Tulips-in-May";
    private static final String JAAS = "listener.name.sasl_plaintext.plain.sasl.jaas.config";

    private final KafkaConfigCatalog catalog = new KafkaConfigCatalog();
    private final Map<String, String> environment = new HashMap<>(Map.of("SECRET", SECRET, "COUNT", "7"));

    @TempDir
    private Path root;

    @BeforeEach
    void writeSecrets() throws IOException {
        Files.createDirectories(root.resolve("open"));
        Files.createDirectories(root.resolve("open-not"));
        Files.writeString(root.resolve("open/users"), "ann=" + SECRET + "\n");
        Files.writeString(root.resolve("open/ann"), SECRET + "\n");
        Files.writeString(root.resolve("open-not/users"), "ann=" + SECRET + "\n");
        Files.createSymbolicLink(root.resolve("open/link"), root.resolve("open-not"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"${env:SECRET}", "${strimzi:SECRET}", "${file:ROOT/open/users:ann}", "${dir:ROOT/open:ann}"})
    void theProvidedValueIsThePassword(String placeholder) {
        NodeConfig config = load(withPassword(placeholder));
        assertThat(config.settings().set().get(JAAS)).endsWith("user_ann=\"" + SECRET + "\";");
        assertThat(config.notices()).noneMatch(line -> line.contains(SECRET));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ${env:MISSING}                          | the environment variable MISSING is not set
        ${env:a:SECRET}                         | takes only the name of a variable
        ${strimzi:COUNT}                        | allowlist.pattern does not allow the variable COUNT
        ${other:SECRET}                         | config.providers does not list a provider named other
        ${vault:a:b}                            | com.example.Vault, and Chronik loads no plug-ins
        ${file:ROOT/open/users:bob}             | has no key bob
        ${file:ROOT/open/none:ann}              | there is no such file
        ${file:ann}                             | needs a path
        ${file:ROOT/open-not/users:ann}         | allowed.paths does not allow
        ${file:ROOT/open/../open-not/users:ann} | allowed.paths does not allow
        ${file:ROOT/open/link/users:ann}        | allowed.paths does not allow
        ${dir:ROOT/open-not:users}              | allowed.paths does not allow
        ${dir:ROOT/open:../open-not/users}      | the name of a file directly in
        ${SECRET}                               | shell variables are not expanded here
        ${UNSET:-Tulips-in-May}                 | shell variables are not expanded here
        """)
    void aPlaceholderWithoutAValueStopsTheStart(String placeholder, String cause) {
        assertThat(problems(withPassword(placeholder)))
                .singleElement()
                .asString()
                .contains(JAAS + ": cannot resolve ${", cause, "(--set)")
                .doesNotContain(SECRET);
    }

    @Test
    void variablesDeclareProvidersAndHavePlaceholders() {
        // Given
        environment.put("KAFKA_CONFIG_PROVIDERS", "env");
        environment.put("KAFKA_CONFIG_PROVIDERS_ENV_CLASS", PACKAGE + "EnvVarConfigProvider");
        environment.put("KAFKA_NUM_PARTITIONS", "1${env:COUNT}${env:COUNT}");

        // When
        NodeConfig config = new NodeConfigLoader(catalog).load(null, environment, List.of(), StartFlags.NONE);

        // Then
        assertThat(config.topics().partitions()).isEqualTo(177);
        assertThat(config.notices()).isEmpty();
    }

    @Test
    void aProvidedValueIsNotResolvedAgain() {
        environment.put("ODD", "a${env:SECRET}$1");
        assertThat(load("ssl.key.password=${env:ODD}").settings().text("ssl.key.password"))
                .contains("a${env:SECRET}$1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "num.partitions",
                "compression.type",
                "listeners",
                "controller.quorum.voters",
                "listener.name.plaintext.max.connections"
            })
    void aSecretInTheWrongSettingIsNotQuoted(String setting) {
        assertThat(String.join("\n", problems(setting + "=${env:SECRET}")))
                .contains(setting)
                .doesNotContainIgnoringCase(SECRET);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        config.providers.file.param.allowed.path=/a    | did you mean config.providers.file.param.allowed.paths
        config.providers.file.allowed.paths=/a         | did you mean config.providers.file.param.allowed.paths
        config.providers.file.param.allowed.paths=a    | is not an absolute path
        config.providers.env.param.allowlist.pattern=( | is not a regular expression
        config.providers.env.class=${env:SECRET}       | cannot contain a placeholder
        """)
    void aRestrictionThatWouldNotHoldStopsTheStart(String setting, String cause) {
        assertThat(problems(setting)).singleElement().asString().contains(cause);
    }

    @Test
    void whatHasNoEffectNeedsNoValue() {
        NodeConfig config = load("num.io.threads=${env:MISSING}");
        assertThat(config.settings().set()).doesNotContainKey("num.io.threads");
        assertThat(config.notices())
                .anyMatch(line -> line.startsWith("num.io.threads is ignored"))
                .anyMatch(line -> line.startsWith("The config provider vault is ignored"));
    }

    @Test
    void aNamedGroupOfARegularExpressionIsNoPlaceholder() {
        String rules = "RULE:^CN=(?<user>.*)$/${user}/";
        assertThat(load("ssl.principal.mapping.rules=" + rules).settings().text("ssl.principal.mapping.rules"))
                .contains(rules);
    }

    @Test
    void dynamicChangesWithPlaceholdersAreRejected() {
        ConfigChange change = new ConfigChange("super.users", AlterConfigOp.OpType.SET, "User:${env:SECRET}");
        assertThat(new DynamicConfigValidator(catalog, load())
                        .problem(ClusterImage.EMPTY, ClusterImage.ALL_NODES, List.of(change), false))
                .hasValueSatisfying(error -> assertThat(error.message()).contains("send the value itself"));
        assertThat(catalog.problem(ConfigResource.Type.GROUP, "streams.assignor.name", "${env:SECRET}"))
                .isPresent();
    }

    @Test
    void everyPlaceholderThatKafkaSeesIsSeen() {
        Random random = new Random(31);
        List<String> parts = List.of("${", "}", ":", "$", "{", "a", "env", "/", "\"", "\n");
        for (int round = 0; round < 20_000; round++) {
            StringBuilder text = new StringBuilder();
            for (int i = random.nextInt(12); i > 0; i--) text.append(parts.get(random.nextInt(parts.size())));
            List<Integer> kafkas = ConfigTransformer.DEFAULT_PATTERN
                    .matcher(text)
                    .results()
                    .map(MatchResult::start)
                    .toList();
            assertThat(Placeholder.in("x", text.toString()).stream().map(Placeholder::start))
                    .as(text.toString())
                    .containsAll(kafkas);
        }
    }

    private String[] withPassword(String placeholder) {
        return new String[] {
            "listeners=SASL_PLAINTEXT://127.0.0.1:0",
            "sasl.enabled.mechanisms=PLAIN",
            JAAS + "=org.apache.kafka.common.security.plain.PlainLoginModule required user_ann=\""
                    + placeholder.replace("ROOT", root.toString()) + "\";"
        };
    }

    private List<String> problems(String... settings) {
        return catchThrowableOfType(ConfigProblem.class, () -> load(settings)).lines();
    }

    private NodeConfig load(String... settings) {
        List<String> all = new ArrayList<>(List.of(
                "config.providers=env,strimzi,file,dir,vault",
                "config.providers.env.class=" + PACKAGE + "EnvVarConfigProvider",
                "config.providers.strimzi.class=io.strimzi.kafka.EnvVarConfigProvider",
                "config.providers.strimzi.param.allowlist.pattern=SEC.*",
                "config.providers.file.class=" + PACKAGE + "FileConfigProvider",
                "config.providers.file.param.allowed.paths=/nowhere," + root.resolve("open"),
                "config.providers.dir.class=" + PACKAGE + "DirectoryConfigProvider",
                "config.providers.dir.param.allowed.paths=" + root.resolve("open"),
                "config.providers.vault.class=com.example.Vault"));
        all.addAll(List.of(settings));
        return new NodeConfigLoader(catalog).load(null, environment, all, StartFlags.NONE);
    }
}
