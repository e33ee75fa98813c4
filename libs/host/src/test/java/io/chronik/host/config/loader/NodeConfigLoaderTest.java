package io.chronik.host.config.loader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.chronik.host.config.ConfigProblem;
import io.chronik.host.config.HostPort;
import io.chronik.host.config.Listener;
import io.chronik.host.config.NodeConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodeConfigLoaderTest {
    private final NodeConfigLoader loader = new NodeConfigLoader(new KafkaConfigCatalog());

    @TempDir
    private Path directory;

    @Test
    void nothingSetMeansLoopbackAndOneNode() {
        // When
        NodeConfig config = loader.load(null, Map.of(), List.of(), StartFlags.NONE);

        // Then
        assertThat(config.nodeId()).isEqualTo(1);
        assertThat(config.listeners().clients())
                .containsExactly(new Listener("PLAINTEXT", "PLAINTEXT", new HostPort("127.0.0.1", 9092), null));
        assertThat(config.listeners().internal().bind()).hasToString("127.0.0.1:9093");
        assertThat(config.listeners().httpAddress()).contains(new HostPort("127.0.0.1", 8080));
        assertThat(config.storage().directory()).isEqualTo(Path.of("./chronik-data"));
        assertThat(config.topics().partitions()).isEqualTo(1);
        assertThat(config.controllerSettings().replicationFactor()).isEqualTo(ControllerSettings.ALL_UP_TO_THREE);
        assertThat(config.settings().set()).isEmpty();
        assertThat(config.notices()).isEmpty();
    }

    @Test
    void laterPlacesWin() throws IOException {
        // Given
        Path file = file("num.partitions=2\nlog.retention.hours=3\nbroker.rack=a\nnode.id=4\n");
        Map<String, String> environment = Map.of("KAFKA_NUM_PARTITIONS", "3", "KAFKA_CFG_BROKER_RACK", "b");
        StartFlags flags = new StartFlags(null, null, null, null, null, 7, null, null);

        // When
        NodeConfig config = loader.load(file, environment, List.of("num.partitions=4"), flags);

        // Then
        assertThat(config.topics().partitions()).isEqualTo(4);
        assertThat(config.rack()).isEqualTo("b");
        assertThat(config.nodeId()).isEqualTo(7);
        assertThat(config.settings().set())
                .containsEntry("log.retention.hours", "3")
                .containsEntry("broker.id", "7");
    }

    @Test
    void theOlderNameOfTheNodeIdCountsToo() throws IOException {
        // When
        NodeConfig config = loader.load(file("broker.id=12\n"), Map.of(), List.of(), StartFlags.NONE);

        // Then
        assertThat(config.nodeId()).isEqualTo(12);
    }

    @Test
    void kafkasOwnSampleFileWorksAndStaysOnLoopback() throws IOException {
        // Given
        Path file = file("""
            process.roles=broker,controller
            node.id=1
            controller.quorum.bootstrap.servers=localhost:9093
            listeners=PLAINTEXT://:9092,CONTROLLER://:9093
            inter.broker.listener.name=PLAINTEXT
            advertised.listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093
            controller.listener.names=CONTROLLER
            listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,SSL:SSL,SASL_SSL:SASL_SSL
            num.network.threads=3
            num.io.threads=8
            socket.send.buffer.bytes=102400
            log.dirs=/tmp/kraft-combined-logs
            num.partitions=1
            offsets.topic.replication.factor=1
            transaction.state.log.min.isr=1
            log.retention.hours=168
            """);

        // When
        NodeConfig config = loader.load(file, Map.of(), List.of(), StartFlags.NONE);

        // Then
        assertThat(config.listeners().clients())
                .containsExactly(new Listener(
                        "PLAINTEXT", "PLAINTEXT", new HostPort("127.0.0.1", 9092), new HostPort("localhost", 9092)));
        assertThat(config.listeners().internal().bind()).hasToString("127.0.0.1:9093");
        assertThat(config.notices())
                .anyMatch(line -> line.startsWith("num.io.threads is ignored: "))
                .anyMatch(line -> line.startsWith("listener PLAINTEXT names no host"));
    }

    @Test
    void namedListenersWorkAsTestcontainersSetsThem() {
        // Given
        Map<String, String> environment = Map.ofEntries(
                Map.entry(
                        "KAFKA_LISTENERS", "PLAINTEXT://0.0.0.0:9092,BROKER://0.0.0.0:9093,CONTROLLER://0.0.0.0:9094"),
                Map.entry("KAFKA_ADVERTISED_LISTENERS", "PLAINTEXT://localhost:32768,BROKER://f00:9093"),
                Map.entry(
                        "KAFKA_LISTENER_SECURITY_PROTOCOL_MAP",
                        "BROKER:PLAINTEXT,PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT"),
                Map.entry("KAFKA_INTER_BROKER_LISTENER_NAME", "BROKER"),
                Map.entry("KAFKA_PROCESS_ROLES", "broker,controller"),
                Map.entry("KAFKA_CONTROLLER_LISTENER_NAMES", "CONTROLLER"),
                Map.entry("KAFKA_NODE_ID", "1"),
                Map.entry("KAFKA_CONTROLLER_QUORUM_VOTERS", "1@localhost:9094"),
                Map.entry("KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR", "1"),
                Map.entry("KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS", "0"),
                Map.entry("KAFKA_LOG_FLUSH_INTERVAL_MESSAGES", "9223372036854775807"),
                Map.entry("CLUSTER_ID", "4L6g3nShT-eMCtK--X86sw"),
                Map.entry("KAFKA_HEAP_OPTS", "-Xmx1g"),
                Map.entry("KAFKA_LOG4J_ROOT_LOGLEVEL", "INFO"),
                Map.entry("KAFKA_JVM_PERFORMANCE_OPTS", "-server"),
                Map.entry("KAFKA_CHRONIK_INSECURE_LISTENER_ALLOW", "true"));

        // When
        NodeConfig config = loader.load(null, environment, List.of(), StartFlags.NONE);

        // Then
        assertThat(config.listeners().clients())
                .containsExactly(
                        new Listener(
                                "PLAINTEXT",
                                "PLAINTEXT",
                                new HostPort("0.0.0.0", 9092),
                                new HostPort("localhost", 32768)),
                        new Listener("BROKER", "PLAINTEXT", new HostPort("0.0.0.0", 9093), new HostPort("f00", 9093)));
        assertThat(config.listeners().internal())
                .isEqualTo(new Listener("CONTROLLER", "PLAINTEXT", new HostPort("0.0.0.0", 9094), null));
        assertThat(config.expectedClusterId()).contains("4L6g3nShT-eMCtK--X86sw");
        assertThat(config.settings().number("group.initial.rebalance.delay.ms")).isZero();
    }

    /// Nodes use the internal listener among themselves (`docs/design/replication.md`), whatever it says.
    @Test
    void theListenerBetweenBrokersIsIgnoredAndMayHaveAnyName() {
        // When
        NodeConfig config =
                loader.load(null, Map.of(), List.of("inter.broker.listener.name=REPLICATION"), StartFlags.NONE);

        // Then
        assertThat(config.listeners().clients()).extracting(Listener::name).containsExactly("PLAINTEXT");
    }

    @Test
    void flagsMoveTheAddresses() {
        // Given
        StartFlags flags =
                new StartFlags(Path.of("/data/a"), "127.0.0.1:29092", "127.0.0.1:29093", "off", 5, null, null, null);

        // When
        NodeConfig config = loader.load(null, Map.of(), List.of(), flags);

        // Then
        assertThat(config.listeners().clients().getFirst().bind()).hasToString("127.0.0.1:29097");
        assertThat(config.listeners().internal().bind()).hasToString("127.0.0.1:29098");
        assertThat(config.listeners().httpAddress()).isEmpty();
        assertThat(config.storage().directory()).isEqualTo(Path.of("/data/a"));
        assertThat(config.settings().set()).containsEntry("listeners", "PLAINTEXT://127.0.0.1:29092");
    }

    @Test
    void listenKeepsTheControllerListenerOfTheFile() throws IOException {
        // Given
        Path file = file("listeners=PLAINTEXT://127.0.0.1:9092,CONTROLLER://127.0.0.1:19093\n");
        StartFlags flags = new StartFlags(null, "127.0.0.1:0", null, null, null, null, null, null);

        // When
        NodeConfig config = loader.load(file, Map.of(), List.of(), flags);

        // Then
        assertThat(config.listeners().clients().getFirst().bind()).hasToString("127.0.0.1:0");
        assertThat(config.listeners().internal().bind()).hasToString("127.0.0.1:19093");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        num.partitons=3                         | Unknown setting num.partitons (--set): did you mean num.partitions?
        retention.ms=5                          | did you mean log.retention.ms
        num.partitions=many                     | Invalid value many for num.partitions: must be a whole number
        num.partitions=0                        | Invalid value 0 for num.partitions: must be at least 1
        log.cleanup.policy=destroy              | must be a list of compact, delete
        log.segment.bytes=1024                  | must be at least 1048576
        auto.create.topics.enable=yes           | must be true or false
        compression.type=brotli                 | must be one of uncompressed, zstd
        listeners=SSL://127.0.0.1:9094          | listener SSL needs a certificate; set ssl.keystore.location
        ssl.enabled.protocols=TLSv1.4           | TLSv1.2, TLSv1.3
        listeners=EXTERNAL://127.0.0.1:9092     | add EXTERNAL:PLAINTEXT to listener.security.protocol.map
        listeners=127.0.0.1:9092                | 127.0.0.1:9092 is not an address
        listeners=PLAINTEXT://0.0.0.0:9092      | use 127.0.0.1, SASL_SSL, or SSL with ssl.client.auth=required, or set chronik.insecure
        listeners=CONTROLLER://127.0.0.1:9093   | has no listener for clients
        advertised.listeners=PLAINTEXT://0.0.0.0:1 | clients cannot connect to 0.0.0.0:1
        advertised.listeners=OTHER://a:1        | names OTHER, which is not one of listeners (PLAINTEXT)
        chronik.http.listener=127.0.0.1:9092    | listener PLAINTEXT and chronik.http.listener both use port 9092
        chronik.http.listener=here              | must be host:port
        chronik.port.offset=60000               | makes port 9092 larger than 65535
        authorizer.class.name=org.x.Authorizer  | must be org.apache.kafka.metadata.authorizer.StandardAuthorizer
        super.users=admin                       | must be principals such as User:admin
        ssl.principal.mapping.rules=CN          | write rules such as RULE:
        chronik.security=required               | it belongs to the cluster
        ssl.engine.factory.class=x              | Chronik loads no plug-ins
        listener.name.plaintext.sasl.jaas.config=x | name the mechanism too
        listener.name.internal.ssl.client.auth=x | must be one of required, requested, none
        security.inter.broker.protocol=SSL      | nodes communicate over their internal listener
        process.roles=broker                    | write broker,controller or remove it
        controller.quorum.voters=2@localhost:9093 | names node 2, but this is node 1
        controller.quorum.voters=1@a:1,2@b:1    | is on port 9093; make them the same
        leader.replication.throttled.rate=fast  | leader.replication.throttled.rate
        replica.selector.class=com.example.Mine | must be one of
        log.dirs=/a,/b                          | must name one directory
        log.dirs="/tmp/x"                       | quotes would become part of the directory's name; write /tmp/x (--set)
        log.dirs='/tmp/x'                       | write /tmp/x (--set)
        log.dirs=~/data                         | ~ is not expanded here; write /home/u/data (--set)
        log.dirs=${HOME}/data                   | variables are not expanded here; write /home/u/data (--set)
        log.dirs=$HOME/data                     | write /home/u/data (--set)
        log.dirs=$NOWHERE/data                  | write an absolute path, such as /var/lib/chronik (--set)
        log.dirs=/data # disk                   | a comment after the value would become part of
        log.dirs=file:///data                   | expected a path, not a URL; write /data (--set)
        log.dirs=                               | log.dirs : no directory is given
        num.partitions=3 # three                | must be a whole number of at most 32 bits; write num.partitions=3 (--set)
        num.partitions="3"                      | write num.partitions=3 (--set)
        num.partitions=                         | Empty value for num.partitions: must be a whole number of at most 32 bits, as in num.partitions=1 (--set)
        log.segment.bytes=1GB                   | write log.segment.bytes=1073741824 (--set)
        log.segment.bytes=1,073,741,824         | write log.segment.bytes=1073741824 (--set)
        log.segment.bytes=1 073 741 824         | write log.segment.bytes=1073741824 (--set)
        log.segment.bytes=1.073.741.824         | write log.segment.bytes=1073741824 (--set)
        log.retention.hours=7d                  | write log.retention.hours=168 (--set)
        log.retention.ms=1.5 hours              | write log.retention.ms=5400000 (--set)
        log.retention.ms=1.000                  | must be a whole number (--set)
        log.cleaner.min.cleanable.ratio=0,5     | write log.cleaner.min.cleanable.ratio=0.5 (--set)
        auto.create.topics.enable=on            | write auto.create.topics.enable=true (--set)
        compression.type=GZIP                   | write compression.type=gzip (--set)
        broker.rack="r1"                        | write broker.rack=r1 (--set)
        broker.rack=r1 # first                  | write broker.rack=r1 (--set)
        broker.rack=a\033[31m                  | a\\u001b[31m for broker.rack: it contains control characters; remove them (--set)
        """)
    void aProblemIsOneLineThatSaysWhatToDo(String setting, String expected) {
        // When
        ConfigProblem problem = catchThrowableOfType(
                ConfigProblem.class,
                () -> loader.load(null, Map.of("HOME", "/home/u"), List.of(setting.strip()), StartFlags.NONE));

        // Then
        assertThat(problem.lines()).hasSize(1);
        assertThat(problem.getMessage()).contains(expected.strip()).doesNotContain("\n");
    }

    @Test
    void aWrongVariableIsNamedAsItWasWritten() {
        assertThatThrownBy(() -> loader.load(null, Map.of("KAFKA_NUM_PARTITONS", "3"), List.of(), StartFlags.NONE))
                .isInstanceOf(ConfigProblem.class)
                .hasMessageContaining("(KAFKA_NUM_PARTITONS)")
                .hasMessageContaining("did you mean num.partitions?");
    }

    @Test
    void variablesOfTheSurroundingsAreNotSettings() {
        // Given
        Map<String, String> environment = Map.of(
                "KAFKA_PORT", "tcp://10.0.0.1:9092",
                "KAFKA_PORT_9092_TCP_ADDR", "10.0.0.1",
                "KAFKA_UI_SERVICE_HOST", "10.0.0.2",
                "KAFKA_HOME", "/opt/kafka",
                "KAFKA_JMX_PORT", "1",
                "PATH", "/bin");

        // When
        NodeConfig config = loader.load(null, environment, List.of(), StartFlags.NONE);

        // Then
        assertThat(config.settings().set()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "KAFKA_BOOTSTRAP_SERVERS",
                "KAFKA_BOOTSTRAP_SERVER",
                "KAFKA_BROKERS",
                "KAFKA_BROKER",
                "KAFKA_BROKER_URL",
                "KAFKA_BROKER_LIST",
                "KAFKA_BROKER_IP",
                "KAFKA_NODE_IP",
                "KAFKA_HOST",
                "KAFKA_HOSTS",
                "KAFKA_HOST_NAME",
                "KAFKA_SERVERS",
                "KAFKA_URL",
                "KAFKA_TOPIC",
                "KAFKA_TOPICS",
                "KAFKA_GROUP",
                "KAFKA_GROUP_ID",
                "KAFKA_CONSUMER_GROUP",
                "KAFKA_CLIENT_ID",
                "KAFKA_USERNAME",
                "KAFKA_PASSWORD",
                "KAFKA_API_KEY",
                "KAFKA_SECURITY_PROTOCOL",
                "KAFKA_SASL_MECHANISM",
                "KAFKA_SASL_USERNAME",
                "KAFKA_SASL_PASSWORD",
                "KAFKA_SASL_JAAS_CONFIG",
                "KAFKA_SSL_ENABLED",
                "KAFKA_ENABLED",
                "KAFKA_REPLICATION_FACTOR",
                "KAFKA_PARTITIONS",
                "KAFKA_SCHEMA_REGISTRY_URL",
                "KAFKA_AUTO_OFFSET_RESET",
                "KAFKA_FETCH_MIN_BYTES",
                "KAFKA_MAX_POLL_RECORDS",
                "KAFKA_RETRIES",
                "KAFKA_ACKS",
                "KAFKA_LOG_LEVEL",
                "KAFKA_LOGS",
                "KAFKA_REQUEST_TIMEOUT_MS",
                "KAFKA_HOME",
                "KAFKA_VERSION",
                "KAFKA_PORT",
                "KAFKA_SERVICE_HOST"
            })
    void whatApplicationsSetForTheirClientsDoesNotStopANode(String variable) {
        NodeConfig config = loader.load(null, Map.of(variable, "tcp://10.0.0.1:9092"), List.of(), StartFlags.NONE);
        assertThat(config.settings().set()).isEmpty();
        assertThat(config.notices()).hasSizeLessThanOrEqualTo(1).allMatch(line -> line.contains(variable));
    }

    /// Nodes have settings of the same name, without effect as long as no listener speaks TLS.
    @Test
    void theKeysOfApplicationsDoNotStopANode() {
        Map<String, String> environment = Map.of("KAFKA_SSL_TRUSTSTORE_LOCATION", "/no/such/file");
        assertThat(loader.load(null, environment, List.of(), StartFlags.NONE).notices())
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"KAFKA_LOG_DRIS", "KAFKA_LISTENER", "KAFKA_ADVERTISED_LISTNERS", "KAFKA_CFG_NONSENSE"})
    void aSlipInAVariableForNodesStopsIt(String variable) {
        assertThatThrownBy(() -> loader.load(null, Map.of(variable, "x"), List.of(), StartFlags.NONE))
                .isInstanceOf(ConfigProblem.class)
                .hasMessageContaining("(" + variable + ")");
    }

    @Test
    void flagsAndVariablesNameDirectoriesLikeFiles() {
        StartFlags flag = new StartFlags(Path.of("~/data"), null, null, null, null, null, null, null);
        Map<String, String> environment = Map.of("HOME", "/home/u");
        assertThatThrownBy(() -> loader.load(null, environment, List.of(), flag))
                .hasMessage("log.dirs ~/data: ~ is not expanded here; write /home/u/data (--data-dir)");
        assertThatThrownBy(() -> loader.load(null, Map.of("KAFKA_LOG_DIRS", "'/x'"), List.of(), StartFlags.NONE))
                .hasMessageContaining("write /x (KAFKA_LOG_DIRS)");
    }

    @Test
    void namesOfDirectoriesMayHaveAnApostropheOrATildeInThem() {
        NodeConfig config = loader.load(null, Map.of(), List.of("log.dirs=/home/o'brien/a~b c#1"), StartFlags.NONE);
        assertThat(config.storage().directory()).isEqualTo(Path.of("/home/o'brien/a~b c#1"));
    }

    /// As Kafka reads them.
    @Test
    void digitsOfOtherScriptsAreNumbers() {
        NodeConfig config = loader.load(null, Map.of(), List.of("num.partitions=\uff13"), StartFlags.NONE);
        assertThat(config.topics().partitions()).isEqualTo(3);
    }

    @Test
    void unknownNamesAreSkippedWhenAskedTo() {
        // When
        NodeConfig config =
                loader.load(null, Map.of(), List.of("nonsense.key=1", "config.unknown=warn"), StartFlags.NONE);

        // Then
        assertThat(config.notices()).anyMatch(line -> line.startsWith("Unknown setting nonsense.key (--set)"));
    }

    @Test
    void whatIsIgnoredIsNamedWithTheReason() {
        // When
        NodeConfig config = loader.load(
                null,
                Map.of(),
                List.of("log.flush.interval.messages=1", "zookeeper.set.acl=true", "ssl.client.auth=none"),
                StartFlags.NONE);

        // Then
        assertThat(config.notices())
                .containsExactly(
                        "log.flush.interval.messages is ignored: Chronik syncs before every acknowledgement",
                        "zookeeper.set.acl is ignored: Chronik needs no ZooKeeper");
    }

    @Test
    void openListenersNeedTheOperatorsWord() {
        // Given
        List<String> sets = List.of("insecure.listener.allow=true");
        StartFlags flags = new StartFlags(null, ":29092", "0.0.0.0:29093", "0.0.0.0:28080", null, null, null, null);

        // When
        NodeConfig config = loader.load(null, Map.of(), sets, flags);

        // Then
        assertThat(config.listeners().clients().getFirst().bind().isWildcard()).isTrue();
        assertThat(config.listeners().internal().bind()).hasToString("0.0.0.0:29093");
    }

    @Test
    void aMissingFileIsAProblem() {
        assertThatThrownBy(() -> loader.load(directory.resolve("no.properties"), Map.of(), List.of(), StartFlags.NONE))
                .isInstanceOf(ConfigProblem.class)
                .hasMessageContaining("no.properties: there is no such file");
    }

    @Test
    void everyProblemIsReportedAtOnceWithItsPlace() throws IOException {
        // Given
        Path file = file("""
            num.partitions=x
            nmu.partitions=3
            ; comment
            log.dirs=/a,/b
            listeners=127.0.0.1:9092
            controller.quorum.voters=here
            group.min.session.timeout.ms=9
            group.max.session.timeout.ms=8
            """);

        // When
        ConfigProblem problem = catchThrowableOfType(
                ConfigProblem.class, () -> loader.load(file, Map.of(), List.of("nonsense"), StartFlags.NONE));

        // Then
        assertThat(problem.lines())
                .hasSize(8)
                .anyMatch(line -> line.startsWith("--set nonsense is not key=value"))
                .anyMatch(line -> line.contains("listeners: 127.0.0.1:9092 is not an address")
                        && line.endsWith("(" + file + ", line 5)"));
        for (int line : new int[] {1, 2, 3, 4, 5, 6, 7, 8})
            assertThat(problem.getMessage()).contains(file + ", line " + line);
    }

    @Test
    void theLastOfTwoValuesInAFileCountsAndIsNamed() throws IOException {
        Path file = file("num.partitions=2\nbroker.rack=a\nnum.partitions=3\nbroker.rack=a\n");
        NodeConfig config = loader.load(file, Map.of(), List.of(), StartFlags.NONE);
        assertThat(config.topics().partitions()).isEqualTo(3);
        assertThat(config.notices())
                .containsExactly("num.partitions is set twice: %s, line 3 overrides %s, line 1".formatted(file, file));
    }

    /// What follows from a value that was refused by itself would only confuse.
    @Test
    void aRefusedValueIsReportedOnce() {
        List<String> sets = List.of("node.id=two", "controller.quorum.voters=2@localhost:9093");
        assertThatThrownBy(() -> loader.load(null, Map.of(), sets, StartFlags.NONE))
                .isInstanceOfSatisfying(
                        ConfigProblem.class,
                        problem -> assertThat(problem.lines()).hasSize(1));
    }

    /// It was written when such names were taken.
    @Test
    void dataInADirectoryWithAnOddNameStaysInUse() throws IOException {
        // Given
        Path odd = directory.resolve("~data \"old\"");
        List<String> sets = List.of("log.dirs=" + odd);
        assertThatThrownBy(() -> loader.load(null, Map.of(), sets, StartFlags.NONE))
                .hasMessageContaining("quotes would become part");
        Files.createDirectory(odd);
        Files.createFile(odd.resolve("node.properties"));

        // When
        NodeConfig config = loader.load(null, Map.of(), sets, StartFlags.NONE);

        // Then
        assertThat(config.storage().directory()).isEqualTo(odd);
    }

    private Path file(String content) throws IOException {
        return Files.writeString(directory.resolve("server.properties"), content);
    }
}
