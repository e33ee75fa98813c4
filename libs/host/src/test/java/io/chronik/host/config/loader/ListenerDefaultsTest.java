package io.chronik.host.config.loader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.host.config.ConfigProblem;
import io.chronik.host.config.HostPort;
import io.chronik.host.config.Listener;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.validation.LocalHostName;
import io.chronik.metadata.config.KafkaConfigCatalog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What Kafka and its images fill in about listeners and peers.
class ListenerDefaultsTest {
    private static final String ALLOW = "chronik.insecure.listener.allow=true";
    private static final String SASL = "listeners=SASL_PLAINTEXT://127.0.0.1:9092";
    private static final String TWO = "controller.quorum.voters=1@127.0.0.1:9093,2@127.0.0.1:9193";

    @Test
    void anAdvertisedListenerWithoutAHostGetsOneThatReachesIt() {
        String advertised = "advertised.listeners=PLAINTEXT://:19092";
        assertThat(client(load(advertised, "listeners=PLAINTEXT://127.0.0.2:9092"))
                        .advertised())
                .hasToString("127.0.0.2:19092");
        assertThat(client(load(advertised, "listeners=PLAINTEXT://:9092")).advertised())
                .hasToString("127.0.0.1:19092");
    }

    @Test
    void onAllInterfacesThatIsTheMachinesName() {
        String[] settings = {"advertised.listeners=PLAINTEXT://:19092", "listeners=PLAINTEXT://:9092", ALLOW};
        LocalHostName.canonical()
                .ifPresentOrElse(
                        name -> assertThat(client(load(settings)).advertised()).isEqualTo(new HostPort(name, 19092)),
                        () -> assertThatThrownBy(() -> load(settings)).hasMessageContaining("does not resolve"));
    }

    @Test
    void listenersFollowTheVariableOfTheAdvertisedOnes() {
        // Given
        Map<String, String> environment = Map.of(
                "KAFKA_ADVERTISED_LISTENERS", "PLAINTEXT://kafka:29092,HOST://[::1]:19092",
                "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP", "HOST:PLAINTEXT");

        // Then
        assertThat(load(environment, ALLOW).listeners().clients())
                .map(listener -> listener.name() + "://" + listener.bind())
                .containsExactly("PLAINTEXT://:29092", "HOST://:19092");
        assertThat(client(load(environment)).bind()).hasToString("127.0.0.1:29092");
        assertThat(client(load(environment, "listeners=PLAINTEXT://:1,HOST://:2"))
                        .bind()
                        .port())
                .isEqualTo(1);
    }

    @Test
    void elsewhereTheAdvertisedPortMayDifferFromTheDefaultAsInKafka() {
        assertThat(client(load("advertised.listeners=PLAINTEXT://kafka:29092"))
                        .bind()
                        .port())
                .isEqualTo(9092);
    }

    @Test
    void aSingleNodeLeavesPort9093ToItsClients() {
        assertThat(load("listeners=PLAINTEXT://127.0.0.1:9093")
                        .listeners()
                        .internal()
                        .bind()
                        .port())
                .isZero();
    }

    @Test
    void anIpv4AndAnIpv6ListenerShareAPort() {
        assertThat(load(
                                "listeners=PLAINTEXT://127.0.0.1:9092,V6://[::1]:9092",
                                "listener.security.protocol.map=V6:PLAINTEXT")
                        .listeners()
                        .clients())
                .hasSize(2);
    }

    /// Each of them took all three addresses for its own, and became a cluster of one.
    @Test
    void otherLoopbackAddressesAreOtherNodes() {
        NodeConfig config = load(
                "listeners=PLAINTEXT://127.0.0.2:9092,CONTROLLER://127.0.0.2:9093",
                "controller.quorum.bootstrap.servers=127.0.0.1:9093,127.0.0.2:9093,127.0.0.3:9093");
        assertThat(config.cluster().members()).map(HostPort::host).containsExactly("127.0.0.1", "127.0.0.3");
    }

    @Test
    void bootstrapServersMayRepeatTheVoters() {
        NodeConfig config = load(TWO, "controller.quorum.bootstrap.servers=127.0.0.1:9093,127.0.0.1:9193");
        assertThat(config.cluster().initialVoters()).containsOnlyKeys(1, 2);
    }

    @Test
    void theProtocolBetweenBrokersMattersOnlyWhereThereAreSeveral() {
        String protocol = "security.inter.broker.protocol=SASL_PLAINTEXT";
        assertThat(load(SASL, protocol).notices()).anyMatch(line -> line.startsWith("security.inter.broker.protocol"));
        assertThatThrownBy(() -> load(SASL, protocol, TWO)).hasMessageContaining("map that to SSL");
    }

    @Test
    void brokersOfAZooKeeperClusterDoNotBecomeSeparateClusters(@TempDir Path data) throws IOException {
        String[] settings = {"zookeeper.connect=zk:2181", "default.replication.factor=3", "log.dirs=" + data};
        assertThatThrownBy(() -> load(settings)).hasMessageContaining("the same controller.quorum.voters");
        assertThat(load("zookeeper.connect=zk:2181", "broker.id=2", "log.dirs=" + data)
                        .notices())
                .anyMatch(line -> line.contains("a cluster of its own"));

        Files.createFile(data.resolve("node.properties"));
        assertThat(load(settings).cluster().bootstrapsAlone()).isTrue();
    }

    @Test
    void formatOptionsWithoutEffectAreNamedWithoutTheirValues() {
        NodeConfig config = load(Map.of(
                "STORAGE_FORMAT_ARGS", "--standalone --cluster-id=abc --add-scram 'SCRAM-SHA-256=[password=tulips]'"));
        assertThat(config.expectedClusterId()).contains("abc");
        assertThat(config.notices())
                .singleElement()
                .asString()
                .contains("--add-scram")
                .doesNotContain("tulips");
    }

    @Test
    void theHostNameOfAListenerIsAdvertisedAsWritten() {
        assertThat(client(load("listeners=PLAINTEXT://localhost:9092")).advertised())
                .hasToString("localhost:9092");
    }

    @ParameterizedTest
    @ValueSource(strings = {"_{HOSTNAME_COMMAND}", "$HOSTNAME", "$(POD_NAME).kafka", "<your address>"})
    void aHostThatNobodyFilledInIsNotAdvertised(String host) {
        assertThatThrownBy(() -> load("advertised.listeners=PLAINTEXT://" + host + ":9092"))
                .hasMessageContaining(host + " is not a host name");
    }

    @Test
    void theAddressSettingsOfKafka2DescribeOneListener() {
        Listener listener = client(load(
                Map.of("KAFKA_ADVERTISED_HOST_NAME", "kafka", "KAFKA_ADVERTISED_PORT", "19095", "KAFKA_PORT", "9095")));
        assertThat(listener.bind()).hasToString("127.0.0.1:9095");
        assertThat(listener.advertised()).hasToString("kafka:19095");
        assertThat(client(load(Map.of("KAFKA_PORT", "9095"))).bind().port()).isEqualTo(9092);
    }

    @Test
    void saslOnTheControllerListenerKeepsASingleNodeOnLoopbackAndStopsSeveral() {
        String listeners = "listeners=PLAINTEXT://:9092,CONTROLLER://0.0.0.0:9093";
        String map = "listener.security.protocol.map=CONTROLLER:SASL_PLAINTEXT";
        NodeConfig single = load(listeners, map, ALLOW, "controller.quorum.voters=1@0.0.0.0:9093");
        assertThat(single.listeners().internal().bind()).hasToString("127.0.0.1:9093");
        assertThat(single.notices()).anyMatch(line -> line.contains("without authentication"));
        assertThatThrownBy(() -> load(listeners, map, ALLOW, TWO)).hasMessageContaining("map it to SSL");
    }

    @Test
    void replicationThatIsLessSecureThanInKafkaIsReported() {
        assertThat(load(SASL, TWO, "inter.broker.listener.name=SASL_PLAINTEXT").notices())
                .anyMatch(line -> line.startsWith("Replication is neither encrypted nor authenticated"));
    }

    @Test
    void aSeparateControllerGetsOneRecipe() {
        assertThatThrownBy(() -> load("process.roles=controller", "listeners=CONTROLLER://:9093", "node.id=3", TWO))
                .isInstanceOfSatisfying(
                        ConfigProblem.class,
                        problem -> assertThat(problem.lines())
                                .singleElement()
                                .asString()
                                .contains("list the brokers in controller.quorum.voters"));
    }

    private static Listener client(NodeConfig config) {
        return config.listeners().clients().getFirst();
    }

    private static NodeConfig load(String... settings) {
        return load(Map.of(), settings);
    }

    private static NodeConfig load(Map<String, String> environment, String... settings) {
        return new NodeConfigLoader(new KafkaConfigCatalog())
                .load(null, environment, List.of(settings), StartFlags.NONE);
    }
}
